import Basics
import Cells
import Grammar
import Localization
import Reports

/// The shell's subcommands that also run at the prompt.
///
/// A line opens the console's own screen or dialog if that covers all its arguments. Any other line
/// goes to the shell's parser.
enum Subcommands {
    static let changing = [
        "activate", "cleanup", "demote", "deploy", "drain", "label", "maintenance",
        "operations cancel",
        "operations resume", "promote", "prune", "pull", "rebalance", "recover", "restart",
        "restore", "retire", "rollback",
        "rollout abort", "rollout pause", "rollout promote", "rollout restart", "rollout resume",
        "rollout undo", "run",
        "scale", "set", "stack rm", "stack start", "stack stop", "volume backup", "volume move",
        "volume restore",
    ]
    private static let reading = [
        "access", "backup", "events", "history", "logs", "network check", "nodes", "operations",
        "plan",
        "port-forward", "ps",
        "rollout", "services", "stack config", "stack export", "stack specs", "status", "top",
        "upgrade", "wait", "what-if", "why",
    ]
    static let withoutScreen = ["plan", "retire", "run", "set", "wait"]
    /// These take over the terminal or change the installation.
    static let onlyInShell = ["completion", "completions", "record", "replay", "serve", "watch"]

    static func contains(_ words: [String], in names: [String] = changing + reading) -> Bool {
        [1, 2].contains { names.contains(words.prefix($0).joined(separator: " ")) }
    }

    /// Spells the shell commands in a sentence as the prompt's, such as `:scale` for `skep scale`.
    static func atPrompt(_ text: String) -> String {
        let parts = text.split(separator: "skep ", omittingEmptySubsequences: false)
        return parts.dropFirst().reduce(String(parts[0])) { text, part in
            text + (contains(part.split(separator: " ").map(String.init)) ? ":" : "skep ") + part
        }
    }

    /// Returns the words that run a typed command in a shell, or `nil` if only the console has it.
    static func shellWords(of typed: [String]) -> [String]? {
        if contains(typed) { return typed }
        let arguments = CommandRegistry.joiningName(of: typed)
        guard let command = arguments.first.flatMap({ try? CommandRegistry.command($0) }) else {
            return nil
        }
        let words = command.words + arguments.dropFirst()
        return contains(words) ? words : nil
    }
}

extension ConsoleModel {
    mutating func runSubcommand(_ call: Command.Call, title: LocalizedText? = nil)
        throws(PromptError) -> [ConsoleEffect]
    {
        try run(
            subcommand: call.shellWords ?? CommandArguments.split(call.line),
            title: title,
            line: call.line
        )
    }

    /// Starts a subcommand from the prompt.
    mutating func run(subcommand words: [String], title: LocalizedText? = nil, line: String)
        throws(PromptError) -> [ConsoleEffect]
    {
        let own = words.prefix { $0 != "--" }
        if own.contains(where: { $0 == "-" || $0.hasPrefix("-") && $0.hasSuffix("=-") }) {
            throw PromptError("the console has no stdin or stdout: name a file instead of -")
        }
        let call = SubcommandCall(words, title: title)
        let origin = (":" + line).safe
        if call.isChange,
            let reason = words[0] == "recover" ? situation.whyReadOnly : situation.stallReason
        {
            throw PromptError(reason)
        }
        return confirm(call, origin: origin)
    }

    /// Starts a subcommand, whose own preview becomes the dialog if it changes the cluster.
    ///
    /// The board of a maintenance has no place for a preview, so its dialog shows `lines`.
    mutating func confirm(_ call: SubcommandCall, lines: [LocalizedText] = [], origin: SafeText)
        -> [ConsoleEffect]
    {
        if call.isMaintenance { return ask(.subcommand(call, lines: lines), origin: origin) }
        var call = call
        call.needsConfirmation = call.isChange
        return begin(call, origin: origin)
    }
}

extension Command.Call {
    /// Reads the words with the subcommand's parser, or returns `nil` if they may have more options.
    func parsed<Arguments: SharedArguments>(_ words: [String]) throws(PromptError)
        -> Arguments?
    {
        do { return try Arguments(words: words) } catch {
            if hasOptions { return nil }
            throw PromptError(error.message)
        }
    }
}
