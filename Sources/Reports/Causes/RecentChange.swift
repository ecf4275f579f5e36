import Basics
import ClusterSession
package import Localization
import Operations
package import SwarmModel
import SwarmStore

/// The change of a service that came just before its failure, with credentials masked.
package struct RecentChange: Hashable, Sendable {
    /// A release that Swarm has completed is suspect for this long, unless it has proved to work.
    private static let suspicion = Duration.seconds(3_600)
    private static let proof = Duration.seconds(300)
    private static let shownFields = 4

    let start: Moment?
    private let time: String
    private let release: Int
    private let fields: [String]
    package let isOnlyImage: Bool
    let affectsTasks: Bool

    package init?(of service: Service, in cluster: ClusterState) {
        guard service.previousSpec != nil || service.isRolledBackBySwarm else { return nil }
        let now = cluster.snapshot.now
        let history = ReleaseHistory(of: service, in: cluster.store, now: now)
        let state = service.updateStatus?.state
        // After a rollback, the change that matters is the one that failed.
        let isUndone =
            service.isRolledBackBySwarm && cluster.diagnosis(of: service).taskHealth < .degraded
        let releases = history.releases.dropLast(isUndone || state == .rollbackStarted ? 1 : 0)
        guard let new = releases.last, let old = releases.dropLast().last, new.restores == nil
        else { return nil }
        let isUnfinished = state?.isPaused == true || state?.isActive == true
        let age = new.startedAt.map { now - $0 } ?? Self.suspicion
        let hasWorked = new.outcome == .succeeded && age >= Self.proof
        guard isUndone || isUnfinished || age < Self.suspicion && !hasWorked else { return nil }
        let all = cluster.differences(from: old.spec, to: new.spec)
        affectsTasks = all.contains { $0.effect != .none }
        let differences = affectsTasks ? all.filter { $0.effect != .none } : all
        if differences.isEmpty { return nil }
        start = new.startedAt
        time = new.startedAt.map(cluster.clockTime) ?? ""
        release = new.number
        fields = differences.map(\.summary)
        isOnlyImage = differences.allSatisfy { $0.field == "image" }
    }

    /// The fields, such as `environment BUFFERS 128MB → 4TB`.
    package var summary: String {
        let more = fields.count - Self.shownFields
        return fields.prefix(Self.shownFields).joined(separator: "; ")
            + (more > 0 ? "; " + localized("and \(more) more") : "")
    }

    package var text: LocalizedText {
        time.isEmpty
            ? "release \(release): \(summary)" : "release \(release) at \(time): \(summary)"
    }
}

extension ClusterState {
    /// A time in UTC, with its date unless it is from the last 12 hours.
    func clockTime(_ moment: Moment) -> String {
        let date = Age.date(nanoseconds: snapshot.wallTime(of: moment).nanoseconds)
        return (snapshot.now - moment < .seconds(43_200) ? String(date.suffix(8)) : date) + " UTC"
    }
}

extension Service {
    /// Whether the last update has changed a setting, so that advice must not simply change it again.
    func hasJustChanged<Value: Equatable>(_ setting: (TaskSpec) -> Value) -> Bool {
        previousSpec.map { setting($0.task) != setting(spec.task) } ?? false
    }
}
