import Basics
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// A job begins anew with each update, be it of a label; nothing is said of other services.
    ///
    /// - Source: OBJ-15, JOB-6.
    func tellNextRun(of job: Service, _ contents: inout DialogContent) {
        guard job.spec.mode.isJob else { return }
        if store.tally(of: job.id).running > 0 {
            contents.warn("what runs of it now is stopped, done or not")
        }
        if case .replicatedJob(let concurrent, let total) = job.spec.mode {
            contents.say(
                "The job runs anew from the start: \(total) in all, \(concurrent) at once."
            )
        } else {
            contents.say("The job runs anew from the start: once on each node.")
        }
    }
}
