import Compose
import Stacks
import SwarmModel
import SwarmStore

/// A stack in a scenario, given as a name and the text of a Compose file.
enum StackPart {
    /// Returns the requests that `docker stack deploy` would send next, or `[]` if the stack is
    /// invalid.
    static func requests(for text: String, as name: String, in store: Store) -> [ClusterCommand] {
        let file = SourceFile(path: "compose.yml", text: text)
        guard
            let stack = try? ComposeLoader.load(
                ComposeInput(files: [file]),
                readFile: { Array($0.utf8) }
            ),
            let commands = try? StackCommands.next(for: stack, as: name, in: store)
        else { return [] }
        return commands.map(sealed)
    }

    /// Marks a new secret's data as encrypted, which the simulated cluster requires.
    ///
    /// The fuzzer does not actually encrypt the data.
    private static func sealed(_ command: ClusterCommand) -> ClusterCommand {
        guard case .createSecret(var spec) = command, case .plain(let bytes) = spec.data else {
            return command
        }
        spec.data = .sealed(bytes, size: bytes.count)
        return .createSecret(spec)
    }
}
