import Basics
import Localization
import Reports

// Leads from a line that is not a command to the one that the user probably meant.
extension PromptError {
    init(unknown word: String) {
        if Subcommands.onlyInShell.contains(word) {
            self.init("skep \(word) runs only in a shell; :suspend returns to yours")
        } else if let meant = Self.suggestion(for: word) {
            self.init("unknown command \(word); did you mean :\(meant)?")
            unknownCommand = word
        } else {
            self.init(
                "unknown command \(word); search with :help WORD, or press ^a for all commands"
            )
            unknownCommand = word
        }
    }

    /// Returns `nil` unless a line starts with two words of another tool, such as `get pods`.
    init?(otherToolsPhrase words: [String]) {
        let phrase = words.prefix(2).joined(separator: " ")
        // The second word can also be an argument, as in `describe node node1`.
        let command = words.first.flatMap { try? CommandRegistry.command($0) }
        let takesArguments = command.map { $0.counts.upperBound > 0 } ?? false
        guard words.count > 1, !takesArguments, let term = CommandTerm.matching(phrase).first else {
            return nil
        }
        self.init("unknown command \(phrase); did you mean :\(term.name)?")
        unknownCommand = phrase
    }

    private static func suggestion(for word: String) -> String? {
        if let term = CommandTerm.matching(word).first {
            return term.isCommand ? term.name : "help " + word
        }
        let names =
            CommandRegistry.all.flatMap { [$0.words[0]] + $0.aliases } + Subcommands.withoutScreen
        return NearestWord.nearest(to: word, among: names)
    }
}

extension CommandTerm {
    /// The command that the name runs, unless the action has only a key or runs as a subcommand.
    var command: Command? {
        let word = CommandRegistry.joiningName(of: CommandArguments.split(name) + [""])[0]
        return CommandRegistry.all.first { $0.name == word || $0.aliases.contains(word) }
    }

    var isCommand: Bool { command != nil || Subcommands.withoutScreen.contains(name) }
}
