extension ConsoleModel {
    /// Returns an action's hint.
    ///
    /// For a toggle that is on, the hint describes turning it off.
    func hint(of action: Action) -> LocalizedText? {
        switch (action.id, pages.top.body) {
        case ("logs.follow", .logs(let page)) where page.view.follows: "stop following"
        case ("logs.pause", .logs(let page)) where page.view.pausedAt != nil: "resume"
        case ("swarm.reveal", .text(let page)) where page.content == .swarm(reveals: true): "hide"
        default: action.hint
        }
    }
}
