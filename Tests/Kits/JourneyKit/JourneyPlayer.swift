import TerminalKit

/// Observes a running script in order to record it.
package protocol JourneyWatcher: AnyObject {
    func began(columns: Int, rows: Int)
    func wrote(_ bytes: ArraySlice<UInt8>)
    func addCaption(_ caption: String)
    /// Called before a key is typed.
    func typed(_ key: [UInt8])
}

/// Runs a script: starts the program in a terminal, types keys and checks the screen.
package final class JourneyPlayer {
    private let journey: Journey
    private let stage: JourneyStage
    private weak var watcher: (any JourneyWatcher)?
    private var columns = 120
    private var rows = 40
    private var console: TerminalSession?
    /// The served engines, keyed by name.
    private var servers: [String: TerminalSession] = [:]
    /// The host for Docker commands.
    private var host: String?
    private var output = ""

    package init(_ journey: Journey, on stage: JourneyStage, watcher: (any JourneyWatcher)? = nil) {
        self.journey = journey
        self.stage = stage
        self.watcher = watcher
    }

    /// Runs the script from the first line to the last.
    ///
    /// - Throws: ``JourneyError`` with the line, the expectation and the screen's content.
    package func play() throws {
        for step in journey.steps {
            do {
                try execute(step.action)
            } catch {
                throw JourneyError("line \(step.line): \(error)")
            }
        }
        for name in servers.keys.sorted() { try stop(name) }
    }

    private func execute(_ action: JourneyDeed) throws {
        switch action {
        case .caption(let message): watcher?.addCaption(message)
        case .size(let columns, let rows): resize(columns, rows)
        case .cluster(let path): try stage.putCluster(into: stage.resolved(path))
        case .file(let name, let text): try stage.write(stage.resolved(text), to: name)
        case .start(let arguments): try start(stage.resolved(arguments))
        case .serve(let name, let arguments): try serve(name, stage.resolved(arguments))
        case .stop(let name): try stop(name)
        case .keys(let keys): try type(stage.resolved(keys))
        case .select(let name): try open().select(name)
        case .fill(let text): try open().fill(text)
        case .agree(let button): try open().agree(to: button)
        case .wait(let arguments):
            let arguments = stage.resolved(arguments)
            try open().wait(for: Self.quoted(arguments)) { $0.row(with: arguments) != nil }
        case .waitNot(let arguments):
            let arguments = stage.resolved(arguments)
            try open().wait(for: "the end of \(Self.quoted(arguments))") {
                $0.row(with: arguments) == nil
            }
        case .expect(let arguments): try look(for: stage.resolved(arguments), isThere: true)
        case .expectNot(let arguments): try look(for: stage.resolved(arguments), isThere: false)
        case .docker(let arguments, let succeeds):
            try docker(stage.resolved(arguments), succeeds: succeeds)
        case .output(let arguments, let isThere):
            let arguments = stage.resolved(arguments)
            let lines = output.split(separator: "\n")
            guard
                lines.contains(where: { line in arguments.allSatisfy { line.contains($0) } })
                    == isThere
            else {
                throw JourneyError("\(Self.quoted(arguments)), isThere \(isThere), in:\n\(output)")
            }
        case .quit: try open().leave()
        case .end(let code):
            let ending = try open().waitForEnd()
            guard ending == .exited(code) else {
                throw JourneyError("unexpected exit status: \(ending)")
            }
        }
    }

    private func open() throws -> TerminalSession {
        guard let console else { throw JourneyError("nothing was started") }
        return console
    }

    private func resize(_ columns: Int, _ rows: Int) {
        self.columns = columns
        self.rows = rows
        console?.resize(columns: columns, rows: rows)
        if console != nil { watcher?.began(columns: columns, rows: rows) }
    }

    private func start(_ arguments: [String]) throws {
        watcher?.began(columns: columns, rows: rows)
        let session = try TerminalSession(stage.program(arguments), columns: columns, rows: rows)
        session.listener = { [weak watcher] bytes in watcher?.wrote(bytes) }
        console = session
        if let index = arguments.firstIndex(of: "--listen"), index + 1 < arguments.count {
            host = arguments[index + 1]
        }
    }

    private func serve(_ name: String, _ arguments: [String]) throws {
        let address = "unix://\(stage.directory)/\(name).sock"
        let state = "\(stage.directory)/\(name)"
        let session = try TerminalSession(
            stage.program(["serve", "--listen", address, "--state", state] + arguments),
            columns: 200,
            rows: 50
        )
        try session.see("Press Ctrl-C to stop.")
        servers[name] = session
        host = address
    }

    private func stop(_ name: String) throws {
        guard let server = servers.removeValue(forKey: name) else {
            throw JourneyError("no engine \(name) is served")
        }
        server.send([3])
        _ = try server.waitForEnd()
    }

    private func type(_ keys: String) throws {
        let session = try open()
        guard let watcher else { return try session.type(keys) }
        let all = try TypedKeys.bytes(
            keys,
            inApplicationMode: session.picture.hasApplicationCursor
        )
        for key in all {
            watcher.typed(key)
            session.send(key)
            // A recording must show each key separately.
            session.settle(quiet: .milliseconds(20), within: .milliseconds(200))
        }
    }

    private func look(for arguments: [String], isThere: Bool) throws {
        let picture = try open().picture
        guard (picture.row(with: arguments) != nil) != isThere else { return }
        let what = isThere ? "no row with" : "a row with"
        throw JourneyError("there is \(what) \(Self.quoted(arguments)):\n\(picture.framed)")
    }

    private func docker(_ arguments: [String], succeeds: Bool) throws {
        guard let host else { throw JourneyError("no engine is served") }
        let response = try stage.docker(arguments, at: host)
        output = response.text
        guard (response.code == 0) == succeeds else {
            throw JourneyError("docker failed with exit code \(response.code):\n\(response.text)")
        }
    }

    private static func quoted(_ arguments: [String]) -> String {
        arguments.map { "\"\($0)\"" }.joined(separator: " beside ")
    }
}
