package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a ``StagedDeployment``, stored in the labels of a config of the stack.
///
/// It locks the stack while the deployment runs. It remains after a failure or an interruption, so
/// that any skep can resume or undo the deployment.
package struct DeploymentRecord: Sendable {
    /// A service's state before the deployment.
    package struct Baseline: Codable, Sendable {
        package let name: String
        /// The last good spec, or `nil` if the deployment created the service.
        package internal(set) var spec: ServiceSpec?
        /// The images that the service had or was given.
        ///
        /// A service with any other image was deployed by another client, and is not undone.
        var images: [String]
    }

    package struct Progress: Codable, Sendable {
        fileprivate var version = DeploymentRecord.currentVersion
        package let author: String
        package let startedAt: WallTime
        /// The number of waves that have been started, and the number of all waves.
        package internal(set) var wave = 0
        package internal(set) var waves = 0
        package internal(set) var baselines: [Baseline] = []
        /// The jobs that were started.
        package internal(set) var jobs: [String] = []
        /// Set once the deployment is being undone, after which resuming it continues the undo.
        package internal(set) var isUndoing: Bool?

        init(author: String, startedAt: WallTime) {
            (self.author, self.startedAt) = (author, startedAt)
        }

        var text: String { (try? OrderedJSON.compact(self)) ?? "" }
    }

    private static let currentVersion = 1
    private static let labels = RecordLabels(
        name: "skep.deploying",
        explanation: "The labels of this config record a run of skep deploy."
    )
    private static let planLabel = "skep.deploying.plan"
    /// Swarm rejects a Raft entry above 1.5 MB (swarmkit: manager/state/store/memory.go).
    static let maximumBytes = 1_000_000

    package let stack: String
    package let progress: Progress
    let config: Config

    package init?(of stack: String, in store: Store) {
        guard let config = store.config(named: Self.name(of: stack)) else { return nil }
        self.init(config, in: store)
    }

    private init?(_ config: Config, in store: Store) {
        guard var progress = Self.labels.record(Progress.self, in: config.spec),
            let stack = config.stack,
            progress.version == Self.currentVersion, config.name == Self.name(of: stack)
        else { return nil }
        // Any client can edit the record, so it must not make an undo change services of others.
        progress.baselines.removeAll {
            store.service(named: $0.name).map { $0.stack != stack } ?? false
        }
        (self.stack, self.progress, self.config) = (stack, progress, config)
    }

    package static func all(in store: Store) -> [DeploymentRecord] {
        store.configs.compactMap { Self($0, in: store) }
    }
    package static func isRecord(_ config: Config) -> Bool { labels.text(of: config) != nil }

    var lease: Lease { Self.labels.lease(of: config) }
    var text: String { Self.labels.text(of: config) ?? "" }
    private var planText: String? { config.spec.labels[Self.planLabel] }
    package var removal: ClusterCommand { .removeConfig(config.id) }

    /// Whether a skep is running the deployment now.
    package func isActive(at now: Moment) -> Bool { lease.isActive(at: now) }

    /// The plan that resumes the deployment, or `nil` if it was too large or was not recorded.
    package func plan(in store: Store) -> DeploymentPlan? {
        guard let planText,
            let plan = try? JSONValue(bytes: Array(planText.utf8)).decoded(DeploymentPlan.self)
        else { return nil }
        return plan.remainder(of: stack, in: store)
    }

    static func write(
        _ text: String,
        plan: String?,
        owner: String,
        of stack: String,
        in store: Store
    )
        -> ClusterCommand
    {
        var others = [StackLabel.namespace: stack]
        if let plan, text.utf8.count + plan.utf8.count <= maximumBytes { others[planLabel] = plan }
        return labels.write(text, owner: owner, to: name(of: stack), with: others, in: store)
    }

    private static func name(of stack: String) -> String {
        RecordLabels.configName("skep-deploying", stack)
    }
}

extension DeploymentRecord.Baseline {
    init(before target: ServiceSpec, in store: Store, now: Moment) {
        let service = store.service(named: target.name)
        name = target.name
        spec = service.map { service in
            if let approved = service.approvedRelease(in: store, now: now) { return approved.spec }
            let history = ReleaseHistory(of: service, in: store, now: now)
            let stable = history.stable
            return stable.number == history.current.number
                ? service.userSpec : history.spec(restoring: stable)
        }
        let specs = [target, target.withoutMarker, spec, service?.spec]
        images = specs.compactMap { $0?.task.container.image }
    }

    /// Whether another client has deployed the service since.
    package func isSuperseded(in store: Store) -> Bool {
        store.service(named: name).map { !images.contains($0.spec.task.container.image) } ?? false
    }

    /// Why the service cannot be restored, or `nil` if it can.
    package func obstacle(in store: Store) -> RollbackObstacle? {
        guard let service = store.service(named: name), let spec, undo(in: store) != nil else {
            return nil
        }
        return RollbackObstacle(of: spec.adapted(to: service, in: store), for: service, in: store)
    }

    /// The command that restores the service, or `nil` if it needs none.
    package func undo(in store: Store) -> ClusterCommand? {
        guard let service = store.service(named: name), !isSuperseded(in: store) else { return nil }
        guard let spec = spec?.adapted(to: service, in: store) else {
            return .removeService(service.id)
        }
        var current = service.userSpec
        current.task.forceUpdate = spec.task.forceUpdate
        if service.spec.canary == nil, current.hasNoDifferences(from: spec) { return nil }
        if spec.isSameRelease(as: current) { return service.updating(to: spec) }
        let restored = spec.replacingPendingTasks(of: service, in: store)
        return service.hasPreviousSpec(restored, in: store)
            ? .rollbackService(service.id, version: service.meta.version)
            : service.updating(to: restored.markedAsRollback)
    }

    /// The command that continues a paused rollback of the restored service.
    ///
    /// Any update does that.
    func resumption(in store: Store) -> ClusterCommand? {
        guard let service = store.service(named: name), !isSuperseded(in: store),
            service.updateStatus?.state == .rollbackPaused
        else { return nil }
        return service.updating(to: service.spec)
    }
}

extension ServiceSpec {
    /// Compares two specs, ignoring the defaults that an engine fills in.
    func hasNoDifferences(from other: ServiceSpec) -> Bool {
        SpecDifference.between(self, other) { $0.description }.isEmpty
    }
}
