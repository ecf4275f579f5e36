/// The name that a prompt command shares with a subcommand, where its own name differs.
///
/// The help, the reference and the completion show this name. The command's own name keeps working.
struct SharedName: Sendable {
    static let all = [
        Self("operations", for: "ops"), Self("set image", for: "image"),
        Self("rollout restart", for: "update"), Self("rollout undo", for: "rollback"),
        Self("rollout resume", for: "resume"), Self("rollout pause", for: "pause-update"),
        Self("what-if", for: "whatif"), Self("drain --safe", for: "safe-drain"),
        Self("status", for: "checks"), Self("network check", for: "netcheck"),
        Self("port-forward", for: "forward"), Self("set env", for: "env"),
    ]

    let words: [String]
    let command: String

    private init(_ name: String, for command: String) {
        words = name.split(separator: " ").map(String.init)
        self.command = command
    }

    var text: String { words.joined(separator: " ") }

    /// Replaces a shared name at the start of a line with its command's own name.
    static func resolved(_ typed: [String]) -> [String] {
        // A service can be named like a verb of `:rollout`.
        if typed.first == "rollout", typed.count < 3 { return typed }
        for name in all where name.words.last?.hasPrefix("--") == false {
            if typed.starts(with: name.words) {
                return [name.command] + typed.dropFirst(name.words.count)
            }
        }
        return typed
    }

    /// The words that can follow the first word of a shared name.
    static func words(after first: String) -> [String] {
        all.filter { $0.words.first == first }.flatMap { $0.words.dropFirst() }
    }
}

extension Command {
    var sharedName: SharedName? { SharedName.all.first { $0.command == name } }

    /// The usage as users should learn it.
    var shownUsage: String { sharedName.map { $0.text + usage.dropFirst(name.count) } ?? usage }
}
