import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

// Findings about a service's volumes.
extension Finding {
    /// Reports a service that runs on a node without its data.
    static func aboutData(of service: Service, in store: Store, now: Moment) -> Finding? {
        guard let left = DataLocation(of: service, in: store, now: now).left else { return nil }
        let row = left.hasReturned ? "two copies" : "without its data"
        switch left.evidence {
        case .maintenance:
            var finding = Self(
                .volume,
                .failure,
                service,
                row: row,
                left.message,
                left.maintenanceFixes
            )
            finding.cause = "another client removed its pin"
            return finding
        case .move(let volume): return aboutMoved(volume, left, of: service, in: store)
        case .history:
            let fixes = left.fixes(for: service, in: store)
            return Self(.volume, .warning, service, row: row, left.message, fixes)
        }
    }

    /// Reports a service that another client has started away from its moved data.
    private static func aboutMoved(
        _ volume: String,
        _ left: LeftData,
        of service: Service,
        in store: Store
    ) -> Finding? {
        guard let record = VolumeRecord(of: volume, in: store), let current = left.nodes.first
        else { return nil }
        let node = current.displayName
        let isStale = record.stale.contains { $0.id == current.id }
        let message: LocalizedText =
            if record.isPartial(on: current.id) {
                "runs on \(node) with a partial copy of volume \(volume)"
            } else if isStale {
                "runs on \(node) with a stale copy of volume \(volume)"
            } else {
                "runs on \(node) without the data of volume \(volume)"
            }
        let keep = Fix(
            "keep it on \(node)",
            .docker("docker config rm \(record.config.name)"),
            LeftData.keeping(service, on: left.usedNodes, in: store)
        )
        let fixes =
            record.isRestoring
            ? [.repeatingRestore(of: volume)]
            : [returning(service, to: record, in: store), keep].compactMap(\.self)
        let row = isStale ? "stale volume" : "without its data"
        return Self(.volume, .failure, service, row: row, message, fixes)
    }

    static func aboutPartialCopy(of service: Service, in store: Store) -> Finding? {
        guard service.spec.marker?.kind != .volume else { return nil }
        for record in VolumeRecord.all(of: service.spec, in: store) {
            if let node = record.partial.first {
                return Self(
                    .volume,
                    .warning,
                    service,
                    row: "leftover copy",
                    "an unfinished move may have left a partial copy of volume \(record.volume) on \(node.displayName)",
                    [Fix("remove it", .cleanUp)]
                )
            }
        }
        return nil
    }

    private static func returning(_ service: Service, to record: VolumeRecord, in store: Store)
        -> Fix?
    {
        guard let home = record.home else { return nil }
        let pins = service.spec.task.placement.constraints.filter(VolumeMovePlan.selectsOneNode)
        let pin = VolumeMovePlan.constraint(selecting: home, in: store)
        return Fix(
            "return to the data on \(record.homeName)",
            .change(service, pins.map { .removeConstraint($0) } + [.addConstraint(pin)])
        )
    }
}

extension Fix {
    static func repeatingRestore(of volume: String) -> Fix {
        Fix(
            "repeat the restore, because the volume is incomplete",
            .shell("skep volume restore \(volume) FILE")
        ).needingInput()
    }
}
