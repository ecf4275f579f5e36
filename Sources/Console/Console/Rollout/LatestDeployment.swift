import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The services of a stack that its latest deployment has changed, with any client.
struct LatestDeployment: Sendable {
    typealias Member = (service: Service, update: LatestUpdate)

    /// The longest gap between the updates of two services that belong to one deployment.
    private static let longestGap = Duration.seconds(60)

    /// The number in the stack's history, if skep has recorded the deployment.
    let number: Int?
    let services: Set<ServiceID>
    /// The specs that the later waves of an ordered deployment have yet to send.
    let waiting: [ServiceSpec]

    init(of stack: String, among members: [Member], in cluster: ClusterState) {
        let entry = StackEntry.all(of: stack, in: cluster.store).last
            .flatMap { Self.isLatest($0, among: members) ? $0 : nil }
        let start = entry?.createdAt ?? Self.start(of: members.map(\.update))
        let current = members.filter { member in
            let isUnfinished = cluster.diagnosis(of: member.service).hasUnfinishedUpdate
            return isUnfinished || member.update.start >= start
        }
        number = entry?.number
        services = Set(current.map(\.service.id))
        waiting =
            UnfinishedDeployment(of: stack, in: cluster.store, now: cluster.snapshot.now)?
            .unsentSpecs ?? []
    }

    /// Whether the entry explains every update since it was written.
    private static func isLatest(_ entry: StackEntry, among members: [Member]) -> Bool {
        let later = members.filter { $0.update.start >= entry.createdAt }
        return !later.isEmpty
            && later.allSatisfy { service, update in
                guard let sent = entry.specs?[service.name] else { return false }
                guard case .rollback = update.kind, entry.restores == nil else {
                    return sent.isSameRelease(as: service.userSpec)
                }
                return sent.task.container.image == update.oldImage
            }
    }

    /// Returns the start of the updates that led up to the latest one.
    private static func start(of updates: [LatestUpdate]) -> Moment {
        var start = updates.map(\.start).max() ?? .zero
        for update in updates.sorted(by: { $0.end > $1.end }) where update.end + longestGap >= start
        {
            start = min(start, update.start)
        }
        return start
    }
}

extension ServiceDiagnosis {
    var hasUnfinishedUpdate: Bool { update != nil && update != .rolledBack }
}
