import Basics
import Cells
import DockerCommands
package import Localization

/// Docker's own lines at the console's prompt.
enum DockerLineCommands {
    static let all: [Command] = [
        Command(
            "docker COMMAND …",
            "a docker command on this cluster, also with $(…), pipes and > FILE",
            aliases: ["docker-compose"],
            docker: "docker COMMAND",
            counts: 0...500
        ) { model, call throws(CommandRefusal) in try model.runDocker(call.line) },
        Command(
            "cd FOLDER",
            "where the paths of files begin from now on",
            aliases: ["pwd"],
            counts: 0...500
        ) { model, call throws(CommandRefusal) in try model.runDocker(call.line) },
    ]
}

/// A docker line that is to be carried out.
package struct DockerCall: Hashable, Sendable {
    package let line: String
    /// How many columns help may take.
    package let width: Int
    /// The program's own version.
    package let version: String
    /// Of what skep itself has to say meanwhile: the console's when the line was typed.
    package let language = Wording.language
}

extension ConsoleModel {
    /// Carries a docker line out, and shows what it writes.
    mutating func runDocker(_ line: String) throws(CommandRefusal) -> [ConsoleEffect] {
        guard replay == nil else { throw CommandRefusal("a recording has no docker commands") }
        let call = Self.onlyCall(of: line)
        if let call, let effects = try askAsCommand(call, line: line) { return effects }
        var effects: [ConsoleEffect] = []
        if !isDockerSeen { effects += openText(.docker) }
        guard line != "docker" else { return effects }
        let id = operations.takeID()
        let equivalent = call.flatMap { DockerEquivalent($0).words(in: settings.keymap) }
        transcript.begin(id, line.safe, at: now, equivalent: equivalent)
        refreshText()
        moveTextToEnd()
        let typed = DockerCall(
            line: line,
            width: layout.logArea.columns,
            version: settings.version
        )
        return effects + [.runDocker(typed, id)]
    }

    /// The one docker command that a line consists of; `nil` if there is more to it.
    private static func onlyCall(of line: String) -> Invocation? {
        guard let words = (try? ShellScript.read(line))?.onlyCommand,
            case .call(let call)? = try? DockerGrammar.read(words)
        else { return nil }
        return call
    }

    /// Stacks have a plan and a box of their own.
    private mutating func askAsCommand(
        _ call: Invocation,
        line: String
    ) throws(CommandRefusal) -> [ConsoleEffect]? {
        switch call.command {
        case ["stack", "deploy"]:
            // The line says what it lacks.
            guard let stack = try? StackCall(call, input: nil) else { return nil }
            if let reason = situation.standstill { throw CommandRefusal(reason) }
            return planStack(stack, line: (":" + line).safe)
        case ["stack", "rm"]:
            if let reason = situation.standstill { throw CommandRefusal(reason) }
            let resolver = try resolver()
            var changes: [Change] = []
            for name in call.arguments {
                changes.append(.removeStack(try resolver.stack(name)))
            }
            return ask(changes, origin: (":" + line).safe)
        default: return nil
        }
    }
}

extension ShellScript {
    /// The words of its only command; `nil` if something runs before or after it, or within.
    var onlyCommand: [String]? {
        guard pipelines.count == 1, pipelines[0].target == nil, pipelines[0].stages.count == 1
        else { return nil }
        return pipelines[0].stages[0].plainWords
    }
}

extension [ShellWord] {
    /// The words themselves; `nil` if something has to run for them first.
    fileprivate var plainWords: [String]? {
        var words: [String] = []
        for word in self {
            var text = ""
            for part in word.parts {
                guard case .text(let more) = part else { return nil }
                text += more
            }
            words.append(text)
        }
        return words
    }
}
