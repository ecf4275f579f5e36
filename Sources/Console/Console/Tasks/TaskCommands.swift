import ClusterSession
import Localization
import Reports
import SwarmModel

/// Console commands for individual tasks.
enum TaskCommands {
    static let all: [Command] = [
        Command(
            "exec TASK|SERVICE [COMMAND …]",
            "run a command in a task's container (default: a shell)",
            docker: "docker exec -it CONTAINER COMMAND",
            arguments: [.task, .text],
            counts: 1...30,
            takesOptions: true
        ) { model, call throws(PromptError) in
            if let reason = model.situation.stallReason(needsQuorum: false) {
                throw PromptError(reason)
            }
            let task = try TaskChoice(call.word(0), model.resolver()).id
            let arguments = Array(call.arguments.dropFirst().trimmingPrefix(["--"]))
            if arguments.isEmpty { return [.openTerminal(task, ["sh"])] }
            // Wait for a key so that the user can read the output before the console returns.
            return [
                .openTerminal(
                    task,
                    arguments,
                    end: localized("the command has exited; press any key to return")
                )
            ]
        }
    ]
}
