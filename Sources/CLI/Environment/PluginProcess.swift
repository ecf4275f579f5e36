import Console
import FoundationEssentials
import Glibc
import POSIX

/// A plugin's shell command, which runs in the background or on the user's terminal.
struct PluginProcess {
    let call: PluginCall

    /// The interval for polling a running plugin.
    private static let pause = Duration.milliseconds(50)
    /// The time between SIGTERM and SIGKILL.
    private static let gracePeriod = Duration.seconds(1)
    /// Output beyond this many bytes is discarded.
    private static let outputLimit = 4 << 20
    /// The shell's exit code for a command that cannot be started.
    private static let notStarted: Int32 = 127

    /// Runs the plugin on the terminal and blocks until it exits.
    func runOnTerminal() -> Int32 {
        start(streams: [], group: .inherited)?.wait() ?? Self.notStarted
    }

    /// Runs the plugin in the background without stdin, and reports its output as it arrives.
    func runBeside(report: ([String]) -> Void) async -> Int32 {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { return Self.notStarted }
        let reading = ends[0]
        let writing = ends[1]
        defer { close(reading) }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        _ = fcntl(reading, F_SETFL, O_NONBLOCK)
        let input = open("/dev/null", O_RDONLY | O_CLOEXEC)
        let process = start(streams: [input, writing, writing], group: .own)
        close(input)
        close(writing)
        guard let process else { return Self.notStarted }
        var lines = LineSplitter(limit: Self.outputLimit)
        while true {
            Self.read(reading, into: &lines)
            report(lines.take())
            var exitCode = process.exitCode()
            if exitCode == nil, (try? await Task.sleep(for: Self.pause)) == nil {
                let stopped = await process.stop(within: Self.gracePeriod)
                // Kill any remaining child processes.
                process.send(SIGKILL)
                exitCode = stopped ?? process.wait()
            }
            guard let exitCode else { continue }
            Self.read(reading, into: &lines)
            report(lines.takeAll())
            return exitCode
        }
    }

    /// Reads the available output.
    ///
    /// The number of reads is limited, so that endless output cannot block the caller.
    private static func read(_ end: Int32, into lines: inout LineSplitter) {
        var bytes = [UInt8](repeating: 0, count: 65_536)
        for _ in 0..<64 {
            let count = Glibc.read(end, &bytes, bytes.count)
            guard count > 0 else { return }
            lines.add(bytes[..<count])
        }
    }

    /// Starts the shell with variables that describe the object selected in the console.
    private func start(streams: [Int32], group: SpawnedProcess.Group) -> SpawnedProcess? {
        var environment = ProcessInfo.processInfo.environment
        for field in call.fields { environment[field.name] = field.value }
        let shell = ["/bin/sh", "-c", call.command]
        return try? SpawnedProcess(shell, environment: environment, streams: streams, group: group)
    }
}

/// Splits a byte stream into lines.
struct LineSplitter {
    /// Lines longer than this many bytes are split.
    private static let lineLimit = 4_096

    private var pending: [UInt8] = []
    private var lines: [String] = []
    private var left: Int

    init(limit: Int) { left = limit }

    mutating func add(_ bytes: some Collection<UInt8>) {
        for byte in bytes.prefix(left) {
            // Never split a UTF-8 sequence.
            let isFull = pending.count >= Self.lineLimit && byte & 0xC0 != 0x80
            if byte == 0x0A || isFull {
                lines.append(String(decoding: pending, as: UTF8.self))
                pending = []
            }
            if byte != 0x0A { pending.append(byte) }
        }
        guard left > 0 else { return }
        left -= min(left, bytes.count)
        if left == 0 { lines += takeAll() + ["… output truncated"] }
    }

    /// Removes and returns the complete lines.
    mutating func take() -> [String] {
        defer { lines = [] }
        return lines
    }

    /// Removes and returns the complete lines and any partial line.
    mutating func takeAll() -> [String] {
        let rest = pending.isEmpty ? [] : [String(decoding: pending, as: UTF8.self)]
        pending = []
        return take() + rest
    }
}
