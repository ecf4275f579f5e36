import Basics
import ClusterSession
package import Operations
package import SwarmModel
import SwarmStore

extension ClusterSession {
    /// Returns the consent that a release does not need, because it sets a variable that the log of the
    /// unfinished one asks for.
    func consent(toFix specs: [ServiceSpec]) async -> [RiskAcceptance] {
        let store = await snapshot().store
        var accepted: [RiskAcceptance] = []
        for spec in specs {
            guard let service = store.service(named: spec.name), service.hasUnfinishedUpdate else {
                continue
            }
            let current = service.userSpec.task
            let failed = store.tasks(of: service.id).filter {
                $0.hasFailed && $0.spec.value.runsSameContainers(as: current)
            }
            guard spec.withoutMarker.task.container.environment != current.container.environment,
                let task = failed.max(by: { $0.meta.createdAt < $1.meta.createdAt })
            else { continue }
            let log =
                await FailureDetails.within(.seconds(5)) { await self.lastLines(of: task.id) } ?? []
            accepted += service.consent(toFix: spec, failingWith: log)
        }
        return accepted
    }
}

extension Service {
    var hasUnfinishedUpdate: Bool { updateStatus?.state == .updating || UpdatePause.isPaused(self) }

    /// Accepts the unfinished release if `spec` sets a variable that its log names.
    package func consent(toFix spec: ServiceSpec, failingWith log: [String]) -> [RiskAcceptance] {
        let added = Set(spec.withoutMarker.task.container.environment).subtracting(
            userSpec.task.container.environment
        )
        let words = log.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "_" } }
        let isNamed = added.contains { entry in words.contains(entry.prefix { $0 != "=" }) }
        return isNamed ? [RiskAcceptance(.release, name: name)] : []
    }
}
