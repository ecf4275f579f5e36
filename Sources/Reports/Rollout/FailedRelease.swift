package import Basics
import ClusterSession
package import Localization
import Operations
package import SwarmModel
import SwarmStore

/// The release whose failure has paused a service's latest update, or has led to its rollback.
package struct FailedRelease: Sendable {
    package let service: ServiceID
    package let headline: LocalizedText
    package let isRolledBack: Bool
    /// A failed task of the release, or `nil` if Swarm has removed them all.
    package let task: SwarmTask?

    package init?(of service: Service, in cluster: ClusterState) {
        let (store, state) = (cluster.store, service.updateStatus?.state)
        guard state != .rollbackPaused, service.previousSpec != nil || service.isRolledBackBySwarm
        else { return nil }
        if cluster.diagnosis(of: service).worksAgain { return nil }
        let history = ReleaseHistory(of: service, in: store, now: cluster.snapshot.now)
        self.service = service.id
        isRolledBack = state != .paused
        guard !isRolledBack || service.isRolledBackBySwarm || history.current.restores != nil else {
            return nil
        }
        let candidate = isRolledBack ? history.releases.dropLast().last : history.current
        let release = candidate?.outcome == .failed ? candidate : nil
        guard release != nil || service.isRolledBackBySwarm else { return nil }
        task =
            ServiceDiagnosis.failedTask(ofUpdate: service, in: store)
            ?? store.tasks(of: service.id).last {
                ($0.hasFailed || $0.mayHaveFailedHealthCheck)
                    && $0.image == release?.spec.task.container.image
            }
        let image = task.map { LocalizedText(named: ImageMessages.short($0.image)) }
        let name = release?.name ?? image ?? "the update"
        headline =
            if !isRolledBack {
                "\(service.name): \(name) failed, and the update is paused"
            } else if state?.isActive == true {
                "\(service.name): \(name) failed and is being rolled back"
            } else {
                "\(service.name): \(name) failed and was rolled back"
            }
    }
}
