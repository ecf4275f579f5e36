import Foundation
import ProgramKit
import Synchronization

/// A process in its own namespaces that runs as long as this value keeps its stdin open.
///
/// If the tests are killed, their end of the pipe closes and every process in the namespaces exits.
final class Enclosure: Sendable {
    private struct State {
        var process: ChildProcess?
        var input: FileHandle?
    }
    private let state = Mutex(State())

    /// The startup timeout.
    ///
    /// The process reports readiness within seconds or not at all.
    private static let timeout = 30_000

    /// The process that owns the network namespace.
    var pid: Int32? { state.withLock { $0.process?.id } }

    /// Runs a script as the first process of new namespaces and waits for it to print `ready`.
    func start(_ namespaces: [String], script: String, _ arguments: [String]) throws {
        let input = try ChildProcess.pipe()
        let output = try ChildProcess.pipe()
        let (goings, sayings) = (
            FileHandle(fileDescriptor: input.writing, closeOnDealloc: true),
            FileHandle(fileDescriptor: output.reading, closeOnDealloc: true)
        )
        let process = try ChildProcess.start(
            ["unshare"] + namespaces + [
                "--fork", "--kill-child=KILL", "bash", "-c", script, "init",
            ] + arguments,
            environment: ProcessInfo.processInfo.environment
                .merging(["PATH": Lab.environment["PATH"] ?? ""]) { $1 },
            streams: .init(
                input: input.reading,
                output: output.writing,
                errors: output.writing
            )
        )
        state.withLock { $0 = State(process: process, input: goings) }
        for end in [input.reading, output.writing] { close(end) }
        var message = Data()
        while !String(decoding: message, as: UTF8.self).contains("ready\n") {
            var watched = pollfd(
                fd: output.reading,
                events: Int16(POLLIN),
                revents: 0
            )
            let isReady = poll(&watched, 1, Int32(Self.timeout)) > 0
            let piece = isReady ? sayings.availableData : Data()
            guard !piece.isEmpty else {
                throw LabError(
                    text:
                        "cannot create the namespaces: \(String(decoding: message, as: UTF8.self))"
                )
            }
            message += piece
        }
    }

    /// Lets the script continue.
    func proceed() {
        try? state.withLock { try $0.input?.write(contentsOf: Data("go\n".utf8)) }
    }

    /// Kills all processes, like a power failure.
    func end() {
        let ended = state.withLock { state in
            defer { state = State() }
            return state
        }
        ended.process?.end()
        try? ended.input?.close()
    }

    deinit { end() }
}
