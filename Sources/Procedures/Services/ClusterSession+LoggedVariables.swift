import Basics
import ClusterSession
import Operations
import SwarmModel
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
            let (current, desired) = (service.userSpec.task, spec.withoutMarker.task)
            let names = Set(desired.container.environment).subtracting(
                current.container.environment
            ).map { $0.prefix { $0 != "=" } }
            let failed = store.tasks(of: service.id).filter {
                $0.hasFailed && $0.spec.value.runsSameContainers(as: current)
            }
            guard !names.isEmpty,
                let task = failed.max(by: { $0.meta.createdAt < $1.meta.createdAt })
            else { continue }
            let log =
                await FailureDetails.within(.seconds(5)) { await self.lastLines(of: task.id) } ?? []
            let words = log.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "_" } }
            if names.contains(where: words.contains) {
                accepted.append(RiskAcceptance(.release, name: service.name))
            }
        }
        return accepted
    }
}

extension Service {
    var hasUnfinishedUpdate: Bool { updateStatus?.state == .updating || UpdatePause.isPaused(self) }
}
