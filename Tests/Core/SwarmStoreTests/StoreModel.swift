import Basics
import SwarmModel
import SwarmStore

/// A reference model of the store, made of plain dictionaries.
///
/// Every query is a full scan.
struct StoreModel {
    var nodes: [NodeID: Node] = [:]
    var services: [ServiceID: Service] = [:]
    var tasks: [TaskID: SwarmTask] = [:]
    var networks: [NetworkID: Network] = [:]
    var secrets: [SecretID: Secret] = [:]
    var configs: [ConfigID: Config] = [:]
    var volumes: [Volume] = []

    func tasks(of service: ServiceID, in slot: TaskSlot? = nil) -> [SwarmTask] {
        tasks.values
            .filter { $0.serviceID == service && (slot == nil || $0.slotKey == slot) }
            .sorted {
                ($0.slotKey, $0.meta.createdAt, $0.id) < ($1.slotKey, $1.meta.createdAt, $1.id)
            }
    }

    func tasks(on node: NodeID) -> [SwarmTask] {
        tasks.values.filter { $0.nodeID == node }.sorted { $0.id < $1.id }
    }

    struct Counts: Equatable {
        var total = 0
        var running = 0
        var live = 0
        var desired = 0
        var waiting = 0

        init(_ tasks: some Sequence<SwarmTask>) {
            for task in tasks {
                total += 1
                if task.state == .running { running += 1 }
                if task.isLive { live += 1 }
                guard task.desiredState <= (task.isLive ? .complete : .running) else { continue }
                desired += 1
                if task.state <= .pending { waiting += 1 }
            }
        }

        init(_ tally: TaskTally) {
            total = tally.total
            running = tally.running
            live = tally.live
            desired = tally.desired
            waiting = tally.waiting
        }
    }
}
