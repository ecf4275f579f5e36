import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

// Findings about skep's own operations: temporary changes to service specs, and `skep maintenance`.
extension Finding {
    /// Returns the findings about a service's data and temporary changes, the most severe first.
    static func aboutOperations(on service: Service, in store: Store, now: Moment)
        -> [Finding]
    {
        let marker = aboutMarker(of: service, in: store, now: now)
        if service.spec.task.container.mounts.isEmpty { return [marker].compactMap(\.self) }
        let data =
            aboutData(of: service, in: store, now: now) ?? aboutPartialCopy(of: service, in: store)
        let socket = aboutDockerSocket(of: service, in: store)
        let all = [data, socket, marker].compactMap(\.self)
        return all.filter { $0.severity == .failure } + all.filter { $0.severity != .failure }
    }

    init(
        _ kind: Kind,
        _ severity: Severity,
        _ service: Service,
        row: String,
        _ text: LocalizedText,
        _ fixes: [Fix]
    ) {
        self.init(kind, severity, .of(service), text, fixes: fixes)
        rowStatus = row
    }

    private static func aboutMarker(of service: Service, in store: Store, now: Moment) -> Finding? {
        // Swarm carries out an update, whose temporary settings are as intended until it ends.
        var isRunning: Bool {
            service.spec.needsSupervision && !UpdatePause.isPaused(service)
                && Claim.active(on: service, in: store, now: now) != nil
        }
        func finding(_ kind: Kind, _ text: LocalizedText, _ fixes: [Fix]) -> Finding {
            let row = service.spec.marker?.kind.isPin == true ? "pinned" : "temporary spec"
            return Self(kind, isRunning ? .note : .warning, service, row: row, text, fixes)
        }
        guard let marker = service.spec.marker else {
            guard let label = service.spec.invalidMarkerLabel else { return nil }
            // Removing a label would give one more task the release of a paused update.
            let isPaused = service.spec.isPausedByOperator
            let fix = Fix(
                isPaused
                    ? "roll back or resume the update, then remove the label" : "remove the label",
                .change(service, .label(KeyEdit(name: label, value: nil)))
            ).needingInput(isPaused)
            return finding(.marker, "has an invalid \(label) label, which skep ignores", [fix])
        }
        let node = marker.node.flatMap { store.node($0) }?.displayName ?? "NODE"
        if marker.kind == .rebalance {
            // The finding for the node reports a running rebalance.
            if Claim(of: service, in: store, now: now)?.state == .running { return nil }
            return finding(
                .rebalance,
                "rebalance is in progress or was interrupted",
                interruptedRebalanceFixes
            )
        }
        if store.hasLeftoverMarker(service) {
            return finding(
                .marker,
                "has a leftover temporary change made by skep (\(marker.kind.rawValue))",
                [Fix("restore its constraints and update config", .cleanUp)]
            )
        }
        var wait: Fix.Step { .shell("skep wait \(service.name)") }
        switch marker.kind {
        case .supervise:
            return finding(
                .marker,
                "is updating with Swarm's automatic rollback disabled",
                [
                    Fix(
                        "keep a console or a wait running, so that skep can roll back on failure",
                        wait
                    )
                ]
            )
        case .rollback:
            return finding(
                .marker,
                "is rolling back with a temporary update config",
                [Fix("restore the config when the rollback is complete", wait)]
            )
        case .maintenance where MaintenanceRecord(in: store) == nil:
            let argument = marker.node.map { store.argument(for: $0) } ?? node
            return finding(
                .marker,
                "is pinned to \(node) by a maintenance run that did not finish",
                [Fix("before skep cleanup, activate the node", .activate(node: argument))]
            )
        case .restore:
            return finding(
                .marker,
                "is pinned to \(node), where its volumes were at the time of the backup",
                [Fix("remove the pin once the service is running", .cleanUp)]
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
    ) -> Finding {
        let claim = Claim(of: service, in: store, now: now)
        if let transfer = service.spec.marker?.transfer {
            return aboutTransfer(transfer, of: service, claim)
        }
        let isInterrupted = claim?.state == .interrupted
        // A running move needs no help.
        let fixes = isInterrupted ? claim?.fixes ?? [] : []
        if service.spec.mode.replicas == 0, isInterrupted {
            return Self(
                .marker,
                .failure,
                service,
                row: "move interrupted",
                "is stopped by a volume move that was interrupted, and its data is on \(node)",
                fixes
            )
        }
        return Self(
            .marker,
            claim?.state == .running ? .note : .warning,
            service,
            row: "volume move",
            "is pinned to \(node) by a volume move that is in progress or was interrupted",
            fixes
        )
    }

    private static func aboutTransfer(
        _ transfer: VolumeTransfer,
        of service: Service,
        _ claim: Claim?
    )
        -> Finding
    {
        let command = "skep volume \(transfer.verb) \(QuotedCommand.quoted(transfer.volume))"
        let isInterrupted = claim?.state == .interrupted
        let operation = claim?.name ?? "\(transfer.operation)/\(service.name)"
        let fix =
            if transfer.stage != .overwriting {
                Fix("start it now", .cancel(operation: operation))
            } else if transfer.staged != nil {
                Fix("finish the restore", .resume(operation: operation))
            } else {
                Fix.repeatingRestore(of: transfer.volume)
            }
        let text: LocalizedText =
            isInterrupted ? "is held by \(command), which was interrupted" : "is held by \(command)"
        return Self(
            .marker,
            isInterrupted ? .failure : claim?.state == .running ? .note : .warning,
            service,
            row: "volume \(transfer.verb)",
            text,
            [fix]
        )
    }

    /// Reports the deployments with `--ordered` or `--atomic` that have not finished.
    static func aboutDeployments(in store: Store, now: Moment) -> [Finding] {
        UnfinishedDeployment.all(in: store, now: now).map { deployment in
            let record = deployment.record
            let (progress, isActive) = (record.progress, record.isActive(at: now))
            return Finding(
                .deployment,
                isActive ? .note : .warning,
                Subject(.stack(record.stack), record.stack),
                isActive
                    ? "\(progress.author) is deploying wave \(progress.wave) of \(progress.waves)"
                    : "the deployment by \(progress.author) stopped in wave \(progress.wave) of \(progress.waves)",
                fixes: isActive ? [] : fixes(for: deployment, now: now)
            )
        }
    }

    private static func fixes(for deployment: UnfinishedDeployment, now: Moment) -> [Fix] {
        guard deployment.released.isEmpty, deployment.workingAdditions.isEmpty else {
            return [Fix("deploy again to finish it")]
        }
        // Gates are not stored in the swarm, and neither are specs that are too large.
        let name = Claim(of: deployment.record, now: now).name
        return [
            deployment.plan?.hasGates == false
                ? Fix("resume it", .resume(operation: name)) : Fix("deploy again to resume it"),
            Fix("undo it", .rollout(.abort, of: deployment.record.stack)),
        ]
    }
}

extension [Finding] {
    /// Names the operation that holds the service or node of each finding.
    mutating func addOperations(in store: Store, now: Moment) {
        for (index, finding) in enumerated() {
            if finding.kind == .maintenance {
                self[index].operation = Claim(ofMaintenanceIn: store, now: now)
            } else if let service = ServiceID(finding.id).flatMap({ store.service($0) }) {
                let claim = Claim(of: service, in: store, now: now)
                self[index].operation = claim
                // A backup, a restore or a move stops and starts the service on purpose.
                guard claim?.kind == .volumeMove, claim?.state == .running,
                    finding.kind == .replicas,
                    SlotStatus.all(of: service, in: store, now: now).allSatisfy(\.failures.isEmpty)
                else { continue }
                self[index].markAsPlanned()
            } else if let node = NodeID(finding.id).flatMap({ store.node($0) }) {
                self[index].operation = Claim(of: node, in: store, now: now)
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
            let isOnlyManagerAway =
                finding.kind == .managers
                && store.nodes { $0.manager?.reachability == .unreachable }.map(\.id) == [node?.id]
            guard
                finding.id == stop.id && finding.kind != .disk || isStopped || isOnlyManagerAway
                    || service?.spec.marker?.node?.description == stop.id
            else { continue }
            self[index].markAsPlanned()
        }
        let fixes = [
            Fix("resume it", .resumeMaintenance),
            Fix("forget it", .forgetMaintenance),
        ]
        append(
            Finding(
                .maintenance,
                isActive ? .note : .warning,
                Finding.Subject(NodeID(stop.id).map { .node($0) }, stop.name),
                isActive ? "maintenance is in progress" : "maintenance was interrupted",
                cause: LocalizedText(named: record.plan.remainder),
                fixes: isActive ? [] : fixes
            )
        )
    }
}
