import ClusterSession
import SwarmModel

/// The command that hands a whole spec to an editor.
enum EditCommands {
    static let all: [Command] = [
        Command(
            "edit [KIND] NAME",
            "the whole spec in $EDITOR; the difference is shown before it is sent",
            docker: "docker service update SERVICE",
            arguments: [.object, .service],
            counts: 1...2
        ) { model, call throws(CommandRefusal) in
            if let reason = model.situation.standstill { throw CommandRefusal(reason) }
            let reference = try model.resolver().object(
                of: call,
                among: ["service", "node"]
            )
            switch reference {
            case .service, .node: return [.editSpec(reference)]
            default: throw CommandRefusal("usage: edit service NAME, edit node NAME")
            }
        }
    ]
}
