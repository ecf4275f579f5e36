import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

extension Finding {
    /// Returns a warning if the task history limit hides why a service has a new task.
    static func aboutHiddenRestarts(_ diagnosis: ServiceDiagnosis) -> Finding? {
        let service = diagnosis.service
        guard !diagnosis.workload.exits,
            let history = ShortHistory(of: service, in: diagnosis.store),
            history.hidesRestart(at: diagnosis.now)
        else { return nil }
        let reason: LocalizedText =
            "the task history limit is \(history.limit), so Swarm deletes failed tasks and their logs at once"
        return Finding(
            .caution,
            .warning,
            .of(service),
            "a task was replaced recently, and may be in a crash loop",
            cause: reason,
            fixes: [Fix("keep failed tasks", .docker("docker swarm update --task-history-limit 5"))]
        )
    }
}
