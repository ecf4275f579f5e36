import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore

/// Renders the `why` page: the reason that a task ended, followed by its placement.
struct WhyText {
    let cluster: ClusterState
    let question: PlacementQuestion
    /// The ended task to explain, if any.
    var deceased: TaskID?
    var postMortem: PostMortem?
    var placement: Result<PlacementReport, EngineError>?
    var whyUnanswered: LocalizedText?
    let width: Int

    var report: DeathReport? {
        deceased.flatMap { cluster.store.task($0) }
            .map { DeathReport(task: $0, cluster: cluster, postMortem: postMortem) }
    }

    func lines() -> [Line] {
        var text = PlacementText(
            cluster: cluster,
            question: question,
            answer: placement,
            whyUnanswered: whyUnanswered,
            width: width
        )
        guard let report else { return text.lines() }
        text.isSubjectKnown = question == .task(report.task.id)
        let death = PostMortemText(report: report, width: width).lines()
        if isWaiting { return text.lines() + [Line(), Line("Previous task", .heading)] + death }
        return death + [Line(), Line("Placement", .heading)] + text.lines()
    }

    /// Whether a task cannot be scheduled, which is more urgent than an earlier task's failure.
    private var isWaiting: Bool {
        let tasks =
            switch question {
            case .task(let id): [cluster.store.task(id)].compactMap(\.self)
            case .next(let id): cluster.store.tasks(of: id)
            }
        return tasks.contains { $0.isRefused && $0.isWanted }
    }
}
