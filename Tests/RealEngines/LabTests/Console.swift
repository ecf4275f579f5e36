import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

/// A console attached to the lab in its own terminal, with the Docker CLI for comparison.
final class Console {
    let lab: Lab
    let terminal: TerminalSession
    private let home: URL

    static let binary = Installed.skep

    /// Attaches to an engine and waits for the first frame.
    init(
        to address: String?,
        of lab: Lab,
        arguments: [String] = [],
        environment: [String: String] = [:]
    ) throws {
        self.lab = lab
        home = FileManager.default.temporaryDirectory
            .appending(path: "skep-home-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: home, withIntermediateDirectories: true)
        let program = PseudoTerminal.Program(
            path: Self.binary,
            arguments: ["attach"] + (address.map { [$0] } ?? []) + arguments,
            environment: [
                "HOME": home.path, "PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8",
                "TERM": "xterm-256color", "SWIFT_BACKTRACE": "enable=no",
                "EDITOR": "sed -i s,lab.web:1,lab/web:3,",
            ].merging(environment) { $1 },
            directory: home.path
        )
        terminal = try TerminalSession(program, columns: 150, rows: 45)
        try see("LIVE")
    }

    deinit { try? FileManager.default.removeItem(at: home) }

    func write(_ text: String, to name: String) throws {
        try text.write(to: home.appending(path: name), atomically: true, encoding: .utf8)
    }

    /// The console's home directory, which is also its working directory.
    var directory: String { home.path }

    // MARK: - Actions

    func see(_ texts: String...) throws {
        let what = texts.map { "\"\($0)\"" }.joined(separator: " next to ")
        try terminal.wait(for: what) { $0.row(with: texts) != nil }
    }

    func seeNo(_ message: String) throws { try terminal.seeNo(message) }

    /// Waits until no list has a row with this name, including the selected row.
    func seeNoRow(_ name: String) throws {
        try terminal.seeNo("│" + name)
    }

    func command(_ line: String) throws { try terminal.type(":\(line)<enter>") }

    /// Opens a shell in a running `lab/web:1` task, checks that it responds, and exits.
    func useShell(in task: String) throws {
        try command("exec \(task)")
        try see("~ #")
        try terminal.type("echo $((6*7)) of $VERSION<enter>")
        try see("42 of 1")
        try terminal.type("exit<enter>")
        try see("│\(task)", "running")
    }

    /// Types a command and confirms its dialog with the named button.
    func agree(to line: String, _ button: String) throws {
        try command(line)
        try agree(button)
    }

    func agree(_ button: String) throws { try terminal.agree(to: button) }

    func leave() throws {
        try terminal.type(":q<enter>")
        #expect(try terminal.waitForEnd() == .exited(0))
    }

    // MARK: - Comparing

    /// Waits until the nodes table matches `docker node ls` and the output satisfies the condition.
    func nodesAgree(
        via manager: String = "m1",
        _ what: String,
        where isDesired: ([String]) -> Bool = { _ in true }
    ) throws {
        try command("nodes")
        try agree(what) {
            let format = "{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}"
            return lab.lines(manager, "node", "ls", "--format", format)
                .map { $0.trimmingCharacters(in: .whitespaces).lowercased() }
                .map { $0.replacingOccurrences(of: " drain", with: " drained") }
        } where: {
            $0.count == lab.nodes.count && isDesired($0)
        } isSeen: { line, picture in
            let texts = line.split(separator: " ").map(String.init)
            guard let row = picture.framedLines.first(where: { $0.hasPrefix("│" + texts[0]) })
            else {
                return false
            }
            let roles = ["leader", "reachable", "unreachable"]
            let isRole = texts.count > 3
            return texts.allSatisfy { row.contains($0) }
                && (isRole || roles.allSatisfy { !row.contains($0) })
        }
    }

    /// Waits until the tasks table matches `docker service ps` for tasks whose desired state is
    /// running.
    func tasksAgree(
        of service: String,
        via manager: String = "m1",
        _ what: String,
        where isDesired: ([String]) -> Bool
    ) throws {
        // The console rejects names that it has not loaded yet.
        try command("services")
        try see("│\(service)")
        try command("tasks \(service)")
        try agree(what) {
            let format = "{{.Name}} {{.Node}} {{.Image}} {{.CurrentState}}"
            let running = ["--filter", "desired-state=running"]
            return lab.lines(
                manager,
                "service",
                "ps",
                running[0],
                running[1],
                "--format",
                format,
                service
            )
            .map { line in
                // Drop the age in "Running 5 seconds ago", which comes from another clock.
                var texts = line.split(separator: " ").prefix(4).map { $0.lowercased() }
                // Docker names a global service's task by its node's ID, and skep by the node's
                // name.
                let hasSlot = texts[0].split(separator: ".").last.flatMap { Int($0) } != nil
                if !hasSlot, texts.count > 1 { texts[0] = "\(service)@\(texts[1])" }
                return texts.joined(separator: " ")
            }
        } where: {
            isDesired($0)
        } isSeen: { line, picture in
            let texts = line.split(separator: " ").map(String.init)
            return picture.framedLines.contains { row in
                row.hasPrefix("│" + texts[0]) && texts.allSatisfy { row.contains($0) }
            }
        }
    }

    private func agree(
        _ what: String,
        reported: () -> [String],
        where isDesired: ([String]) -> Bool,
        isSeen: (String, TerminalPicture) -> Bool
    ) throws {
        let deadline = ContinuousClock.now + .seconds(90)
        var lines: [String] = []
        while ContinuousClock.now < deadline {
            lines = reported()
            terminal.look(within: .milliseconds(100))
            guard isDesired(lines) else { continue }
            // Docker's output may be older than the screen, so query it again.
            if lines.allSatisfy({ isSeen($0, terminal.picture) }), reported() == lines { return }
        }
        throw TerminalError.neverSeen(
            what: "\(what), matching this output of docker:\n\(lines.joined(separator: "\n"))",
            reason: "timed out before docker and the screen both showed it",
            screen: terminal.picture.framed
        )
    }
}

extension TerminalPicture {
    var text: String { lines.joined(separator: "\n") }

    /// Returns whether a text is styled differently from the cell before it, as the focus is.
    func isLit(_ text: String) -> Bool {
        for row in 0..<rows {
            var line = ""
            var indices: [Int] = []
            for column in 0..<columns {
                let cell = cell(row: row, column: column)?.text ?? ""
                line += cell
                for _ in cell { indices.append(column) }
            }
            guard let range = line.firstRange(of: text) else { continue }
            let column = indices[line.distance(from: line.startIndex, to: range.lowerBound)]
            guard column > 0, let first = self.cell(row: row, column: column),
                let before = self.cell(row: row, column: column - 1)
            else { continue }
            return first.pen.background != before.pen.background
                || first.pen.isReversed != before.pen.isReversed
        }
        return false
    }
}
