package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// An unfinished operation, and the services, stack and nodes that it holds.
///
/// A claim is derived from markers and records, so it also covers what earlier releases left.
package struct Claim: Hashable, Sendable {
    /// The raw values appear in operation names and in JSON output.
    package enum Kind: String, Hashable, Sendable {
        case volumeMove = "volume-move"
        case maintenance, drain, rebalance, deployment, canary, pause
        /// An update or a rollback that skep must complete.
        case rollout
        /// A service stays on the nodes with its data after an update, a restore or a maintenance.
        case pin
    }

    /// The raw values appear in JSON output.
    package enum State: String, Hashable, Sendable {
        /// A skep holds the operation's ``Lease``.
        case running
        case interrupted
        /// The operation waits for an operator.
        case paused
        /// Swarm carries out the operation, and any skep that waits for it completes it.
        case active
    }

    package let kind: Kind
    /// The name of the service, stack or node, or an empty string for a maintenance run.
    package let subject: String
    package let state: State
    /// Who started or resumed the operation.
    ///
    /// Earlier releases did not always record that.
    package let owner: OperationOwner?
    package let progress: String
    package var service: ServiceID?
    package var nodes: [NodeID] = []
    /// The backup or restore, if a volume is copied to or from a file.
    var transfer: VolumeTransfer?

    /// The argument for `skep operations`, such as `drain/node3`.
    package var name: String { transfer.map { "\($0.operation)/\(subject)" } ?? jsonName }

    /// The released name, which calls a backup or a restore a move.
    package var jsonName: String { subject.isEmpty ? kind.rawValue : "\(kind.rawValue)/\(subject)" }

    package func isNamed(_ argument: String) -> Bool { argument == name || argument == jsonName }

    /// Returns every unfinished operation.
    package static func all(in store: Store, now: Moment) -> [Claim] {
        var claims = [Claim(ofMaintenanceIn: store, now: now)].compactMap(\.self)
        claims += store.nodes.compactMap { Claim(of: $0, in: store, now: now) }
        claims += UnfinishedDeployment.all(in: store, now: now).map {
            Claim(of: $0.record, now: now)
        }
        claims += store.services.compactMap { Claim(of: $0, in: store, now: now) }
        claims += store.services.compactMap { Claim(ofLeftoverOn: $0, in: store, now: now) }
        // The services of a drain, a rebalance or a maintenance run repeat its claim.
        return claims.uniqued()
    }

    /// A sentence that names the operation and its owner.
    package var description: LocalizedText {
        guard let owner else { return "operation \(name) (\(state.rawValue))" }
        let time = owner.startedAt.toTheSecond.rfc3339
        return "operation \(name) (\(state.rawValue), started by \(owner.author) at \(time))"
    }

    /// The name and the owner, to follow a status that the operation explains.
    package var signature: LocalizedText {
        owner.map { "operation \(name) by \($0.author)" } ?? "operation \(name)"
    }

    /// Whether the operation holds one of the services, stacks or nodes with these names.
    package func concerns(_ names: [String], in store: Store) -> Bool {
        names.contains(subject)
            || nodes.compactMap { store.node($0)?.displayName }.contains(where: names.contains)
    }

    /// The ways to end an interrupted operation.
    package var fixes: [Fix] {
        [Fix("finish it", .resume(operation: name)), Fix("cancel it", .cancel(operation: name))]
    }

    /// How to get the operation out of the way, as the sentence of an error.
    package var remedy: LocalizedText {
        let cancel: LocalizedText = "cancel it with skep operations cancel \(name)"
        if state == .running {
            return "Wait for it with skep operations wait \(name), or \(cancel)."
        }
        if kind == .canary, state == .paused {
            return "Continue it with skep rollout promote \(subject), or \(cancel)."
        }
        return "Finish it with skep operations resume \(name), or \(cancel)."
    }
}

extension Claim {
    package init?(ofMaintenanceIn store: Store, now: Moment) {
        guard let record = MaintenanceRecord(in: store) else { return nil }
        let plan = record.plan
        self.init(
            kind: .maintenance,
            subject: "",
            state: State(record.lease, now: now),
            owner: OperationOwner(author: plan.author ?? "another skep", startedAt: plan.startedAt),
            progress: plan.remainder,
            nodes: [plan.current.flatMap { NodeID($0.id) }].compactMap(\.self)
        )
    }

    /// Returns the drain or rebalance that has paused a node, or the maintenance that it is part of.
    package init?(of node: Node, in store: Store, now: Moment) {
        guard let marker = node.marker else { return nil }
        if marker.kind == .drain, marker.run == nil,
            let maintenance = Claim(ofMaintenanceIn: store, now: now),
            maintenance.nodes.contains(node.id)
        {
            self = maintenance
            return
        }
        let left = store.tasks(on: node.id).count { $0.isLive && $0.isDesired }
        let isDrain = marker.kind == .drain
        self.init(
            kind: isDrain ? .drain : .rebalance,
            subject: Self.subject(store.argument(for: node.id), or: node.id),
            state: State(node.lease, now: now),
            owner: marker.run?.owner,
            progress: isDrain
                ? "\(Amount.count(left, "task")) left on the node" : "moving a task off the node",
            nodes: [node.id]
        )
    }

