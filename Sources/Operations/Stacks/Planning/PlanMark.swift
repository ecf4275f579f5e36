/// The symbol for the change that a plan makes to an object.
package enum PlanMark: String {
    case add = "+"
    case change = "~"
    case remove = "-"
    case keep = "="
    case refuse = "✗"

    package init(_ change: StackPlan.Change) {
        self =
            switch change {
            case .add, .succeed: .add
            case .change, .credentials, .resume: .change
            case .leftOver(isPruned: true): .remove
            case .refused: .refuse
            case .unchanged, .fixed, .unreadable, .leftOver: .keep
            }
    }

    package var word: String {
        switch self {
        case .add: "add"
        case .change: "change"
        case .remove: "remove"
        case .keep: "keep"
        case .refuse: "refuse"
        }
    }
}

extension StackPlan.Item {
    /// The change as a symbol and text, such as `+ service web`.
    package var markedText: String { "\(PlanMark(change).rawValue) \(text)" }
}
