import DockerCommands
import Localization

/// Finds the console key or command that is equivalent to a docker command, to help Docker users
/// learn the console.
struct DockerEquivalent {
    private let call: Invocation

    init(_ call: Invocation) {
        // `docker service update --rollback` is the same as `docker service rollback`.
        self.call =
            call.command == ["service", "update"] && call.isOn("rollback")
            ? Invocation(command: ["service", "rollback"], arguments: call.arguments) : call
    }

    /// Returns a hint such as `console key: s (Scale, services)` or `console command: :services`,
    /// or `nil` if there is no equivalent.
    func text(in keymap: Keymap) -> LocalizedText? {
        guard CommandPlan.isFor(call) else {
            return closest(Self.commands).map { "console command: :\($0.usage)" }
        }
        guard let action = closest(Self.changes), let position = action.contexts.first else {
            return nil
        }
        let keys = keymap.text(for: action.id)
        return keys.isEmpty
            ? nil : "console key: \(keys) (\(action.title), \(word: position.title))"
    }

    private static let commands = read(CommandRegistry.all, \.docker)
    private static let changes = read(ActionRegistry.all.filter { $0.risk != .none }, \.docker)

    /// Returns the entries that have a docker command, each with its parsed command.
    private static func read<Entry>(
        _ entries: [Entry],
        _ docker: (Entry) -> String
    ) -> [(entry: Entry, call: Invocation)] {
        entries.compactMap { entry in
            guard let arguments = try? ShellScript.read(docker(entry)).onlyCommand,
                case .call(let call)? = try? DockerGrammar.read(arguments)
            else { return nil }
            return (entry, call)
        }
    }

    /// Returns the entry with the same docker command and the most flags in common.
    private func closest<Entry>(_ entries: [(entry: Entry, call: Invocation)]) -> Entry? {
        var best: (entry: Entry, flags: Int)?
        for (entry, own) in entries {
            guard own.command == call.command, isLike(own), own.flags.count > best?.flags ?? -1
            else { continue }
            best = (entry, own.flags.count)
        }
        return best?.entry
    }

    /// Flags that do not affect the change itself.
    private static let neutral: Set<String> = ["detach", "quiet"]

    private func isLike(_ own: Invocation) -> Bool {
        let isSame = own.flags.allSatisfy { flag, values in
            zip(values, call.values(flag)).contains { Self.fits($1, $0) }
        }
        guard isSame, CommandPlan.isFor(call) else { return isSame }
        guard zip(call.arguments, own.arguments).allSatisfy({ Self.fits($0, $1) }) else {
            return false
        }
        // A console action that covers only some of the typed flags is not equivalent.
        return Set(call.flags.keys).subtracting(Self.neutral)
            == Set(own.flags.keys).subtracting(Self.neutral)
    }

    /// Returns whether a value matches an example in which uppercase text is a placeholder.
    private static func fits(_ value: String, _ example: String) -> Bool {
        guard let open = example.firstIndex(where: \.isUppercase) else { return value == example }
        return value.hasPrefix(example[..<open])
    }
}
