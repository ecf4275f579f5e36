import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests that the commands in the manual work.
    @Suite struct ManualTests {
        /// Commands that cannot be run in a healthy demo, with the reason.
        private static let elsewhere = [
            ":q": "It quits the console, which the test does last.",
            ":exec todo_todo-web.1": "The shell takes over the terminal; see AttachScenarioTests.",
            ":edit service todo_todo-web": "The editor takes over the terminal.",
            ":split": "Half a screen is too narrow for error messages; see two-tabs.journey.",
            ":seek 12:03:05": "It requires a recording; see record-replay.journey.",
            ":follow": "It requires a recording; see PresenterTests.",
            ":seek -30s": "It requires a recording.",
            ":tab local": "Another tab must be open; see two-tabs.journey.",
            ":tab close": "Another tab must be open.",
            ":move shop 2": "Another tab must be open; see TabTests.",
            ":heal": "A link must have a fault; see partition.journey.",
            ":rollout promote shop --full": "A canary must be running.",
            ":rollout abort shop": "A canary or a deployment must be running.",
            ":cleanup": "An operation must have left a temporary change.",
            ":rollout pause numbers_numbers-api": "An update must be in progress.",
            ":rollout resume numbers_numbers-api": "An update must be paused.",
            ":unlock KEY": "An engine must be locked.",
            ":rebalance": "A new demo is already balanced; see RebalanceScreenTests.",
            ":q!": "It quits the console.",
            ":restore FILE": "It needs a backup file.",
            ":volume move shop_data node3": "No volume of the demo can move.",
            ":prune": "It prompts before the test reads the page; see NodeStorageTests.",
            ":prune VOLUME": "It prompts before the test reads the page.",
            ":learn 3": "It opens a separate cluster; see LessonPlayTests.",
            ":rehearse": "It opens a separate cluster; see RehearsalScenarioTests.",
            ":cat stack.yml": "It needs a lesson's file; see LessonEditingTests.",
            ":edit stack.yml": "The editor takes over the terminal; see LessonEditingTests.",
        ]

        /// The screen to open first for commands that act on the current screen.
        private static let locations = [":fields": ":logs numbers_numbers-api"]

        /// Opens a demo that has every object that the pages mention.
        private func openDemo(in home: Home) throws -> TerminalSession {
            let files = FileManager.default
            let states = home.directory.appending(path: "state")
            try files.createDirectory(at: states, withIntermediateDirectories: true)
            try Skep.copyQuietCluster(to: states.appending(path: "skep").path)
            try files.createSymbolicLink(
                at: home.directory.appending(path: "stacks"),
                withDestinationURL: Manual.root.appending(path: "stacks")
            )
            let stack = try Manual.block(in: "yaml", of: "docs/stack-files.md")
            try home.write(try #require(stack), to: "web.yml")
            try home.write("secret\n", to: "key.txt")
            return try Skep.demo(in: home, size: .large)
        }

        @Test func `the console accepts every command in the manual`() throws {
            let home = try Home()
            let skep = try openDemo(in: home)
            let lines = try Manual.lines().filter { $0.text.contains(/^:[a-z]/) }
            #expect(lines.count > 60, "too few commands were found in the manual")
            var objections: Set<String> = []
            for line in lines where Self.elsewhere[line.text] == nil {
                let location = line.arguments.first.flatMap { Self.locations[$0] } ?? ":services"
                guard let objection = try skep.objection(to: line.text, typedOn: location) else {
                    continue
                }
                // An earlier message may still be visible when the next command is typed.
                guard objections.insert(objection).inserted else { continue }
                if line.isName, objection.contains("usage: ") { continue }
                // A name can have two words.
                if objection.contains("usage: \(line.text.dropFirst()) ") { continue }
                // On a busy machine, simulated nodes respond late. The command is not the cause.
                if objection.contains("no response for") { continue }
                // The console accepted the command. Its forecast depends on the demo's state.
                if objection.contains("rejected by the cluster") { continue }
                if objection.contains("The update of") { continue }
                Issue.record("\(line)\n\(objection)")
            }
            try skep.type("<esc>")
            try skep.leave()
            let unused = Set(Self.elsewhere.keys).subtracting(lines.map(\.text))
            #expect(unused == [], "these exceptions do not appear in the manual")
        }

        @Test func `distinguishes a rejected command from an accepted one`() throws {
            let home = try Home()
            let skep = try openDemo(in: home)
            for (command, reason) in [
                (":nonsense", "unknown command nonsense"), (":drain", "usage: "),
                (":drain node9", "not found"), (":deploy nosuch.yml web", "no such file"),
                (":heal", "no link has a fault"), (":request node2:9999", "refused"),
                (":attach nosuch", "context not found"),
            ] {
                let objection = try skep.objection(to: command, typedOn: ":services")
                #expect(objection?.contains(reason) == true, "\(command): \(objection ?? "–")")
            }
            try skep.type("<esc>")
            try skep.leave()
        }

        @Test func `skep has every subcommand and flag in the manual`() throws {
            let program = try CommandDescription.ofSkep()
            let lines = try Manual.lines().filter { $0.text.contains(/^(\$ )?skep( [a-z-]|$)/) }
            #expect(lines.count > 20, "too few commands were found in the manual")
            for line in lines {
                var arguments = line.arguments.drop { $0 == "$" }.dropFirst().prefix {
                    !["|", ">"].contains($0)
                }
                // The command that runs in the container has its own flags.
                if arguments.first == "exec" { arguments = arguments.prefix(1) }
                // After `--`, `skep record` takes skep's arguments and two commands take a user's
                // program.
                let parts = arguments.split(separator: "--")
                let takesProgram = ["maintenance", "run"].contains(arguments.first)
                for part in parts.prefix(takesProgram ? 1 : parts.count) {
                    if let stranger = program.stranger(among: part) {
                        Issue.record("\(line)\nunknown subcommand or flag: \(stranger)")
                    }
                }
            }
        }

        @Test func `the Korean tutorial has the keys and commands of the English one`() throws {
            func input(of page: String) throws -> [String] {
                let code = try Manual.lines().filter { $0.page == page && $0.isInSentence }
                return code.map(\.text).filter { $0.count == 1 || $0.contains(/^(:|skep )/) }
            }
            #expect(try input(of: "docs/tutorial.md").count > 15)
            #expect(try input(of: "docs/tutorial.ko.md") == input(of: "docs/tutorial.md"))
        }
    }
}

