import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Checks the invariants of skep's operations.
///
/// This type keeps its own model of the spec that the user intended for each service, independent
/// of how the operations restore that spec.
struct OperationWatch {
    /// The sender and the reason of a request.
    enum Purpose {
        case client
        case clientEdit(SpecChange)
        case skepEdit(SpecChange)
        case rollback
        /// A staged deployment sends or restores this spec.
        case deployment(ServiceSpec)
        /// A step of a volume move, which may change only the placement.
        case volumeMove(VolumeMovePlan?)
        /// A step of an operation, which must not change what the user asked for.
        case operation
    }

    struct Model {
        var spec: ServiceSpec
        /// The user's spec at the time that Swarm saved its previous spec.
        var previous: ServiceSpec?
        var lastClientWrite: Moment?
        var lastDeployment: Moment?
        var lastWriteWasSkeps = false
        /// Whether a client ran `docker service rollback`, which can bring back skep's temporary
        /// changes to the spec.
        var wasRolledBackByClient = false
        /// Whether a release has changed settings too, as `docker stack deploy` does.
        ///
        /// A rollback by skep then also reverts the settings that the deploy changed.
        var wasRedeployed = false
        /// The image that ran in every slot before skep deployed the current one.
        var lastGoodImage: String?
        var rollback: (from: String, atLeast: String?)?
        /// The number of tasks that the current operation stopped on nodes other than the node
        /// being emptied.
        var stoppedElsewhere = 0
        /// The steps of the canary that the user has started.
        var canary: CanaryPlan?
        /// The image that an unfinished canary replaces, which a backup must have.
        var approvedImage: String?
        /// The node on which a maintenance must start the service again.
        var stopsOn: NodeID?
        /// The source of the latest volume move, and the user's constraints before it.
        var beforeMove: (source: NodeID, constraints: [String])?
    }

    /// The time after which the effects of a fault or of another client's update are considered
    /// over.
    static let calmAfter = Duration.seconds(75)

    var models: [ServiceID: Model] = [:]
    var lastDisturbance: Moment?
    /// Nodes whose availability another client has set, with the time.
    private(set) var touchedNodes: [NodeID: Moment] = [:]
    var volumes: [ServiceID: VolumeCopies] = [:]
    /// The cluster and the user's specs at the time of the latest backup.
    private(set) var backup: (store: Store, models: [ServiceID: Model])?
    private var sent: [(command: ClusterCommand, purpose: Purpose)] = []
    private var failedImages: Set<String> = []
    private var hasOpenFault = false

    mutating func note(_ command: ClusterCommand, _ purpose: Purpose, in store: Store, now: Moment)
    {
        switch (command, purpose) {
        case (.updateService, _), (.rollbackService, _): sent.append((command, purpose))
        case (.updateNode(let id, _, let spec), .client):
            guard spec.availability != store.node(id)?.spec.availability else { break }
            touchedNodes[id] = now
            lastDisturbance = now
        case (.fault, .client): hasOpenFault = true
        case (.fault, _), (.removeContainer, _): lastDisturbance = now
        default: break
        }
    }

    mutating func note(_ action: OperatorAction) {
        switch action {
        // These move a service even if an earlier maintenance was to keep it in place.
        case .drain, .rebalance: for id in models.keys { models[id]?.stopsOn = nil }
        // A restarted skep process has to detect changed registry credentials again.
        case .recover: for id in models.keys { models[id]?.stoppedElsewhere = 0 }
        default: break
        }
    }

    func isUndisturbed(at now: Moment) -> Bool {
        !hasOpenFault && lastDisturbance.map { now - $0 > Self.calmAfter } ?? true
    }

    func isCalm(_ model: Model, at now: Moment) -> Bool {
        !hasOpenFault
            && [lastDisturbance, model.lastClientWrite].allSatisfy { moment in
                moment.map { now - $0 > Self.calmAfter } ?? true
            }
    }

    mutating func check(_ changes: StepChanges, _ findings: inout Findings) {
        if changes.leaderChanged, !models.isEmpty { lastDisturbance = changes.now }
        // Every operation starts by labeling its node, so a node change resets the count.
        if !changes.differences.nodes.isEmpty {
            for id in models.keys { models[id]?.stoppedElsewhere = 0 }
        }
        for change in changes.differences.services {
            guard let after = change.after else { continue }
            guard let before = change.before, var model = models[after.id] else {
                models[after.id] = Model(spec: after.spec.withoutMarker)
                // For the other operations, restoring a service is a write by another client.
                if backup != nil { models[after.id]?.lastClientWrite = changes.now }
                continue
            }
            guard before.spec != after.spec || before.specVersion != after.specVersion else {
                continue
            }
            follow(before, after, &model, changes, &findings)
            if !after.spec.isPausedByOperator { model.canary = nil }
            if !after.hasMarkerLabel { model.approvedImage = nil }
            if model.wasRolledBackByClient { (volumes[after.id], model.stopsOn) = (nil, nil) }
            models[after.id] = model
        }
        for task in changes.differences.tasks.compactMap(\.after)
        where task.state == .failed || task.state == .rejected {
            failedImages.insert(task.image)
        }
        checkTasks(changes, &findings)
        checkVolumes(changes, &findings)
    }

