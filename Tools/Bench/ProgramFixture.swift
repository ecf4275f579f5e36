import CPseudoTerminal
import Foundation
import TerminalKit

/// The skep binary in a 200x50 pseudo-terminal, with its own cluster.
final class ProgramFixture {
    private static let columns = 200
    private static let rows = 50

    let directory: URL
    private let program: String
    private(set) var session: TerminalSession?

    init(_ subject: BenchSubject) throws {
        program = subject.program
        directory = FileManager.default.temporaryDirectory.appending(
            path: "skep-bench-\(UUID().uuidString)"
        )
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(at: directory) }

    /// Starts the program on the fixture's own cluster.
    ///
    /// - Returns: The session and its start time in nanoseconds.
    @discardableResult
    func start(_ arguments: [String] = []) throws -> (session: TerminalSession, began: Int64) {
        let environment = [
            "HOME": directory.path, "PATH": "/usr/bin:/bin", "TERM": "xterm-256color",
            "LANG": "C.UTF-8",
        ]
        // An attached engine stores its own state, so `--state` does not apply.
        let state = directory.appending(path: "cluster").path
        let kept = arguments.first == "attach" ? [] : ["--state", state]
        let began = cpt_now()
        let session = try TerminalSession(
            PseudoTerminal.Program(
                path: program,
                arguments: arguments + kept,
                environment: environment,
                directory: directory.path
            ),
            columns: Self.columns,
            rows: Self.rows
        )
        self.session = session
        return (session, began)
    }

    /// Quits the program as a user would.
    func leave() throws {
        try session?.type(":q!<enter>")
        _ = try session?.waitForEnd()
        session = nil
    }

    /// Starts a new demo and waits until its update completes.
    func startUpdatedDemo() throws -> TerminalSession {
        let (session, _) = try start(["demo", "--seed", "7", "--speed", "\(Extent.speed)"])
        try session.see("numbers_numbers-api", "updating")
        try session.seeNo("updating")
        return session
    }

    /// Creates an empty cluster with the given number of nodes and leaves the console open.
    func startEmpty(nodes: Int, _ arguments: [String] = []) throws -> TerminalSession {
        let (session, _) = try start(arguments)
        try session.see("> The demo")
        try session.type("j<backspace>\(nodes)<enter>")
        try session.see("nodes \(nodes)/\(nodes) ready", within: .seconds(300))
        return session
    }
}
