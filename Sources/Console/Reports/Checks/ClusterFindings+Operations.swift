import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

// Findings about skep's own operations: temporary changes to service specs, and `skep maintenance`.
extension ClusterFinding {
    /// Returns the findings about a service's data and temporary changes, the most severe first.
    static func aboutOperations(on service: Service, in store: Store, now: Moment)
        -> [ClusterFinding]
    {
        let marker = aboutMarker(of: service, in: store, now: now)
        if service.spec.task.container.mounts.isEmpty { return [marker].compactMap(\.self) }
        let data =
            aboutData(of: service, in: store, now: now) ?? aboutPartialCopy(of: service, in: store)
        let socket = aboutDockerSocket(of: service, in: store)
        let all = [data, socket, marker].compactMap(\.self)
        return all.filter { $0.severity == .failure } + all.filter { $0.severity != .failure }
    }

    /// Reports a service that runs on a node without its data.
    static func aboutData(of service: Service, in store: Store, now: Moment) -> ClusterFinding? {
        guard let left = DataLocation(of: service, in: store, now: now).left else { return nil }
        let row = left.hasReturned ? "two copies" : "without its data"
        switch left.evidence {
        case .maintenance:
            return Self(.volume, .failure, service, row: row, left.message, left.maintenanceFix)
        case .move(let volume): return aboutMoved(volume, left, of: service, in: store)
        case .history:
            return Self(
                .volume,
                .warning,
                service,
                row: row,
                left.message,
                left.fix(for: service, in: store)
            )
        }
    }

    init(
        _ kind: Kind,
        _ severity: Severity,
        _ service: Service,
        row: String,
        _ text: LocalizedText,
        _ fix: String
    ) {
        self.init(
            kind,
            severity,
            id: service.id.description,
            name: service.name,
            message: text,
            reason: fix
        )
        rowStatus = row
    }

    private static func aboutMarker(of service: Service, in store: Store, now: Moment)
        -> ClusterFinding?
    {
        func finding(_ kind: Kind, _ text: LocalizedText, _ fix: String) -> ClusterFinding {
            let row = service.spec.marker?.kind.isPin == true ? "pinned" : "temporary spec"
            return Self(kind, .warning, service, row: row, text, fix)
        }
        guard let marker = service.spec.marker else {
            guard let label = service.spec.invalidMarkerLabel else { return nil }
            // Removing a label would give one more task the release of a paused update.
            let first =
                service.spec.isPausedByOperator ? "roll back or resume the update, then " : ""
            return finding(
                .marker,
                "has an invalid \(label) label, which skep ignores",
                first + "run docker service update --label-rm \(label) \(service.name)"
            )
        }
        let node = marker.node.flatMap { store.node($0) }?.displayName ?? "NODE"
        if marker.kind == .rebalance {
            // The finding for the node reports a running rebalance.
            if Claim(of: service, in: store, now: now)?.state == .running { return nil }
            return finding(
                .rebalance,
                "rebalance is in progress or was interrupted",
                "run skep rebalance to finish it, or skep cleanup to cancel it"
            )
        }
        if store.hasLeftoverMarker(service) {
            return finding(
                .marker,
                "has a leftover temporary change made by skep (\(marker.kind.rawValue))",
                "run skep cleanup to restore its constraints and update config"
            ).offering("skep cleanup")
        }
        switch marker.kind {
        case .supervise:
            return finding(
                .marker,
                "is updating with Swarm's automatic rollback disabled",
                """
                keep a console or skep wait \(service.name) running so that skep can roll back \
                on failure
                """
            )
        case .rollback:
            return finding(
                .marker,
                "is rolling back with a temporary update config",
                "skep wait \(service.name) restores the config when the rollback is complete"
            )
        case .maintenance where MaintenanceRecord(in: store) == nil:
            let argument = marker.node.map { store.argument(for: $0) } ?? node
            return finding(
                .marker,
                "is pinned to \(node) by a maintenance run that did not finish",
                "run skep activate \(QuotedCommand.quoted(argument)), then skep cleanup"
            )
        case .restore:
            return finding(
                .marker,
                "is pinned to \(node), where its volumes were at the time of the backup",
                "run skep cleanup once it is running"
            )
        case .volume: return aboutMove(of: service, pinnedTo: node, in: store, now: now)
        // The finding for the node or for the rollout already reports these temporary changes.
        case .drain, .rebalance, .maintenance, .pause, .canary: return nil
        }
    }

