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
        package let spec: ServiceSpec?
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

        init(author: String, startedAt: WallTime) {
            (self.author, self.startedAt) = (author, startedAt)
        }

        var text: String { (try? OrderedJSON.compact(self)) ?? "" }
    }

    private static let currentVersion = 1
    private static let progressLabel = "skep.deploying"
    private static let ownerLabel = "skep.deploying.owner"
    private static let heartbeatLabel = "skep.deploying.heartbeat"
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
        guard let text = config.spec.labels[Self.progressLabel], let stack = config.stack,
            var progress = try? JSONValue(bytes: Array(text.utf8)).decoded(Progress.self),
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
    package static func isRecord(_ config: Config) -> Bool {
        config.spec.labels[progressLabel] != nil
    }

    /// Identifies the process that runs the deployment, and is empty after that process stopped.
    var owner: String { config.spec.labels[Self.ownerLabel] ?? "" }
    var text: String { config.spec.labels[Self.progressLabel] ?? "" }
    package var removal: ClusterCommand { .removeConfig(config.id) }

    /// Whether a skep is running the deployment now.
    package func isActive(at now: Moment) -> Bool {
        !owner.isEmpty && now - config.meta.updatedAt < MaintenanceRecord.heartbeatTimeout
    }

    /// The error for a second deployment.
    package var conflict: String {
        """
        stack \(stack) is being deployed by \(progress.author) since \(progress.startedAt.toTheSecond.rfc3339) \
        (wave \(progress.wave) of \(progress.waves)). Wait for it to finish, or add --force to take over.
        """
    }

    static func write(_ text: String, owner: String, of stack: String, in store: Store)
        -> ClusterCommand
    {
        var labels = [progressLabel: text, ownerLabel: owner, StackLabel.namespace: stack]
        guard let config = store.config(named: name(of: stack)) else {
            let data = Array("The labels of this config record a run of skep deploy.\n".utf8)
            return .createConfig(ConfigSpec(name: name(of: stack), labels: labels, data: data))
        }
        labels[heartbeatLabel] = "\(config.meta.version)"
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }

    /// A config's name has at most 64 characters, so a long stack name ends in a checksum.
    private static func name(of stack: String) -> String {
        let checksum = stack.utf8.reduce(UInt32(0)) { $0 &* 31 &+ UInt32($1) }
        return "skep-deploying." + (stack.count < 49 ? stack : "\(stack.prefix(38)).\(checksum)")
    }
}

extension DeploymentRecord.Baseline {
    init(before target: ServiceSpec, in store: Store, now: Moment) {
        let service = store.service(named: target.name)
        name = target.name
        spec = service.map { service in
            let history = ReleaseHistory(of: service, in: store, now: now)
            guard history.current.outcome == .failed || history.isUnfinished,
                let good = history.previousGood
            else { return service.userSpec }
            return history.spec(restoring: good)
        }
        images = [target, spec, service?.spec].compactMap { $0?.task.container.image }
    }

    /// Whether another client has deployed the service since.
    package func isSuperseded(in store: Store) -> Bool {
        store.service(named: name).map { !images.contains($0.spec.task.container.image) } ?? false
    }

    /// The command that restores the service, or `nil` if it needs none.
    package func undo(in store: Store) -> ClusterCommand? {
        guard let service = store.service(named: name), !isSuperseded(in: store) else { return nil }
        guard let spec else { return .removeService(service.id) }
        if service.spec.canary == nil, service.userSpec.hasNoDifferences(from: spec) { return nil }
        if spec.isSameRelease(as: service.userSpec) { return service.updating(to: spec) }
        return service.previousSpec == spec
            ? .rollbackService(service.id, version: service.meta.version)
            : service.updating(to: spec.markedAsRollback)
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
