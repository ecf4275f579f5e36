import Basics
import Localization
package import SwarmModel
package import SwarmStore

/// How a new spec would endanger a volume that has a ``VolumeRecord``.
struct MovedVolumeRisk {
    let reason: LocalizedText
    let remedy: LocalizedText

    /// Returns `nil` if the spec adds no risk to those that the service already has.
    init?(of spec: ServiceSpec, replacing service: Service?, in store: Store) {
        guard spec.mode.replicas != 0, !spec.hasDisposableData else { return nil }
        for record in VolumeRecord.all(of: spec, in: store) {
            let old = service?.spec.lasting
            let running = old.flatMap {
                $0.mode.replicas != 0 && $0.namedVolumes.contains(record.volume) ? $0 : nil
            }
            let node = (record.partial + record.stale + store.nodes).first { node in
                record.lacksData(on: node.id) && spec.allows(node) && running?.allows(node) != true
            }
            if let node {
                self.init(spec, startingOn: node, record, in: store)
                return
            }
            let addsReplica = (spec.mode.replicas ?? 0) > max(1, old?.mode.replicas ?? 0)
            if record.isMoved, addsReplica, spec.task.placement.maxReplicas != 1,
                DataUse.exclusiveVolumes(of: spec).contains(record.volume)
            {
                self.init(sharing: record, spec)
                return
            }
        }
        return nil
    }

    private init(
        _ spec: ServiceSpec,
        startingOn node: Node,
        _ record: VolumeRecord,
        in store: Store
    ) {
        if record.isRestoring {
            reason =
                "The restore of volume \(record.volume) has not finished, so \(spec.name) would start on partial data."
            remedy = "Run skep volume restore \(QuotedCommand.quoted(record.volume)) FILE again."
            return
        }
        let name = node.displayName
        let volume = record.volume
        let home = record.homeName
        if record.partial.contains(where: { $0.id == node.id }) {
            reason =
                "\(spec.name) could start on \(name), which has a partial copy of volume \(volume). The current data is on \(home)."
        } else if record.stale.contains(where: { $0.id == node.id }) {
            reason =
                "\(spec.name) could start on \(name), which has a stale copy of volume \(volume). The current data is on \(home)."
        } else {
            reason =
                "\(spec.name) could start on \(name) without its data. skep moved volume \(volume) to \(home)."
        }
        let pin = record.home.map { VolumeMovePlan.constraint(selecting: $0, in: store) }
        let current = spec.withoutMarker.task.placement.constraints.first(
            where: VolumeMovePlan.selectsOneNode
        )
        switch (current, pin) {
        case (let current?, let pin?): remedy = "Change the constraint '\(current)' to '\(pin)'."
        case (nil, let pin?): remedy = "Use the constraint '\(pin)'."
        case (_, nil): remedy = "Join \(home) to the swarm again."
        }
    }

    private init(sharing record: VolumeRecord, _ spec: ServiceSpec) {
        reason =
            "Several replicas of \(spec.name) would write to volume \(record.volume), which skep moved to \(record.homeName)."
        remedy = "Keep one replica, or set the label \(DataUse.overlapLabel)=allow."
    }
}

extension ServiceSpec {
    /// Returns the spec of an earlier release with the service's current constraints, if its own
    /// would start the service away from a moved volume.
    package func keepingVolumes(of service: Service, in store: Store) -> ServiceSpec {
        let records = VolumeRecord.all(of: self, in: store).filter(\.isMoved)
        guard !records.isEmpty else { return self }
        let isAway = store.nodes.contains { node in
            allows(node) && records.contains { $0.lacksData(on: node.id) }
        }
        guard isAway else { return self }
        var spec = self
        spec.task.placement.constraints = service.userSpec.task.placement.constraints
        return spec
    }
}
