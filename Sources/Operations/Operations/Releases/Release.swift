package import Basics
package import SwarmModel

/// How a release or a stack deployment ended.
package enum ReleaseOutcome: String, Hashable, Codable, Sendable {
    case inProgress = "in-progress"
    case succeeded, failed
    /// A later release replaced this release before it ran in every slot.
    case incomplete
    /// Swarm no longer lists any tasks of the release.
    ///
    /// A record has this for a release that has run, but can still begin to crash.
    case unknown

    /// Whether a rollback may choose a release with this outcome.
    ///
    /// As with the docker CLI, an unknown outcome does not prevent a rollback.
    package var isGood: Bool { self == .succeeded || self == .unknown }
}

/// An entry in the history of a service or a stack.
package protocol HistoryEntry {
    var number: Int { get }
    var outcome: ReleaseOutcome { get }
    /// The earlier entry that this one restored, if it was a rollback.
    var restores: Int? { get }
}

extension HistoryEntry {
    /// Whether later entries can be numbered from this one, which any client could have stored.
    package var hasValidNumber: Bool { (1...Int(Int32.max)).contains(number) }
}

extension Array where Element: HistoryEntry {
    /// The number of the last entry, or after a rollback that of the restored entry.
    package var position: Int {
        var number = last?.number ?? 0
        while let earlier = first(where: { $0.number == number })?.restores, earlier < number {
            number = earlier
        }
        return number
    }

    /// Whether a later rollback has returned to an entry before this one.
    package func isRolledBack(_ entry: Element) -> Bool {
        contains { later in
            guard let restored = later.restores else { return false }
            return restored < entry.number && entry.number < later.number
        }
    }

    /// Whether a rollback may choose the entry.
    package func isGood(_ entry: Element) -> Bool { entry.outcome.isGood && !isRolledBack(entry) }
}

/// One version of a service's task template and ports.
///
/// Scaling, service labels, update settings and forced updates do not make a new release.
package struct Release: HistoryEntry, Hashable, Codable, Sendable {
    /// The state of a canary that skep has not completed.
    enum UnpromotedCanary: String, Hashable, Codable, Sendable {
        /// The release was still a canary when it was last seen.
        case open
        /// Another client ended the canary, which gave the release to every task.
        case bypassed
    }

    package let number: Int
    /// The last known spec of this release, without skep's temporary changes.
    package var spec: ServiceSpec
    package var outcome = ReleaseOutcome.inProgress
    package var restores: Int?
    /// Set if Swarm or skep returned to this release after a failure, without being asked to.
    package internal(set) var isAutomatic: Bool?
    /// Set if the service was stopped before the update to this release had finished.
    var isInterrupted: Bool?
    /// The labels, replica count and update settings that the release began with, if skep saw them.
    var initialSettings: ServiceSettings?
    /// The time at which the release began.
    ///
    /// Ended tasks that are older belong to an earlier attempt with the same spec.
    package internal(set) var startedAt: Moment?
    /// The user who deployed the release, if they used skep.
    package internal(set) var author: String?
    var canary: UnpromotedCanary?
    /// Set if Swarm may have forgotten other releases directly before this one.
    var followsGap: Bool?
    /// Set if the release began before ``startedAt``, because Swarm has removed its first tasks.
    var isStartLost: Bool?

    /// Whether only Swarm's tasks can show that the release has run, and no stop has deleted them.
    var wasNeverSeenRunning: Bool { outcome == .inProgress && spec.mode.replicas != 0 }

    /// The time that Swarm waits between batches before the release reaches the last slot.
    func delays(for slots: Int) -> Duration {
        let update = (restores == nil ? spec.update : spec.rollback) ?? .standard
        // The first release has no tasks to replace.
        guard number > 1, update.parallelism > 0 else { return .zero }
        // Outside numbers can be large enough to overflow a duration.
        return update.delay * Int32(clamping: (slots - 1) / Int(clamping: update.parallelism))
    }

    /// Whether the service had no replicas when the release began, and none at its end.
    func wasAlwaysStopped(after previous: Release?) -> Bool {
        (initialSettings?.replicas ?? previous?.spec.mode.replicas) == 0 && spec.mode.replicas == 0
    }
}