    private static func aboutMove(
        of service: Service,
        pinnedTo node: String,
        in store: Store,
        now: Moment
    ) -> ClusterFinding {
        if let transfer = service.spec.marker?.transfer {
            return aboutTransfer(transfer, of: service, in: store, now: now)
        }
        let volume = service.spec.task.container.mounts.first(where: \.isNamedVolume)
        let fix =
            "repeat the move, or run skep volume move \(QuotedCommand.quoted(volume?.source ?? "VOLUME")) --abort"
        if service.spec.mode.replicas == 0,
            Claim(of: service, in: store, now: now)?.state == .interrupted
        {
            return Self(
                .marker,
                .failure,
                service,
                row: "move interrupted",
                "is stopped by a volume move that was interrupted, and its data is on \(node)",
                fix
            )
        }
        return Self(
            .marker,
            .warning,
            service,
            row: "volume move",
            "is pinned to \(node) by a volume move that is in progress or was interrupted",
            fix
        )
    }

    private static func aboutTransfer(
        _ transfer: VolumeTransfer,
        of service: Service,
        in store: Store,
        now: Moment
    ) -> ClusterFinding {
        let command = "skep volume \(transfer.verb) \(QuotedCommand.quoted(transfer.volume))"
        let isInterrupted = Claim(of: service, in: store, now: now)?.state == .interrupted
        let fix =
            if transfer.stage != .overwriting {
                "to start it now, run skep operations cancel volume-move/\(service.name)"
            } else if transfer.staged != nil {
                "to finish the restore, run skep operations resume volume-move/\(service.name)"
            } else {
                "the volume is incomplete until \(command) FILE has succeeded"
            }
        let text: LocalizedText =
            isInterrupted ? "is held by \(command), which was interrupted" : "is held by \(command)"
        return Self(
            .marker,
            isInterrupted ? .failure : .warning,
            service,
            row: "volume \(transfer.verb)",
            text,
            fix
        )
    }

    /// Reports a service that another client has started away from its moved data.
    private static func aboutMoved(
        _ volume: String,
        _ left: LeftData,
        of service: Service,
        in store: Store
    ) -> ClusterFinding? {
        guard let record = VolumeRecord(of: volume, in: store), let current = left.nodes.first
        else { return nil }
        let id = current.id
        let node = current.displayName
        let home = record.homeName
        let message: LocalizedText =
            if record.isPartial(on: id) {
                "runs on \(node) with a partial copy of volume \(volume)"
            } else if record.stale.contains(where: { $0.id == id }) {
                "runs on \(node) with a stale copy of volume \(volume)"
            } else {
                "runs on \(node) without the data of volume \(volume)"
            }
        let keep = QuotedCommand.joining(
            [
                "docker config rm \(record.config.name)",
                LeftData.keeping(service, on: left.usedNodes, in: store),
            ],
            with: " && "
        )
        var fix = "to keep it on \(node), run \(keep.text)"
        if record.isRestoring {
            fix =
                "its restore has not finished; run skep volume restore \(QuotedCommand.quoted(volume)) FILE again"
        } else if let back = returning(service, to: record, in: store) {
            fix = "to return to the data on \(home), run \(back.text); " + fix
        }
        let row =
            record.stale.contains { $0.id == id } ? "stale volume" : "without its data"
        return Self(.volume, .failure, service, row: row, message, fix)
    }

    private static func aboutPartialCopy(of service: Service, in store: Store) -> ClusterFinding? {
        guard service.spec.marker?.kind != .volume else { return nil }
        for record in VolumeRecord.all(of: service.spec, in: store) {
            if let node = record.partial.first {
                return Self(
                    .volume,
                    .warning,
                    service,
                    row: "leftover copy",
                    "an unfinished move may have left a partial copy of volume \(record.volume) on \(node.displayName)",
                    "run skep cleanup to remove it"
                ).offering("skep cleanup")
            }
        }
        return nil
    }

