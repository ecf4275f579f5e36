import Cells
import ClusterSession
import Localization
import Reports

/// Actions for managers, zones and faults.
enum ZoneActions {
    static let all: [Action] = [
        Action(
            "node.managers",
            "Managers: terms, logs, reachability",
            hint: "managers",
            keys: [.character("v")],
            in: [.nodes, .zones],
            docker: "docker node ls --filter role=manager"
        ) { $0.openTable(.managers) },
        Action(
            "node.zones",
            "Zones and the links between them",
            hint: "zones",
            keys: [.character("Z")],
            in: [.nodes]
        ) { $0.openText(.zones) },
        Action(
            "node.fault",
            "Inject a fault: kill, start, isolate, partition, latency, loss (simulated clusters)",
            hint: "fault",
            keys: [.character("f")],
            in: [.nodes, .zones],
            rejection: { $0.stallReason(needsQuorum: false) ?? $0.faultRejection },
            perform: {
                $0.openPrompt(.command, text: "fault ")
                return []
            }
        ),
        Action(
            "zones.heal",
            "Restore all links (simulated clusters)",
            hint: "heal",
            keys: [.character("h")],
            in: [.zones],
            rejection: { situation in
                if let reason = situation.stallReason(needsQuorum: false)
                    ?? situation.faultRejection
                {
                    return reason
                }
                let topology = situation.cluster?.snapshot.topology
                return topology?.faultCount ?? 0 == 0
                    ? "no link has a fault" : nil
            },
            perform: { $0.ask(.fault(.heal)) }
        ),
    ]
}
