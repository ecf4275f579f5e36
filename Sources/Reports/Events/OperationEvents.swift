import Cells
import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

// Describes skep's operations in words, instead of by the constraints and labels that they set.
extension ClusterState {
    /// Returns the step of an operation that a change of a service's marker stands for.
    func operationStep(from before: Service, to after: Service) -> LocalizedText? {
        let (old, new) = (before.spec.marker, after.spec.marker)
        guard
            old?.kind != new?.kind || old?.node != new?.node
                || old?.stoppedReplicas != new?.stoppedReplicas
        else { return nil }
        let node = (new ?? old)?.node.map { nodeName($0).string } ?? ""
        if let transfer = (new ?? old)?.transfer {
            let operation: LocalizedText =
                transfer.stage == .backup
                ? "the backup of \(transfer.volume)" : "the restore of \(transfer.volume)"
            guard let new else { return "\(operation) has ended" }
            return new.stoppedReplicas == nil
                ? "\(operation) is starting it on \(node)" : "\(operation) has stopped it"
        }
        switch new?.kind {
        case .drain: return "a safe drain is moving its tasks off \(node)"
        case .rebalance: return "a rebalance is moving a task off \(node)"
        case .maintenance: return "a maintenance keeps it on \(node)"
        case .restore: return "a restore keeps it on \(node)"
        case .volume:
            guard new?.stoppedReplicas != nil, let destination = new?.destination else {
                return "a volume move is starting it on \(node)"
            }
            return
                "a volume move has stopped it, to copy its data from \(node) to \(nodeName(destination))"
        case nil where old?.kind == .volume:
            return "the volume move has ended, and its data is on \(node)"
        case nil where old?.kind.isPin == true: return "it is no longer kept on \(node)"
        // The update has its own events.
        case .pause, .supervise, .rollback, .canary, nil: return nil
        }
    }

    /// Returns the starts and the ends of the changes that a config of the history has gained.
    func historyEvents(of config: Config, since earlier: Config? = nil) -> [ClusterEvent] {
        let entries = ChangeHistory.entries(in: config, since: earlier)
        let begun = earlier.map { ChangeHistory.entries(in: $0, since: config).map(\.id) } ?? []
        return entries.flatMap { entry -> [ClusterEvent] in
            let change = ChangeList.Change(entry)
            let title = entry.title + (entry.note.map { " \"\($0)\"" } ?? "")
            func event(_ text: LocalizedText, _ action: String, _ time: WallTime) -> ClusterEvent {
                ClusterEvent(
                    moment: .zero + (time - snapshot.epoch),
                    subject: .config(config.id),
                    phrase: "\(title): \(text)",
                    role: action == "end" && change.role == .bad ? .bad : .accent,
                    action: action,
                    attributes: ["name": config.name, "change": entry.title],
                    origin: .init(author: entry.author),
                    subjects: entry.subjects
                )
            }
            let start = event("started", "begin", entry.startedAt)
            let end = event(change.outcome(seenAt: entry.updatedAt), "end", entry.updatedAt)
            return (begun.contains(entry.id) ? [] : [start]) + (entry.result == nil ? [] : [end])
        }
    }

    /// Returns the event for a change of the maintenance record, if its node has reached another step.
    func maintenanceEvent(_ change: Difference<Config>) -> ClusterEvent? {
        let (old, new) = (
            MaintenanceRecord(change.before)?.plan, MaintenanceRecord(change.after)?.plan
        )
        guard let stop = (new ?? old)?.current, let node = NodeID(stop.id),
            old?.current?.step != new?.current?.step
        else { return nil }
        let step: LocalizedText? =
            switch new?.current?.step {
            case .draining: "the drain has started"
            case .running: "the node is drained"
            case .broken: "the command failed"
            case .settling: "the node is back"
            case nil: "ended"
            case .waiting, .returning, .done: nil
            }
        guard let step else { return nil }
        return ClusterEvent(
            moment: change.after?.meta.updatedAt ?? snapshot.now,
            subject: .node(node),
            phrase: "maintenance of \(stop.name): \(step)",
            role: .accent,
            attributes: ["name": stop.name],
            origin: .init(author: new?.author)
        )
    }
}
