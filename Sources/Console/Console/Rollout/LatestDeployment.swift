import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The services of a stack that its latest deployment has changed, with any client.
struct LatestDeployment: Sendable {
    typealias Member = (service: Service, update: LatestUpdate)

    /// The number in the stack's history, if skep has recorded the deployment.
    let number: Int?
    let services: Set<ServiceID>
    /// The specs that the later waves of an ordered deployment have yet to send.
    let waiting: [ServiceSpec]

    init(of stack: String, among members: [Member], in cluster: ClusterState) {
        let entry = StackEntry.all(of: stack, in: cluster.store).last
            .flatMap { Self.isLatest($0, among: members) ? $0 : nil }
        let start = entry?.createdAt ?? members.map(\.update.start).max() ?? .zero
        let together =
            entry == nil && members.count > 1
            ? StackLog(of: stack, in: cluster.store, now: cluster.snapshot.now).unrecordedServices(
                including: start
            ) : nil
        let current = members.filter { member in
            let isUnfinished = cluster.diagnosis(of: member.service).hasUnfinishedUpdate
            return isUnfinished
                || together?.contains(member.service.name) ?? (member.update.start >= start)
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
}

extension ServiceDiagnosis {
    var hasUnfinishedUpdate: Bool { update != nil && update != .rolledBack }
}
