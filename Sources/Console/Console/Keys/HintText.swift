import Reports
import SwarmModel
import Localization

extension ConsoleModel {
    /// Returns an action's label for the bar of keys at the bottom of the screen.
    ///
    /// For a toggle that is on, the label describes turning it off.
    func hint(of action: Action) -> LocalizedText? {
        switch (action.id, pages.top.body) {
        case ("logs.follow", .logs(let page)) where page.view.follows: "stop following"
        case ("logs.pause", .logs(let page)) where page.view.pausedAt != nil: "resume"
        case ("logs.raw", .logs(let page)) where page.view.json == .raw: "formatted"
        case ("logs.level", .logs(let page))
        where page.filter.value(after: LogFilter.lowestLevel) != nil: "all levels"
        case ("swarm.reveal", .text(let page)) where page.content == .swarm(reveals: true): "hide"
        case ("node.role", _): situation.node?.spec.role == .manager ? "demote" : "promote"
        case ("problem.fix", _)
        where selectedProblem?.fix == nil || situation.stallReason != nil: "details"
        default: action.hint
        }
    }
}
