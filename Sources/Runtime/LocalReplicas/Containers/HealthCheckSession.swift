import Basics
import EngineClient
import POSIX
import Replicas
import SwarmModel

/// Runs a container's health check through the exec API.
///
/// Podman keeps a `conmon` process for five minutes after each exec, so all probes share one shell.
/// A container without `/bin/sh` needs an exec for each probe.
///
/// - Source: containers.conf(5), `exit_command_delay`.
actor HealthCheckSession {
    private typealias Exec = (terminal: EngineTerminal, output: AsyncStream<[UInt8]>)

    /// Precedes the exit code in the shell's output.
    private static let marker = Array("\u{1}skep-exit-code:".utf8)

    private let connection: EngineConnection
    private let container: String
    private let check: HealthCount
    private var shell: Exec?
    private var hasShell = true

    init(_ check: HealthCount, in container: String, on connection: EngineConnection) {
        self.connection = connection
        self.container = container
        self.check = check
    }

    /// Runs the check once, and returns `nil` if the connection is lost.
    func probe() async -> HealthRecord.Probe? {
        let start = WallTime.now
        do throws(EngineError) {
            let isReused = shell != nil
            let exec = try await startCheck()
            let alarm = Task { [check] in
                guard (try? await Task.sleep(for: check.timeout)) != nil else { return false }
                await exec.terminal.close()
                return true
            }
            var (output, exitCode) = await Self.read(exec.output)
            alarm.cancel()
            let isLate = await alarm.value
            shell = exitCode == nil || isLate ? nil : exec
            if shell == nil { await exec.terminal.close() }
            if exitCode == nil, !isLate {
                guard !hasShell else {
                    // A shell that exits before its first result has failed to start.
                    hasShell = isReused
                    return Task.isCancelled ? nil : await probe()
                }
                exitCode = try await exec.terminal.exitCode()
            }
            return HealthRecord.Probe(
                start: start,
                end: .now,
                exitCode: exitCode,
                bytes: output,
                timeout: check.timeout
            )
        } catch {
            guard !error.isSilence else { return nil }
            return HealthRecord.Probe(start: start, end: .now, exitCode: -1, output: error.message)
        }
    }

    func close() async { await shell?.terminal.close() }

    private func startCheck() async throws(EngineError) -> Exec {
        let exec: Exec
        if let shell {
            exec = shell
        } else {
            var request = ExecOptions(hasShell ? ["/bin/sh"] : check.arguments)
            request.takesInput = hasShell
            let terminal = try await connection.start(request, in: container)
            exec = (terminal, terminal.output)
        }
        guard hasShell else { return exec }
        // The command is not an argument of the shell, because `pgrep -f` would find it there.
        let command = check.arguments.map(ShellQuoting.quoted)
        let line = "(exec \(command.joined(separator: " "))) </dev/null 2>&1; echo "
        await exec.terminal.type(line.utf8 + Self.marker + "$?\n".utf8)
        return exec
    }

    /// Reads output until the shell prints an exit code or the exec ends.
    private static func read(_ pieces: AsyncStream<[UInt8]>) async -> ([UInt8], exitCode: Int32?) {
        var frames = LogFrames()
        var output: [UInt8] = []
        for await piece in pieces {
            output += frames.feed(piece).flatMap(\.payload)
            if output.last == UInt8(ascii: "\n"), let found = output.firstRange(of: marker) {
                let digits = output[found.upperBound...].prefix { $0 != UInt8(ascii: "\n") }
                let code = Int32(String(decoding: digits, as: UTF8.self))
                return (Array(output[..<found.lowerBound]), code)
            }
            // Keep the start for the report, and the end for the marker.
            let kept = HealthRecord.Probe.outputLimit + 1
            if output.count > 2 * kept { output.removeSubrange(kept..<output.count - kept) }
        }
        return (output, nil)
    }
}
