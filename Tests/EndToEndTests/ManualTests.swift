import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// What the manual tells its readers to type does something.
    @Suite struct ManualTests {
        /// What cannot be typed in a demo where nothing is wrong, and why.
        private static let elsewhere = [
            ":q": "It ends the console, as the test does at its end.",
            ":exec todo_todo-web.1": "The shell has the terminal to itself; see AttachStoryTests.",
            ":edit service todo_todo-web": "The editor has the terminal to itself.",
            ":split": "Half a screen has too little room for answers; see two-tabs.journey.",
            ":seek 12:03:05": "Only a recording has times to go to; see record-replay.journey.",
            ":seek -30s": "The same.",
            ":tab local": "Another tab must be open; see two-tabs.journey.",
            ":tab close": "The same.",
            ":move shop 2": "Another tab must be open; see TabTests.",
            ":heal": "A link must be in trouble; see partition.journey.",
            ":cleanup": "An operation must have left a marker.",
            ":pause-update numbers_numbers-api": "An update must be in progress.",
            ":resume numbers_numbers-api": "An update must stand still.",
            ":unlock KEY": "An engine must be locked.",
            ":rebalance": "The tasks of a new demo are level; see RebalanceScreenTests.",
            ":rebalance todo_todo-web": "The same.",
            ":whatif rebalance": "The same.",
            ":prune": "It asks before the page is read; see NodeStorageTests.",
            ":prune VOLUME": "The same.",
            ":learn 3": "It opens a cluster of its own; see LessonPlayTests.",
        ]

        /// Where commands are typed that are about what is on the screen; others need no place.
        private static let places = [":fields": ":logs numbers_numbers-api"]

        /// A demo with all that the pages speak of.
        private func openDemo(in home: Home) throws -> TerminalSession {
            let files = FileManager.default
            let states = home.folder.appending(path: "state")
            try files.createDirectory(at: states, withIntermediateDirectories: true)
            try Skep.copyQuietCluster(to: states.appending(path: "skep").path)
            try files.createSymbolicLink(
                at: home.folder.appending(path: "stacks"),
                withDestinationURL: Manual.root.appending(path: "stacks")
            )
            let stack = try Manual.block(in: "yaml", of: "docs/stack-files.md")
            try home.write(try #require(stack), to: "web.yml")
            try home.write("secret\n", to: "key.txt")
            return try Skep.demo(in: home, size: .large)
        }

        @Test func `the console takes every command of the pages`() throws {
            let home = try Home()
            let skep = try openDemo(in: home)
            let lines = try Manual.lines().filter { $0.text.contains(/^:[a-z]/) }
            #expect(lines.count > 60, "pages that say nothing")
            var objections: Set<String> = []
            for line in lines where Self.elsewhere[line.text] == nil {
                let place = line.words.first.flatMap { Self.places[$0] } ?? ":services"
                guard let objection = try skep.objection(to: line.text, typedOn: place) else {
                    continue
                }
                // A message may still be there when the next command is typed.
                guard objections.insert(objection).inserted else { continue }
                if line.isName, objection.contains("usage: ") { continue }
                // A busy machine answers its simulated nodes' questions late; no command is to blame.
                if objection.contains("no answer for") { continue }
                Issue.record("\(line)\n\(objection)")
            }
            try skep.type("<esc>")
            try skep.leave()
            let unused = Set(Self.elsewhere.keys).subtracting(lines.map(\.text))
            #expect(unused == [], "no page has these")
        }

        @Test func `a command that cannot be carried out is told from one that can`() throws {
            let home = try Home()
            let skep = try openDemo(in: home)
            for (command, reason) in [
                (":nonsense", "no command nonsense"), (":drain", "usage: "),
                (":drain node9", "not found"), (":deploy nosuch.yml web", "no such file"),
                (":heal", "no link is in trouble"), (":request node2:9999", "refused"),
                (":attach nosuch", "context not found"),
            ] {
                let objection = try skep.objection(to: command, typedOn: ":services")
                #expect(objection?.contains(reason) == true, "\(command): \(objection ?? "–")")
            }
            try skep.type("<esc>")
            try skep.leave()
        }

        @Test func `the program has every subcommand and flag of the pages`() throws {
            let program = try CommandDescription.ofSkep()
            let lines = try Manual.lines().filter { $0.text.contains(/^skep( [a-z-]|$)/) }
            #expect(lines.count > 20, "pages that say nothing")
            for line in lines {
                var words = line.words.dropFirst().prefix { !["|", ">"].contains($0) }
                // A container's own command has flags of its own.
                if words.first == "exec" { words = words.prefix(1) }
                // What follows `--` is what `skep record` starts skep with; for `skep maintenance`
                // it is a program of the user's own.
                let parts = words.split(separator: "--")
                for part in parts.prefix(words.first == "maintenance" ? 1 : parts.count) {
                    if let stranger = program.stranger(among: part) {
                        Issue.record("\(line)\nthere is no \(stranger)")
                    }
                }
            }
        }

        @Test func `links lead to pages that are there`() throws {
            for page in try Manual.pages() {
                let folder = Manual.root.appending(path: page).deletingLastPathComponent()
                let text = try Manual.text(of: page)
                for match in text.matches(of: #/\]\(([^)#]+)[^)]*\)/#) {
                    let link = String(match.output.1)
                    guard !link.hasPrefix("https://") else { continue }
                    let target = folder.appending(path: link).standardized.path
                    #expect(FileManager.default.fileExists(atPath: target), "\(page): \(link)")
                }
            }
        }
    }
}

extension TerminalSession {
    /// What stands on a page until its answer has come.
    private static let unfinished = [
        "loading …", "asking …", "registries …", "scheduler …", "on the way …", "working it out …",
    ]

    /// Types a command on a screen, which another command opens, and waits for the answer.
    ///
    /// - Returns: what is said against it; `nil` if it is done, or a box asks whether to do it.
    fileprivate func objection(to command: String, typedOn place: String) throws -> String? {
        try type("<esc>")
        send(Array("\(place)\r\(command)".utf8))
        try wait(for: command) { $0.lines.last?.hasPrefix(command) == true }
        send([13])
        // While it is typed, its usage may stand some way behind it.
        try wait(for: "an answer to \(command)") { picture in
            let line = picture.lines.last ?? ""
            return line != command && !line.hasPrefix(command + "   ")
        }
        let opening = "opening \(command.split(separator: " ").last ?? "") …"
        try wait(for: "the whole answer to \(command)") { picture in
            Self.objection(to: command, in: picture) != nil
                || !(Self.unfinished + [opening]).contains { picture.contains($0) }
        }
        return Self.objection(to: command, in: picture)
    }

    private static func objection(to command: String, in picture: TerminalPicture) -> String? {
        let lines = picture.lines
        // What is refused stays in the prompt, with the reason behind it or above.
        if lines.last?.hasPrefix(command) == true { return lines.suffix(4).joined(separator: "\n") }
        // The newest message stands at the end of the frame.
        if let message = lines.dropLast().last, message.contains(#/ [✗▲] /#) { return message }
        // That something would go wrong is an answer to `whatif`.
        let isForecast = lines.contains { $0.contains("─ what if") }
        // A page or a box begins a line with it, or a page has it as an answer.
        return lines.first { line in
            isForecast
                ? line.contains(#/│✗ It is refused/#)
                : line.contains(#/│ ?✗ /#) || line.contains(#/│  (Refused|Found +nothing)/#)
        }
    }
}
