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
        if let rollout = model.shownRollout?.page {
            return drawRollout(rollout, in: panes.details)
        }
        drawDetails(of: subject, in: panes.details)
    }
}
