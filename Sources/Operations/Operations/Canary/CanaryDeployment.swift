import Basics
import SwarmModel
import SwarmStore

/// The parts of a deployment that succeed or fail together with its canaries.
package struct CanaryDeployment: Hashable, Codable, Sendable {
    /// The state of the deployment's jobs.
    enum Jobs {
        case complete
        case running(String)
        case failed(String)
    }

    /// The services of all its canaries, if they have different steps or began at different times.
    package var services: [String] = []
    /// The jobs that must complete before a step can pass.
    package var jobs: [String] = []
    /// The new services, which an abort removes.
    package var created: [String] = []
    /// The services to remove after the last step.
    package var pruned: [String] = []

    package init() {}

    func jobs(in store: Store, now: Moment) -> Jobs {
        var state = Jobs.complete
        for job in jobs.compactMap({ store.service(named: $0) }) {
            let diagnosis = ServiceDiagnosis(ofJob: job, in: store, now: now)
            guard diagnosis.workload.isAwaited, diagnosis.tasks != .scaledToZero else { continue }
            if let failure = Self.failure(of: diagnosis) {
                return .failed("job \(failure.message)")
            }
            if !diagnosis.isCompleteJob, !diagnosis.isNeverBegun { state = .running(job.name) }
        }
        return state
    }

    private static func failure(of diagnosis: ServiceDiagnosis) -> TaskFailure? {
        if case .failed(.notRestarted(let task, _)) = diagnosis.verdict { return task }
        let job = diagnosis.service
        let store = diagnosis.store
        let slots = SlotStatus.all(of: job, in: store, now: diagnosis.now)
        let isPaused = diagnosis.verdict == .failed(.updatePaused)
        let failed =
            slots.first(where: \.isCrashLoop)?.failures
            ?? (isPaused ? diagnosis.runs?.failures : nil)
        return failed?.last.map { TaskFailure($0, in: store) }
    }
}
