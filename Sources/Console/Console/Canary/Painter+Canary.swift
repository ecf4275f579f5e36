import Cells
import Localization
import Operations
import Reports
import SwarmModel

extension Painter {
    /// Draws the step of each canary, and compares its old and new release.
    mutating func drawComparisons(of view: RolloutView) {
        guard let store = model.cluster?.store else { return }
        var area = view.layout.comparison
        for service in view.canaries {
            guard let canary = Canary(of: service, in: store, now: model.clusterNow),
                let member = canary.members.first(where: { $0.service.id == service.id })
            else { continue }
            var headline: Line = view.isStack ? [Span(service.name + ": ", .accent)] : []
            headline += Span(canary.statusText(), canary.isHolding ? .text : .progress, .bold)
            let isOverPlan = member.updated > member.target(at: canary.step)
            headline += Span(" · \(canary.shareText(of: member))", isOverPlan ? .warn : .text)
            let comparison = CanaryComparison(
                member,
                usage: model.history.past == nil ? model.usage.history : UsageHistory(),
                errors: model.errorSample.errors[service.id],
                in: store
            )
            draw([headline] + comparison.lines, in: &area)
        }
    }
}
