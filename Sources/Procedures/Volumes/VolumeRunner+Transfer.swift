import ClusterSession
import Localization
import NodeAccess
import Operations
import SwarmModel
import SwarmStore

// What the backup and the restore of a volume share.
extension VolumeRunner {
    var acceptsDataLoss: Bool { accepted.contains { $0.kind == .data } }

    /// Connects to the named node, or to the one that has the volume's data.
    func open(on name: String?, _ inventories: NodeInventories) async throws -> NodeVolume {
        guard volume.wholeMatch(of: #/[a-zA-Z0-9][a-zA-Z0-9_.-]+/#) != nil else {
            throw RunError(
                "\(volume) is not the name of a volume. It needs two or more characters. Only letters, digits, and the characters _ . - are allowed."
            )
        }
        let found =
            if let name {
                [try await nodes.node(called: name)]
            } else {
                await DataLocation.nodes(
                    of: volume,
                    inventories: inventories,
                    in: nodes.session.snapshot().store
                )
            }
        guard found.count == 1, let node = found.first else {
            throw RunError(
                found.isEmpty
                    ? "skep knows no node that has volume \(volume). A stack's volume has the name STACK_VOLUME. Name the node with --node."
                    : "\(Amount.list(found.map(\.displayName))) each have their own volume \(volume). Name one with --node."
            )
        }
        return try await NodeVolume(volume, on: node, owner: owner.id, engines: engines)
    }

    /// Returns the admitted plan of each service that has to stop.
    func plans(_ stage: VolumeTransfer.Stage, staged: String? = nil, on node: Node) async throws
        -> [VolumeMovePlan]
    {
        let snapshot = await nodes.session.snapshot()
        let plans = try VolumeMovePlan.all(
            for: VolumeTransfer(of: volume, stage, staged: staged),
            on: node,
            accepting: accepted,
            in: snapshot.store
        )
        try ChangePlan(
            using: plans.map { .volumes($0) },
            by: Requester(.volumeMove, accepting: accepted),
            in: snapshot
        ).checked()
        return plans
    }

    /// Prints the side effects of stopping the services, and the copies that the command ignores.
    func describe(_ plans: [VolumeMovePlan], on node: Node, _ inventories: NodeInventories)
        async throws
    {
        try await checkAnonymousData(of: plans, inventories)
        let snapshot = await nodes.session.snapshot()
        let store = snapshot.store
        for service in plans.map(\.service) {
            progress.note("\(service.name) is stopped during the copy")
            if let pin = service.missingPin(in: store, now: snapshot.now) {
                progress.warn(pin.note(for: service.name, isNew: true).english)
            }
            guard service.previousSpec?.withoutMarker.isSameRelease(as: service.userSpec) == false
            else { continue }
            progress.warn(
                "Afterward, docker service rollback no longer returns \(service.name) to its previous release. Use skep rollback \(service.name)."
            )
        }
        let others = inventories.nodes(having: volume).filter { other in
            other != node.id && other != plans.first?.source.id
                && DataLocation.copy(of: volume, on: other, in: store, now: store.now) != .outdated
        }
        guard !others.isEmpty else { return }
        progress.warn(
            "Volume \(volume) also exists on \(store.names(of: others)), with its own data. To use another copy, add --node."
        )
    }

    /// Refuses to stop a task whose engine shows a database in an anonymous volume, and warns if only the spec does.
    func checkAnonymousData(of plans: [VolumeMovePlan], _ inventories: NodeInventories) async throws
    {
        let store = await nodes.session.snapshot().store
        for plan in plans {
            let service = plan.service
            let location = DataLocation(
                of: service,
                inventories: inventories,
                in: store,
                now: store.now
            )
            guard let warning = location.discardWarning?.english else { continue }
            let isCertain =
                inventories[plan.source.id]?.anonymousMounts[service.id]?.isEmpty == false
            if isCertain,
                !accepted.accepts(.data, service: service.name, node: plan.source.displayName)
            {
                throw RunError("\(warning) To stop it anyway, add --accept data:\(service.name).")
            }
            progress.warn(warning)
        }
    }

    /// Stops the services, copies, and starts them again.
    ///
    /// Returns whether the copy has succeeded and all services run on it.
    func transfer(
        _ plans: [VolumeMovePlan],
        copy: @escaping @Sendable (TransferProgress) async throws -> Void,
        didCopy: @escaping @Sendable () async throws -> Void
    ) async throws -> Bool {
        guard let first = plans.first else {
            try await copy(TransferProgress(progress))
            try await didCopy()
            progress.note("no service was stopped")
            return true
        }
        let start = ContinuousClock.now
        if first.service.spec.marker?.transfer != nil {
            await engines.removeReaders(of: first.volumes, on: first.source.id)
        }
        let moves = plans.map { VolumeMove($0, owner: owner) }
        let group = try await run(
            moves,
            of: first.service,
            target: first.target.id,
            copy: copy,
            didCopy: didCopy
        )
        let isDone = group.failure == nil && group.moves.allSatisfy { $0.home == first.target.id }
        // A restore on another node counts only when its services run there.
        if isDone, !first.isInPlace { try await didCopy() }
        for (service, move) in zip(plans.map(\.service), group.moves) {
            if move.home == nil {
                progress.warn(
                    "\(service.name) is not running. Run skep operations and skep status to check it."
                )
            } else if service.userSpec.mode.replicas == 0 {
                progress.note("\(service.name) stays at 0 replicas")
            } else {
                progress.note(
                    "\(service.name) is running on \(await name(of: move.home)) after \(Self.text(.now - start)) of downtime"
                )
            }
        }
        return isDone
    }

    /// Whether a restore has begun to overwrite the volume, and has not finished.
    var isIncomplete: Bool {
        get async {
            let store = await nodes.session.snapshot().store
            return VolumeRecord(of: volume, in: store)?.isRestoring == true
                || overwrittenUser(in: store) != nil
        }
    }

    /// Returns a service that such a restore keeps stopped.
    func overwrittenUser(in store: Store) -> Service? {
        store.services.first { service in
            let transfer = service.spec.marker?.transfer
            return transfer?.volume == volume && transfer?.stage == .overwriting
        }
    }

    func warnOfPartialRestore() async {
        var remedy = "Run skep volume restore \(QuotedCommand.quoted(volume)) FILE again."
        if let service = await overwrittenUser(in: nodes.session.snapshot().store),
            service.spec.marker?.transfer?.staged != nil
        {
            remedy = "Run skep operations resume volume-restore/\(service.name)."
        }
        progress.warn("Volume \(volume) is incomplete, so skep starts no service on it. \(remedy)")
    }

    func removeStagedCopies(of target: NodeVolume) async {
        // An unstructured task also runs after an interruption.
        let copies = try? await Task { try await target.stagedCopies() }.value
        for copy in copies ?? [] { await removeStaged(copy) }
    }

    func removeStaged(_ copy: NodeVolume) async {
        do { try await copy.remove() } catch {
            progress.warn(
                "skep: cannot remove the temporary volume \(copy.name) on \(copy.node.displayName): \(error). Remove it with docker volume rm."
            )
        }
    }
}

extension ArchiveSummary {
    var text: String { "\(Self.count(entries)), \(Amount.bytes(size)), sha256 \(checksum)" }

    static func count(_ entries: Int) -> String {
        entries == 1 ? "1 file or directory" : "\(entries) files and directories"
    }
}
