import ClusterSession
import Localization
import SwarmStore

extension TablePage {
    /// Returns the message for an empty table, with the reason and the next step.
    func emptyText(keymap: Keymap, in snapshot: ClusterSnapshot?) -> LocalizedText {
        if let problem = filter.problem { return "the filter is not in effect: \(problem)" }
        if filter.looksForAge {
            return "no matches (ages are not searched); press esc to clear the filter"
        }
        if !filter.isEmpty { return "no matches; press esc to clear the filter" }
        if showsOnlyFaulty, list.hidden > 0 {
            return
                "no active tasks have problems; \(keymap.text(for: "task.history")) shows finished tasks"
        }
        if showsOnlyFaulty {
            return
                "no problems found; \(keymap.text(for: "faulty")) shows all rows, \(keymap.text(for: "checks.anywhere")) checks the whole swarm"
        }
        if list.hidden > 0 {
            return "all tasks have finished; \(keymap.text(for: "task.history")) shows them"
        }
        // A locked engine has not reported any state yet.
        if let snapshot, snapshot.lostContact != nil, snapshot.store.nodes.isEmpty {
            return "no data from the cluster yet"
        }
        // A recording is read-only, so do not suggest creating objects.
        if snapshot?.replay != nil { return "none at this point in the recording" }
        if let snapshot, snapshot.source.isEmbedded, snapshot.managers.total == 0,
            snapshot.store.nodes.isEmpty
        {
            return "no swarm yet; create one with :docker swarm init"
        }
        return switch kind {
        case .nodes, .managers: "no nodes"
        case .services(.all): "no services; deploy a stack with :deploy FILE NAME"
        case .services: "no service uses this object"
        case .tasks(.all): "no tasks; deploy a stack with :deploy FILE NAME"
        case .tasks: "no tasks"
        case .stacks: "no stacks; deploy one with :deploy FILE NAME"
        case .networks: "no networks; create one with :create network NAME"
        case .configs: "no configs; create one with :create config NAME FILE"
        case .secrets: "no secrets; create one with :create secret NAME FILE"
        case .volumes where snapshot?.source.isEmbedded == false:
            "no volumes on the nodes that skep can reach; :access tests the connections"
        case .volumes: "no volumes; a volume is created when a service mounts it"
        case .images: "no service uses an image; deploy a stack with :deploy FILE NAME"
        }
    }
}
