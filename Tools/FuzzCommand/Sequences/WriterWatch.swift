import Basics
@testable import Agreement
import SwarmModel
import SwarmStore
import SwarmWorld

/// Knows the node with the newest data of each slot, and checks each container that starts (G1).
struct WriterWatch: Sendable {
    private let service: ServiceID
    private let hasVolumePerSlot: Bool
    /// The node of each slot's volume.
    ///
    /// A shared volume has the key 0.
    private var homes: [Int: NodeID] = [:]
    private var started: Set<TaskID> = []
    /// The nodes to which a running command may move the volume.
    var destinations: [NodeID] = []
    /// Whether the harm came from Swarm's restart of a crashed slot, which no constraint can keep on its node.
    private(set) var isUnavoidable = false
    /// The first harm, after which there is no single newest copy.
    private(set) var harm: (check: GuaranteeViolation.Check, detail: String)?

    init(_ service: ServiceID, hasVolumePerSlot: Bool, in world: World) {
        (self.service, self.hasVolumePerSlot) = (service, hasVolumePerSlot)
        observe(world)
    }

    private func volume(of task: SwarmTask) -> Int { hasVolumePerSlot ? task.slot : 0 }

    mutating func observe(_ world: World) {
        guard harm == nil else { return }
        let running = world.store.tasks(of: service).filter {
            $0.isLive && world.startOfContainer(of: $0) != nil
        }
        for task in running where started.insert(task.id).inserted {
            guard let node = task.nodeID else { continue }
            CheckTally.count(.missingData, .secondWriter)
            let volume = volume(of: task)
            if homes[volume] == nil || destinations.contains(node) { homes[volume] = node }
            if running.count(where: { self.volume(of: $0) == volume }) > 1 {
                harm = (.secondWriter, "two containers ran on the volume of slot \(task.slot)")
            } else if let home = homes[volume], home != node {
                isUnavoidable =
                    hasVolumePerSlot
                    && world.store.tasks(of: service).contains {
                        $0.slot == task.slot && $0.state == .failed
                            && $0.specVersion == task.specVersion
                    }
                let names = [node, home].map { world.store.node($0)?.displayName ?? "" }
                harm = (
                    .missingData,
                    "slot \(task.slot) started on \(names[0]), and its data is on \(names[1])"
                )
            }
        }
    }
}