    private static func returning(_ service: Service, to record: VolumeRecord, in store: Store)
        -> QuotedCommand?
    {
        guard let home = record.home else { return nil }
        let pins = service.spec.task.placement.constraints.filter(VolumeMovePlan.selectsOneNode)
        let pin = VolumeMovePlan.constraint(selecting: home, in: store)
        return .joining(
            ["docker service update"] + pins.map { "--constraint-rm \($0)" }
                + ["--constraint-add \(pin) \(service.name)"]
        )
    }

    /// Reports the deployments with `--ordered` or `--atomic` that have not finished.
    static func aboutDeployments(in store: Store, now: Moment) -> [ClusterFinding] {
        UnfinishedDeployment.all(in: store, now: now).map { deployment in
            let record = deployment.record
            let (progress, isActive) = (record.progress, record.isActive(at: now))
            return ClusterFinding(
                .deployment,
                isActive ? .note : .warning,
                id: record.stack,
                name: record.stack,
                message: isActive
                    ? "\(progress.author) is deploying wave \(progress.wave) of \(progress.waves)"
                    : "the deployment by \(progress.author) stopped in wave \(progress.wave) of \(progress.waves)",
                reason: isActive ? "" : advice(for: deployment)
            )
        }
    }

    private static func advice(for deployment: UnfinishedDeployment) -> String {
        guard deployment.released.isEmpty, deployment.workingAdditions.isEmpty else {
            return "deploy again to finish it"
        }
        let stack = QuotedCommand.quoted(deployment.record.stack)
        return "deploy again to resume it, or run skep rollout abort \(stack) to undo it"
    }
}

extension [ClusterFinding] {
    /// Names the operation that holds the service or node of each finding.
    mutating func addOperations(in store: Store, now: Moment) {
        for (index, finding) in enumerated() {
            if finding.kind == .maintenance {
                self[index].operation = Claim(ofMaintenanceIn: store, now: now)
            } else if let service = ServiceID(finding.id).flatMap({ store.service($0) }) {
                self[index].operation = Claim(of: service, in: store, now: now)
            } else if let node = NodeID(finding.id).flatMap({ store.node($0) }) {
                self[index].operation = Claim(of: node, in: store, now: now)
            }
            let isAboutOperation = [.drain, .rebalance, .marker, .maintenance].contains(
                finding.kind
            )
            if isAboutOperation, let operation = self[index].operation,
                operation.state == .interrupted
            {
                self[index].command = "skep operations resume \(operation.name)"
            }
        }
    }

    /// Adds a finding for a `skep maintenance` run.
    ///
    /// While the run is active, the findings that it causes are marked as planned.
    mutating func addMaintenance(in store: Store, now: Moment) {
        guard let record = MaintenanceRecord(in: store), let stop = record.plan.current else {
            return
        }
        let isActive = record.isActive(at: now)
        removeAll { $0.kind == .availability && $0.id == stop.id }
        for index in indices where isActive && stop.step != .waiting {
            let finding = self[index]
            let service = ServiceID(finding.id).flatMap { store.service($0) }
            let node = NodeID(stop.id).flatMap { store.node($0) }
            // A global service has no eligible node while the only matching node is drained.
            let isStopped =
                finding.kind == .replicas
                && service.map { service in
                    service.isGlobal && store.tally(of: service.id).desired == 0
                        && node.map(service.parsedConstraints.allMatch) == true
                } == true
            guard
                finding.id == stop.id || service?.spec.marker?.node?.description == stop.id
                    || isStopped
            else { continue }
            self[index].markAsPlanned()
        }
        append(
            ClusterFinding(
                .maintenance,
                isActive ? .note : .warning,
                id: stop.id,
                name: stop.name,
                message: isActive ? "maintenance is in progress" : "maintenance was interrupted",
                reason: record.plan.remainder
                    + (isActive ? "" : "; run skep maintenance --resume or --forget")
            )
        )
    }
}
