import ClusterSession
import Localization
import Reports
import SwarmModel

/// The console command that opens a spec in an editor.
enum EditCommands {
    static let all: [Command] = [
        Command(
            "edit [KIND] NAME",
            "edit the full spec in $EDITOR and review the diff before it is applied",
            docker: "docker service update SERVICE",
            arguments: [.object, .service],
            counts: 1...2
        ) { model, call throws(PromptError) in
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
