import ClusterSession
import Dispatch
import EngineClient
import Glibc
import POSIX
import Procedures
import ServerAPI
import SwarmModel
import Synchronization

/// Runs a command in a container, connected to skep's standard streams.
struct ExecRun: Sendable {
    let options: ExecOptions
    /// The key sequence that detaches from the command, as in `docker exec --detach-keys`.
    let keys: DetachKeys

    /// - Returns: the command's exit code.
    /// - Throws: an error if the command cannot be started or the user detaches.
    func run(_ container: (engine: EngineConnection, id: String)) async throws -> Int32 {
        if options.isDetached {
            try await container.engine.startDetached(options, in: container.id)
            return 0
        }
        let process = try await container.engine.start(options, in: container.id)
        if options.hasTerminal, let extent = TerminalRelay.extent {
            await process.resize(to: extent)
            if options.takesInput {
                let relay = TerminalRelay(
                    shell: DetachableTerminal(process),
                    size: extent,
                    keys: keys
                )
                let end = await Self.blocking { relay.run() }
                guard end == .ended else { throw RunError("read escape sequence") }
                return try await process.exitCode()
            }
        }
        if options.takesInput { Task { await Self.type(to: process) } }
        await write(process)
        return try await process.exitCode()
    }

    private func write(_ process: EngineTerminal) async {
        let frames = Mutex(LogFrames())
        await process.read { piece in
            if options.hasTerminal { return await Self.write(piece, to: STDOUT_FILENO) }
            for frame in frames.withLock({ $0.feed(piece) }) {
                let output = frame.stream == 2 ? STDERR_FILENO : STDOUT_FILENO
                guard await Self.write(frame.payload, to: output) else { return false }
            }
            return true
        }
    }

    /// Forwards stdin to the command, with backpressure.
    private static func type(to process: EngineTerminal) async {
        while true {
            let bytes = await blocking {
                var buffer = [UInt8](repeating: 0, count: 32 << 10)
                var count = 0
                repeat {
                    count = read(STDIN_FILENO, &buffer, buffer.count)
                } while count < 0 && errno == EINTR
                return Array(buffer.prefix(max(0, count)))
            }
            guard !bytes.isEmpty else { return await process.endInput() }
            await process.type(bytes)
        }
    }

    /// Writes the bytes, and returns false if the output is closed.
    private static func write(_ bytes: [UInt8], to output: Int32) async -> Bool {
        await blocking { OutputFile.write(bytes, to: output) == nil }
    }

    /// Runs a blocking call on a dispatch queue, so that it does not stall other tasks.
    private static func blocking<Value: Sendable>(
        _ body: @escaping @Sendable () -> Value
    ) async -> Value {
        await withCheckedContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(returning: body()) }
        }
    }
}
