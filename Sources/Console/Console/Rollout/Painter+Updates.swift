import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension Painter {
    /// Draws the list of updates, and below it the rollout of the selected row.
    mutating func drawUpdates(_ page: TextPage) {
        let panes = layout.panes(listing: page.lines.count)
        guard let subject = model.selection, !panes.details.isEmpty else {
            return drawText(page, in: layout.content)
        }
        drawText(page, in: panes.list)
        // A new service has no rollout, so its tasks show more about a failure.
        let isNew = subject.service.flatMap { model.updates[$0]?.kind } == .creation
        let isFailing = model.findings.problems.contains { $0.subject.reference == subject }
        if let rollout = model.shownRollout?.page, !(isNew && isFailing) {
            return drawRollout(rollout, in: panes.details)
        }
        drawDetails(of: subject, in: panes.details)
    }
}
