package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a staged ``StackDeployment``, stored in the labels of a config of the stack.
///
/// It locks the stack while the deployment runs. It remains after a failure or an interruption, so
/// that any skep can resume or undo the deployment. The stack can change afterward, so read a
/// record through ``UnfinishedDeployment`` before you act on it or show it.
package struct DeploymentRecord: Sendable {
    package struct Progress: Codable, Sendable {
        fileprivate var version = DeploymentRecord.currentVersion
        package let author: String
        package let startedAt: WallTime
        /// The number of waves that have been started, and the number of all waves.
        package internal(set) var wave = 0
        package internal(set) var waves = 0
        package internal(set) var baselines: [ServiceBaseline] = []
        /// The jobs that were started.
        package internal(set) var jobs: [String] = []
        /// Set once the deployment is being undone, after which resuming it continues the undo.
        package internal(set) var isUndoing: Bool?
        /// The services that were pruned early, because a wave needed their ports or volumes.
        var removed: [ServiceSpec]?
        /// The number of the oldest ``StackEntry`` that the baselines revert.
        var firstEntry: Int?

        init(author: String, startedAt: WallTime) {
            self.author = author
            self.startedAt = startedAt
        }

        /// What a rollback covers, given the baselines that no later release has outdated.
        func scope(of stack: String, limitedTo valid: [ServiceBaseline]? = nil) -> RollbackScope {
            var scope = RollbackScope(stack: stack)
            scope.baselines = valid ?? baselines
            scope.hasUntestedBaselines = true
            // A later release may have replaced them for good.
            if scope.baselines.count == baselines.count {
                scope.recreated = (removed ?? []).filter {
                    $0.labels[StackLabel.namespace] == stack
                }
            }
            for name in jobs { scope.kept[name] = .job }
            for baseline in baselines { scope.kept[baseline.name] = .laterRelease }
            for baseline in scope.baselines { scope.kept[baseline.name] = nil }
            return scope
        }

        var text: String {
            let whole = (try? OrderedJSON.compact(self)) ?? ""
            // The plan needs the other half.
            if whole.utf8.count <= DeploymentRecord.maximumBytes / 2 { return whole }
            var short = self
            for index in baselines.indices { short.baselines[index].releases = nil }
            return (try? OrderedJSON.compact(short)) ?? ""
        }
    }

    private static let currentVersion = 1
    static let labels = RecordLabels(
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
        self.stack = stack
        self.progress = progress
        self.config = config
    }

    package static func all(in store: Store) -> [DeploymentRecord] {
        store.configs.compactMap { Self($0, in: store) }
    }
    package static func isRecord(_ config: Config) -> Bool { labels.text(of: config) != nil }

    var lease: Lease { Self.labels.lease(of: config) }
    private var planText: String? { config.spec.labels[Self.planLabel] }
    package var removal: ClusterCommand { .removeConfig(config.id) }

    /// Whether a skep is running the deployment now.
    package func isActive(at now: Moment) -> Bool { lease.isActive(at: now) }

    /// Whether a skep is undoing the deployment now.
    func isRunningUndo(at now: Moment) -> Bool { progress.isUndoing == true && isActive(at: now) }

    /// The plan as the deployment began, or `nil` if it was too large or was not recorded.
    var plan: DeploymentPlan? {
        planText.flatMap { try? JSONValue(bytes: Array($0.utf8)).decoded(DeploymentPlan.self) }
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

    static func name(of stack: String) -> String {
        RecordLabels.configName("skep-deploying", stack)
    }
}
