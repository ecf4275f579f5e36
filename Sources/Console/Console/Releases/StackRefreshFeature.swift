import Basics
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Rebuilds the releases or the rollback dialog of a large stack at intervals while only tasks change.
///
/// Both decode every deployment of the stack, which would block the keys during a crash loop.
struct StackRefreshFeature: ConsoleFeature {
    private static let smallStack = 50
    private static let delayPerService = Duration.milliseconds(20)

    private var due: WallTime?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .sync = event, let due = model.stackRefresh.due, due <= model.now else {
            return []
        }
        model.stackRefresh.due = nil
        model.refreshDialogAndText()
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.stackRefresh.due }

    /// Returns whether the screen is rebuilt later instead of now.
    static func postpones(_ changes: StoreDifferences, in model: inout ConsoleModel) -> Bool {
        guard changes.services.isEmpty, changes.configs.isEmpty, changes.nodes.isEmpty,
            let stack = shownStack(in: model),
            let count = model.cluster?.stacks.members[stack]?.services.count, count > smallStack
        else { return false }
        if model.stackRefresh.due == nil {
            model.stackRefresh.due = model.now + delayPerService * count
        }
        return true
    }

    private static func shownStack(in model: ConsoleModel) -> String? {
        if case .dialog(let dialog) = model.layer {
            guard case .rollBackStack(let request)? = dialog.change else { return nil }
            return request.stack
        }
        guard case .text(let page) = model.pages.top.body,
            case .releases(.stack(let name)) = page.content
        else { return nil }
        return name
    }
}