    package init(of record: DeploymentRecord, now: Moment) {
        let progress = record.progress
        self.init(
            kind: .deployment,
            subject: Self.subject(record.stack, or: record.config.id),
            state: State(record.lease, now: now),
            owner: OperationOwner(author: progress.author, startedAt: progress.startedAt),
            progress: progress.isUndoing == true
                ? "rolling back" : "wave \(progress.wave) of \(progress.waves)"
        )
    }

    /// Returns the operation whose marker a service has, unless the marker is a leftover.
    package init?(of service: Service, in store: Store, now: Moment) {
        guard let marker = service.spec.marker else { return nil }
        let node = marker.node.flatMap { store.node($0) }
        func claim(_ kind: Kind, _ state: State, _ progress: String) -> Claim {
            Claim(
                kind: kind,
                subject: service.name,
                state: state,
                owner: marker.startedBy ?? marker.canary?.startedBy,
                progress: progress,
                service: service.id,
                nodes: [marker.node, marker.destination, marker.source].compactMap(\.self)
                    .uniqued(),
                transfer: marker.transfer
            )
        }
        let slots = ServiceSlots(of: service, in: store)
        let updated = "\(slots.up) of \(Amount.count(slots.desired, "task")) updated"
        let found: Claim?
        switch marker.kind {
        case .drain, .rebalance: found = node.flatMap { Claim(of: $0, in: store, now: now) }
        case .volume:
            let state = State(VolumeRecord.lease(of: service, in: store), now: now)
            guard state == .running || !store.hasLeftoverMarker(service) else { return nil }
            let target = (marker.destination.flatMap { store.node($0) } ?? node)?.displayName ?? ""
            let progress =
                marker.stoppedReplicas == nil
                ? "starting on \(node?.displayName ?? "")"
                : "stopped for the \(marker.transfer?.title ?? "copy to \(target)")"
            found = claim(.volumeMove, state, progress)
        case _ where store.hasLeftoverMarker(service): found = nil
        case .maintenance, .restore:
            let maintenance = Claim(ofMaintenanceIn: store, now: now)
            let isCurrent = marker.kind == .maintenance && maintenance?.nodes.first == marker.node
            let progress = "waiting to run on \(node?.displayName ?? "its node")"
            found = isCurrent ? maintenance : claim(.pin, .active, progress)
        case .pause: found = claim(.pause, .paused, updated)
        case .supervise: found = claim(.rollout, .active, updated)
        case .rollback: found = claim(.rollout, .active, "rolling back: \(updated)")
        case .canary:
            guard let canary = Canary(of: service, in: store, now: now) else { return nil }
            let step = "step \(canary.step + 1) of \(canary.plan.count): \(updated)"
            found = claim(.canary, canary.isManual && canary.isHolding ? .paused : .active, step)
        }
        guard let found else { return nil }
        self = found
    }

    /// Returns the service's update that is in progress, or has ended a moment ago.
    package static func active(on service: Service, in store: Store, now: Moment) -> Claim? {
        let claim =
            Claim(of: service, in: store, now: now)
            ?? Claim(ofLeftoverOn: service, in: store, now: now)
        return claim?.state == .active ? claim : nil
    }

    /// The pin or the temporary update config of an update that has ended is only listed, and holds nothing.
    private init?(ofLeftoverOn service: Service, in store: Store, now: Moment) {
        let isPin = service.spec.marker?.constraints.isEmpty == false
        guard service.spec.needsSupervision,
            store.hasLeftoverMarker(service)
        else { return nil }
        // A skep that waits for the update removes the marker within one polling interval.
        let end = service.updateStatus?.completedAt ?? service.meta.updatedAt
        self.init(
            kind: isPin ? .pin : .rollout,
            subject: service.name,
            state: now - end < Lease.heartbeatInterval ? .active : .interrupted,
            owner: nil,
            progress: isPin ? "its update has ended" : "has yet to get its own update config back",
            service: service.id
        )
    }

    /// Returns the name if a shell reads it literally, because it appears in suggested commands.
    private static func subject(_ name: String, or id: some ObjectIdentity) -> String {
        name.wholeMatch(of: #/[A-Za-z0-9._-]+/#) == nil ? id.description : name
    }
}

extension Claim.Kind {
    /// Reads the kind from the name of an operation.
    package init?(ofOperation name: String) {
        let word = String(name.prefix { $0 != "/" })
        let isTransfer = ["volume-backup", "volume-restore"].contains(word)
        self.init(rawValue: isTransfer ? Self.volumeMove.rawValue : word)
    }
}

extension Claim.State {
    fileprivate init(_ lease: Lease, now: Moment) {
        self = lease.isActive(at: now) ? .running : .interrupted
    }
}