extension TerminalSession {
    /// The placeholders that a page shows while it is loading.
    private static let unfinished = [
        "loading …", "resolving …", "registries …", "placement …", "sending …", "calculating …",
    ]

    /// Opens a screen, types a command on it, and waits for the result.
    ///
    /// - Returns: The error text, or `nil` if the command succeeded or opened a confirmation
    ///   dialog.
    fileprivate func objection(to command: String, typedOn location: String) throws -> String? {
        try type("<esc>")
        send(Array("\(location)\r\(command)".utf8))
        try wait(for: command) { $0.lines.last?.hasPrefix(command) == true }
        send([13])
        // While a command is being typed, its usage may appear to its right.
        try wait(for: "a response to \(command)") { picture in
            let line = picture.lines.last ?? ""
            return line != command && !line.hasPrefix(command + "   ")
        }
        let opening = "Keys are ignored until"
        try wait(for: "the complete response to \(command)") { picture in
            Self.objection(to: command, in: picture) != nil
                || !(Self.unfinished + [opening]).contains { picture.contains($0) }
        }
        return Self.objection(to: command, in: picture)
    }

    private static func objection(to command: String, in picture: TerminalPicture) -> String? {
        let lines = picture.lines
        // A rejected command stays at the prompt, with the reason after or above it.
        if lines.last?.hasPrefix(command) == true { return lines.suffix(4).joined(separator: "\n") }
        // The newest message is at the bottom of the frame.
        if let message = lines.dropLast().last, message.contains(#/ [✗▲] /#) { return message }
        // For `whatif`, a predicted failure is a valid result.
        let isForecast = lines.contains { $0.contains("─ what if") }
        // An error appears at the start of a line in a page or dialog, or as a page's result.
        return lines.first { line in
            isForecast
                ? line.contains(#/│✗ The change is rejected/#)
                : line.contains(#/│ ?✗ /#) || line.contains(#/│  (Rejected|Result +not found)/#)
        }
    }
}