    /// Applies a committed write to the model.
    private mutating func follow(
        _ before: Service,
        _ after: Service,
        _ model: inout Model,
        _ changes: StepChanges,
        _ findings: inout Findings
    ) {
        let old = model.spec
        let (oldImage, newImage) = (before.image, after.image)
        guard after.previousSpec != nil else {
            findings.expect(
                !model.lastWriteWasSkeps || newImage != oldImage || Self.isGood(newImage),
                .rollbackGoesBack,
                "Swarm rolled \(after.name) back to the failing \(newImage)"
            )
            (model.spec, model.previous, model.lastGoodImage) = (model.previous ?? old, nil, nil)
            (model.wasRolledBackByClient, model.lastClientWrite) = (true, changes.now)
            return
        }
        let isSwap = after.updateStatus?.state.isRollback == true
        let purpose = purpose(of: before, after, isSwap: isSwap)
        // A rollback that adds a pin is an update, with the effect of a swap.
        let isPrevious = after.spec.pin != nil && after.spec.withoutMarker == model.previous
        if isSwap { model.spec = model.previous ?? old }
        (model.previous, model.lastWriteWasSkeps) = (old, true)
        switch purpose {
        case .client:
            (model.wasRolledBackByClient, model.lastGoodImage) = (true, nil)
            (model.lastClientWrite, model.lastWriteWasSkeps) = (changes.now, false)
        case .clientEdit(let change):
            model.spec = change.applied(to: old)
            if case .redeploy = change {
                (model.wasRedeployed, model.lastGoodImage) = (true, nil)
                (volumes[after.id], model.stopsOn) = (nil, nil)
            }
            (model.lastClientWrite, model.lastWriteWasSkeps) = (changes.now, false)
        case .skepEdit(let change):
            model.spec = change.applied(to: old)
            model.lastClientWrite = changes.now
            if case .growingRelease = change { model.wasRedeployed = true }
            // Swarm's own rollback can only return to a release that the user had deployed.
            model.lastWriteWasSkeps =
                oldImage == newImage && before.updateStatus?.state == .updating
            if oldImage != newImage, isProven(before, in: changes.before, now: changes.now) {
                model.lastGoodImage = oldImage
            }
        case .deployment(let spec):
            (model.spec, model.wasRedeployed, model.lastGoodImage) = (spec, true, nil)
            (model.lastClientWrite, model.lastDeployment, model.lastWriteWasSkeps) = (
                changes.now, changes.now, false
            )
        case .volumeMove(let plan):
            followMove(plan, of: after, &model)
            (model.lastClientWrite, model.lastWriteWasSkeps) = (changes.now, false)
        case .rollback:
            (model.lastGoodImage, model.lastClientWrite) = (nil, changes.now)
            guard !isSwap else { break }
            model.spec.task.container.image = newImage
            if isPrevious || model.wasRedeployed || model.wasRolledBackByClient {
                model.spec = after.spec.withoutMarker
            }
        case .operation:
            // The simulated user accepts that a drain takes a service from its data.
            if after.spec.marker?.kind == .drain { volumes[after.id] = nil }
            if isUndisturbed(at: changes.now) {
                checkBatch(after, model, in: changes.before, &findings)
            }
            findings.expect(
                before.spec.mode == after.spec.mode
                    || before.spec.canary != nil && after.spec.mode == model.spec.mode,
                .operationsKeepReplicas,
                "an operation scaled \(after.name), which changes its slot numbers"
            )
            // Without a good release to protect, skep leaves Swarm's behavior alone.
            model.lastWriteWasSkeps = model.lastGoodImage != nil
        }
        // A scale to the count that a canary holds looks like no scale, so its deferred count applies.
        if after.spec.canary != nil, model.spec.mode != old.mode, before.spec.canary != nil {
            model.spec.mode = after.userSpec.mode
        }
        if !after.hasMarkerLabel { expectUserSpec(after, model, &findings) }
        endFailedMove(of: after, model, in: changes.after)
    }

    private mutating func purpose(of before: Service, _ after: Service, isSwap: Bool) -> Purpose {
        let match = sent.first { request in
            switch request.command {
            case .updateService(after.id, let version, let spec):
                !isSwap && version == after.specVersion && spec == after.spec
            case .rollbackService(after.id, before.meta.version): isSwap
            default: false
            }
        }
        if sent.count > 64 { sent.removeFirst(32) }
        return match?.purpose ?? .client
    }

    private func isProven(_ service: Service, in store: Store, now: Moment) -> Bool {
        let tasks = store.tasks(of: service.id).filter(\.isDesired)
        return !tasks.isEmpty && !failedImages.contains(service.image)
            && tasks.allSatisfy { task in
                task.image == service.image && task.state == .running
                    && task.milestones.running.map { now - $0 > .seconds(10) } == true
            }
    }

    private func expectUserSpec(_ service: Service, _ model: Model, _ findings: inout Findings) {
        let spec = service.spec.pinned(by: nil)
        let fields = SpecDifference.between(model.spec, spec) { $0.short }
        findings.expect(
            model.spec == spec,
            .userSpecIsKept,
            "\(service.name) differs from the user's spec: \(fields.map(\.field))"
        )
    }

