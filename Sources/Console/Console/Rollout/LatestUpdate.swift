import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// What a service's latest update has changed, and when.
///
/// A scale clears Swarm's update status, so this also reads the history of the releases.
struct LatestUpdate: Sendable {
    enum Kind: Hashable, Sendable {
        /// A deployment has added the service to its stack.
        case creation
        case update
        case rollback(RollbackReason)
    }

    enum RollbackReason: Hashable, Sendable {
        case automatic
        /// A person has rolled back a release that had failed, or one that had not.
        case afterFailure, onRequest
    }

    /// How long a finished update is listed.
    static let recent = Duration.seconds(86_400)

    let kind: Kind
    let start: Moment
    /// The same as the start, if the update has not ended.
    let end: Moment
    let oldImage: String
    /// The changes besides the image, with credentials masked.
    let changes: [String]

    /// Returns `nil` if the service has no trace of an update.
    init?(of service: Service, tracker: RolloutTracker?, in cluster: ClusterState) {
        let now = cluster.snapshot.now
        let isSmall = cluster.diagnosis(of: service).isSmallEnoughToExplain
        let history = isSmall ? ReleaseHistory(of: service, in: cluster.store, now: now) : nil
        let previous = service.hasOnlyRestarted ? nil : history?.releases.dropLast().last
        let release = previous == nil ? nil : history?.current
        let image = service.spec.task.container.image
        let previousImage = previous?.spec.task.container.image
        oldImage = tracker?.failed?.image ?? previousImage ?? tracker?.oldImage ?? image
        changes = cluster.differences(
            from: previous?.spec ?? service.userSpec,
            to: service.userSpec
        )
        .filter { $0.effect != .none && $0.field != "image" }.map(\.summary)

        let markerTime = service.latestMarker?.isRollout == true ? service.meta.updatedAt : nil
        let starts = [
            tracker?.beganAt, service.updateStatus?.startedAt, release?.startedAt, markerTime,
        ]
        guard let start = starts.compactMap(\.self).first else {
            let isNew = previous == nil && now - service.meta.createdAt < Self.recent
            guard isNew, service.stack != nil else { return nil }
            kind = .creation
            self.start = service.meta.createdAt
            end = service.meta.createdAt
            return
        }
        self.start = start
        end = service.updateStatus?.completedAt ?? markerTime ?? tracker?.lastRunning ?? start

        let isAutomatic =
            service.isRolledBackBySwarm || release?.isAutomatic == true
            || tracker?.kind == .automaticRollback
        let isRollback =
            isAutomatic || service.isRollingBackOrRolledBack || release?.restores != nil
            || tracker?.kind == .manualRollback
        let manual: RollbackReason = previous?.outcome == .failed ? .afterFailure : .onRequest
        kind = isRollback ? .rollback(isAutomatic ? .automatic : manual) : .update
    }
}

extension Service {
    /// The kind of skep's temporary change in the latest update.
    ///
    /// Removing that change afterward also clears Swarm's update status.
    fileprivate var latestMarker: ServiceMarker.Kind? {
        if let marker = spec.marker { return marker.kind }
        guard updateStatus == nil, let previousSpec, previousSpec.withoutMarker == spec else {
            return nil
        }
        return previousSpec.marker?.kind
    }

    fileprivate var isRollingBackOrRolledBack: Bool {
        updateStatus?.state.isRollback == true || latestMarker == .rollback
    }

    /// Whether the latest update replaces tasks without a new release, as a restart or a drain does.
    fileprivate var hasOnlyRestarted: Bool {
        guard let previousSpec, updateStatus != nil, previousSpec.task != spec.task else {
            return false
        }
        return previousSpec.withoutMarker.isSameRelease(as: userSpec)
    }
}

extension ImageMessages {
    /// Returns the old and the new image, or only their tags if the repository is the same.
    static func change(from oldImage: String, to newImage: String) -> String {
        let (old, new) = pair(oldImage, newImage)
        if old == new { return new }
        let repository = repository(new) + ":"
        guard old.hasPrefix(repository), new.hasPrefix(repository) else { return "\(old) → \(new)" }
        let tags = [old, new].map { $0.dropFirst(repository.count) }
        // Bare numbers would read like a change of the replica count.
        let colon = tags.contains { $0.allSatisfy(\.isNumber) } ? ":" : ""
        return tags.map { colon + $0 }.joined(separator: " → ")
    }
}
