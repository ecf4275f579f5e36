import Basics
import Foundation
import ProgramKit
import TerminalKit

/// Presses random keys in the demo of a skep binary, and fails if it crashes or hangs.
///
/// A seed fixes the choices, but the cluster's timing can lead a second run to other screens.
package final class RandomUser {
    private static let hangTime = Duration.seconds(60)
    private static let sizes = [
        (80, 24), (80, 24), (120, 40), (120, 40), (60, 16), (200, 50), (30, 8),
    ]
    private static let movements = [
        "<up>", "<down>", "<down>", "<pgup>", "<pgdn>", "<home>", "<end>",
    ]
    private static let dialogKeys = [
        "<enter>", "<enter>", "<tab>", "<left>", "<down>", "^o", "3", "<backspace>", "<esc>",
    ]
    private static let searches = [
        "GET", "e", "1", "2", "10.0", "api", "node", "-r [1-5]$", "-r (", "!a", "é", "없음", "",
    ]
    /// None of these leaves the simulated cluster.
    private static let commands = [
        "dashboard", "services", "nodes", "tasks", "stacks", "networks", "volumes", "images",
        "configs", "secrets", "managers",
        "events", "history", "status", "operations", "messages", "swarm", "zones", "disks", "top",
        "rebalance",
        "logs gallery_accesslog", "logs numbers_numbers-api", "logs numbers", "logs node3",
        "rollout numbers_numbers-api", "rollout history numbers", "why todo_todo-db",
        "what-if drain node3",
        "set image numbers_numbers-api=diamol/numbers-api:v5",
        "canary numbers_numbers-api diamol/numbers-api:v5-errors",
        "drain node4 --safe", "activate node4", "maintenance node5", "fault kill node5",
        "fault start node5", "speed 1", "speed 4",
    ]

    /// The titles of the actions that were chosen on a screen that offered them.
    package private(set) var reached: Set<String> = []
    private let program: PseudoTerminal.Program
    private let directory: ScratchDirectory
    private var console: TerminalSession
    private var random: SeededGenerator
    private var recentKeys: [String] = []
    /// The actions of each screen, by its row of hints.
    private var menus: [String: [OfferedAction]] = [:]

    package init(binary: String, seed: UInt64) throws {
        directory = try ScratchDirectory("random-user")
        random = SeededGenerator(seed: seed)
        // Without a PATH and an engine, no key can start another program or reach a real cluster.
        let environment = [
            "HOME": directory.path, "XDG_RUNTIME_DIR": directory.path, "PATH": directory.path,
            "DOCKER_HOST": "unix://\(directory.path)/none.sock", "EDITOR": "true",
            "TERM": "xterm-256color", "LANG": "C.UTF-8",
        ]
        program = PseudoTerminal.Program(
            path: binary,
            arguments: ["demo", "--seed", "\(seed)"],
            environment: environment,
            directory: directory.path
        )
        console = try TerminalSession(program)
        try console.see("services")
    }

    package func play(actions: Int) throws {
        for number in 1...actions {
            try act()
            if number.isMultiple(of: 100) || number == actions { _ = try readMenu() }
        }
    }

    private func act() throws {
        try checkIsRunning()
        let picture = console.picture
        let footer = picture.text(ofRow: picture.rows - 1)
        if random.pick(Array(1...40)) == 1 {
            let (columns, rows) = random.pick(Self.sizes)
            recentKeys.append("(\(columns)x\(rows))")
            console.resize(columns: columns, rows: rows)
            return awaitFrame()
        }
        if picture.isCursorVisible, footer.hasPrefix("/") || footer.hasPrefix("filter:") {
            return try press("^u" + random.pick(Self.searches) + "<enter>")
        }
        if picture.isCursorVisible, footer.hasPrefix(":") { return try press("<esc>") }
        guard footer.hasSuffix("help") else { return try press(random.pick(Self.dialogKeys)) }
        switch random.pick(Array(1...20)) {
        case 1: try press(":" + random.pick(Self.commands) + "<enter>")
        case 2...5: try press(random.pick(Self.movements))
        default: try pressAction(ofScreen: footer)
        }
    }

    private func pressAction(ofScreen footer: String) throws {
        let actions = try menus[footer] ?? readMenu()
        menus[footer] = actions
        if actions.isEmpty { return try press("<esc>") }
        // A menu starts with the screen's own actions, and many of the others leave the screen.
        let action = random.pick(Array(actions.prefix(random.pick([12, 24, .max]))))
        reached.insert(action.title)
        try press(action.key)
    }

    /// Opens the menu, which also proves that the console responds.
    private func readMenu() throws -> [OfferedAction] {
        let (columns, rows) = (console.picture.columns, console.picture.rows)
        let deadline = ContinuousClock.now + Self.hangTime
        var attempts = 0
        while ContinuousClock.now < deadline {
            try checkIsRunning()
            console.resize(columns: 80, rows: 90)
            // Ctrl-P Ctrl-Q leaves a container's shell, and Escape a prompt or a dialog.
            if attempts > 1 { try press("^p^q") }
            if attempts > 0 { try press("<esc>") }
            attempts += 1
            try press("m")
            try? console.wait(for: "the menu", within: .milliseconds(400 * attempts)) {
                OfferedAction.all(inMenu: $0) != nil
            }
            guard let actions = OfferedAction.all(inMenu: console.picture) else { continue }
            try press("m")
            console.resize(columns: columns, rows: rows)
            awaitFrame()
            return actions
        }
        throw failure("the console has not responded for \(Self.hangTime)")
    }

    private func press(_ keys: String) throws {
        recentKeys = recentKeys.suffix(40) + [keys]
        try console.type(keys)
        // A key that follows Escape too soon would be read as Alt with that key.
        if keys == "<esc>" { console.watch(for: .milliseconds(80)) }
        awaitFrame()
    }

    private func awaitFrame() {
        console.look(within: .milliseconds(60))
        console.settle(quiet: .milliseconds(2), within: .milliseconds(100))
    }

    /// Starts the console again if a key has closed it in the normal way.
    private func checkIsRunning() throws {
        guard console.terminal.hasEnded() else { return }
        let ending = try console.waitForEnd()
        guard ending == .exited(0) else { throw failure("the console ended: \(ending)") }
        console = try TerminalSession(program)
        try console.see("services")
    }

    private func failure(_ reason: String) -> ProgramError {
        ProgramError(
            "\(reason)\nLast keys: \(recentKeys.joined(separator: " "))\n\(console.picture.framed)"
        )
    }
}
