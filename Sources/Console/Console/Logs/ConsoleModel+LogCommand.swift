import Operations
import Basics
import SwarmStore
import SwarmModel
import Localization
import Reports

extension ConsoleModel {
    /// The service of the log on the screen, or the first of several, which starts a chain of problems.
    var loggedService: ServiceID? {
        guard case .logs(let page) = pages.top.body, let first = page.target.references.first else {
            return nil
        }
        return first.service ?? first.task.flatMap { cluster?.store.task($0) }?.serviceID
    }

    /// Runs `:logs`, which opens the log view unless an option needs the subcommand.
    mutating func openLogs(_ call: Command.Call) throws(PromptError) -> [ConsoleEffect] {
        let (follow, times) = (["-f", "--follow"], ["-t", "--timestamps"])
        var names = call.arguments.filter { !(follow + times).contains($0) }
        // The view starts at the end of the log, which is the purpose of a tail that is followed.
        if call.arguments.contains(where: follow.contains),
            let index = names.dropLast().firstIndex(where: ["-n", "--tail"].contains)
        {
            names.removeSubrange(index...index + 1)
        }
        if names.contains(where: { $0.hasPrefix("-") }) { return try runSubcommand(call) }
        let subjects = try names.map(try resolver().logSource)
        guard let target = LogTarget(names.isEmpty ? [selection].compactMap(\.self) : subjects)
        else {
            throw PromptError("usage: \("logs SERVICE|STACK|TASK|NODE …")")
        }
        return openLogs(
            target,
            times: call.arguments.contains(where: times.contains) ? .local : .none
        )
    }
}
