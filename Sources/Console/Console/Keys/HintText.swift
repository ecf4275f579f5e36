import Basics
import Cells
import Operations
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
        case ("problem.fix", .text(let page)) where selectedProblem?.isFold == true:
            page.showsRisks ? "hide" : "show"
        case ("problem.fix", _) where runnableFix == nil: "details"
        case ("problem.fix", _) where runnableFix?.opensDialog == false: "logs"
        default: action.hint
        }
    }

    /// Returns the keys and labels of the given actions that are available on this screen.
    func keyHints(_ ids: [String]) -> Line {
        let situation = situation
        let actions = settings.keymap.actions(on: surface)
        var line = Line()
        for id in ids {
            guard let action = actions.first(where: { $0.id == id }),
                action.unavailableReason(in: situation) == nil,
                let key = action.keys.first
            else { continue }
            let hint = action.hint ?? action.title
            if !line.isEmpty { line += Span(" · ".safe, .dim) }
            line = line + [Span(key.description, .key), Span(" " + hint.localized, .keyText)]
        }
        return line
    }
}