    static func isGood(_ image: String) -> Bool { SimulatedImages.isSteady(image) }

    // MARK: - Reports

    mutating func check(
        _ report: SimulatedOperator.Report,
        _ snapshot: ClusterSnapshot,
        isBusy: Bool,
        _ findings: inout Findings
    ) {
        let store = snapshot.store
        switch report {
        case .rollbackPlanned(let service, let image):
            let lastGood = models[service.id]?.lastGoodImage
            models[service.id]?.rollback = (service.image, lastGood)
            let failures = store.tasks(of: service.id).count {
                $0.image == image && ($0.state == .failed || $0.state == .complete)
            }
            findings.expect(
                Self.isGood(image) || image == service.image || failures < 2,
                .rollbackGoesBack,
                "skep chose the failed release \(image) for \(service.name)"
            )
        case .rollbackSucceeded(let id):
            guard let service = store.service(id), let claim = models[id]?.rollback else { break }
            let tasks = store.tasks(of: id).filter(\.isDesired)
            let isEverywhere =
                tasks.allSatisfy { $0.image == service.image }
                && tasks.count { $0.state == .running } >= service.spec.mode.replicas ?? 0
            let isPrevious = claim.atLeast.map {
                (Self.tag($0)..<Self.tag(claim.from)).contains(Self.tag(service.image))
            }
            findings.expect(
                isEverywhere && Self.isGood(service.image) && isPrevious != false,
                .rollbackGoesBack,
                "the rollback of \(service.name) from \(claim.from) left \(tasks.map(\.image))"
            )
        case .movesEnded(let node):
            guard !isBusy else { break }
            let marked = store.services.filter {
                movedNode(of: $0) == node && models[$0.id]?.wasRolledBackByClient != true
            }
            findings.expect(
                marked.isEmpty && store.node(node)?.hasMarkerLabel != true,
                .noMarkerIsLeft,
                "an operation ended and left markers on its node or on \(marked.map(\.name))"
            )
        case .stopsInPlace(let names, let node):
            for service in names.compactMap({ store.service(named: $0) }) {
                let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
                if tasks.map(\.nodeID) == [node] { models[service.id]?.stopsOn = node }
            }
        case .canaryStarted(let id, let plan):
            models[id]?.canary = plan
            models[id]?.approvedImage = store.service(id)?.image
        case .waveStarted(let services):
            checkWave(after: services, in: store, now: snapshot.now, &findings)
        case .deploymentUndone(let baselines): checkUndo(of: baselines, in: store, &findings)
        case .copyStarted(let id, let source):
            volumes[id]?.startCopy(from: source, of: id, in: store)
        case .copyEnded(let id, let target): volumes[id]?.endCopy(to: target)
        case .backedUp: backup = (store, models)
        case .restoreSends(let command): checkRestore(command, in: store, &findings)
        case .restoreEnded(let restore): checkEnd(of: restore, in: store, &findings)
        case .commandStarted(let id):
            let managers = snapshot.managers
            let lost = store.node(id)?.manager?.reachability == .reachable ? 1 : 0
            findings.expect(
                managers.reachable - lost >= managers.quorum,
                .maintenanceKeepsQuorum,
                "maintenance reboots a node with \(managers.reachable) reachable managers"
            )
        }
    }

    /// The node that a drain or a rebalance is moving a service away from.
    ///
    /// It is the one that the spec excludes and the user's spec does not. A pin excludes nodes too,
    /// but also limits the replicas on each node.
    func movedNode(of service: Service) -> NodeID? {
        let placement = service.spec.task.placement
        guard let own = models[service.id]?.spec.task.placement,
            own.maxReplicas == placement.maxReplicas
        else { return nil }
        let added = placement.constraints.difference(from: own.constraints).insertions
        for case .insert(_, let constraint, _) in added where constraint.hasPrefix("node.id != ") {
            return NodeID(String(constraint.trimmingPrefix("node.id != ")))
        }
        return nil
    }

    private static func tag(_ image: String) -> Int {
        image.split(separator: "v").last.flatMap { Int($0) } ?? 0
    }

    /// The names of the services and nodes that still have a `skep.` label from an operation.
    static func markers(in store: Store) -> [String] {
        store.services.filter(\.hasMarkerLabel).map(\.name)
            + store.nodes.filter(\.hasMarkerLabel).map(\.displayName)
            // A record that later releases have made obsolete blocks nothing, and the next deployment removes it.
            + UnfinishedDeployment.all(in: store, now: store.now).map(\.record.stack)
    }
}

extension Service {
    var image: String { spec.task.container.image }
    var hasMarkerLabel: Bool {
        spec.labels.keys.contains { $0.hasPrefix("skep.") && $0 != "skep.pin" }
    }
}

extension Node {
    fileprivate var hasMarkerLabel: Bool {
        spec.labels.keys.contains { $0.hasPrefix("skep.") && !$0.hasPrefix("skep.nodes.") }
    }
}
