import ClusterSession
import Localization
import Reports
import SwarmModel

/// The console command that opens a spec or a file in an editor.
enum EditCommands {
    static let all: [Command] = [
        Command(
            "edit [KIND] NAME|FILE",
            "edit the full spec in $EDITOR and review the diff before it is applied, or edit a file",
            docker: "docker service update SERVICE",
            arguments: [.object, .service],
            counts: 1...2
        ) { model, call throws(PromptError) in
            if call.word(0) == "file", call.arguments.count == 2 {
                return [.editFile(call.word(1))]
            }
            // A node's name can have dots too, and it takes precedence.
            if call.arguments.count == 1, call.word(0).contains(where: "./".contains),
                (try? model.resolver().object(of: call, among: ["service", "node"])) == nil
            {
                return [.editFile(call.word(0))]
            }
            if let reason = model.situation.stallReason { throw PromptError(reason) }
            let reference = try model.resolver().object(
                of: call,
                among: ["service", "node"]
            )
            switch reference {
            case .service, .node: return [.editSpec(reference)]
            default: throw PromptError("usage: edit service NAME, edit node NAME")
            }
        }
    ]
}