/// The parts of a spec that can change without a new release.
struct ServiceSettings: Hashable, Codable, Sendable {
    private let labels: [String: String]
    let replicas: UInt64?
    private let update: UpdateConfig?
    private let rollback: UpdateConfig?

    init(_ spec: ServiceSpec) {
        labels = spec.labels
        replicas = spec.mode.replicas
        update = spec.update
        rollback = spec.rollback
    }

    func apply(to spec: inout ServiceSpec) {
        spec.labels = labels
        if let replicas { spec.mode = .replicated(replicas: replicas) }
        spec.update = update
        spec.rollback = rollback
    }

    /// Restores the earlier value of each setting that has not changed since.
    func revert(_ spec: inout ServiceSpec, to earlier: ServiceSpec) {
        for key in Set(labels.keys).union(earlier.labels.keys) where spec.labels[key] == labels[key]
        {
            spec.labels[key] = earlier.labels[key]
        }
        if spec.mode.replicas == replicas, spec.mode.isSameKind(as: earlier.mode) {
            spec.mode = earlier.mode
        }
        if spec.update == update { spec.update = earlier.update }
        if spec.rollback == rollback { spec.rollback = earlier.rollback }
    }
}

extension ServiceSpec {
    /// The digest that pins the image, or `nil` if each node resolves the tag itself.
    package var imageDigest: String? { ImageReference(task.container.image)?.digest }

    package var hasVolumes: Bool { task.container.mounts.contains { $0.kind == .volume } }

    /// Compares the task templates and the ports, ignoring the defaults that an engine fills in.
    package func isSameRelease(as other: ServiceSpec) -> Bool {
        guard task.container.image == other.task.container.image else { return false }
        var expected = self
        expected.task = other.task
        expected.endpoint = other.endpoint
        expected.task.forceUpdate = task.forceUpdate
        // The platforms follow from the image, but each client lists them in its own way.
        expected.task.placement.platforms = task.placement.platforms
        let hasSamePorts = (endpoint ?? EndpointSpec()) == (other.endpoint ?? EndpointSpec())
        if hasSamePorts, task.equals(expected.task) { return true }
        return isSameSpec(as: expected)
    }

    /// Compares all fields, ignoring the defaults that an engine fills in.
    package func isSameSpec(as other: ServiceSpec) -> Bool {
        SpecDifference.between(self, other) { $0.description }.isEmpty
    }

    /// Returns these settings with the task template and the ports of another spec.
    package func withRelease(of other: ServiceSpec) -> ServiceSpec {
        var spec = self
        spec.task = other.task
        spec.endpoint = other.endpoint
        // docker stack deploy compares this label to decide whether the image has changed.
        spec.labels[StackLabel.image] = other.labels[StackLabel.image]
        return spec
    }
}

extension TaskSpec {
    /// Whether two task specs run the same containers.
    ///
    /// Placement is ignored, because a task that was moved by a drain or rebalance keeps the
    /// temporary constraint.
    package func runsSameContainers(as other: TaskSpec) -> Bool {
        var own = self
        own.forceUpdate = other.forceUpdate
        own.placement = other.placement
        return own.equals(other)
    }

    /// Compares two specs, of which one may come from a file and the other from an engine.
    ///
    /// An engine returns an empty isolation as `default`.
    func equals(_ other: TaskSpec) -> Bool {
        guard container.isolation != other.container.isolation else { return self == other }
        var own = self
        own.container.isolation = other.container.isolation
        return container.effectiveIsolation == other.container.effectiveIsolation && own == other
    }
}

/// Compares many tasks with one template.
///
/// Most tasks share one spec instance, which is compared only once.
struct TemplateComparison {
    private let template: TaskSpec
    private var last: (spec: Shared<TaskSpec>, matches: Bool)?

    init(_ template: TaskSpec) { self.template = template }

    mutating func matches(_ task: SwarmTask) -> Bool {
        if let last, last.spec === task.spec { return last.matches }
        let matches = task.spec.value.runsSameContainers(as: template)
        last = (task.spec, matches)
        return matches
    }
}
