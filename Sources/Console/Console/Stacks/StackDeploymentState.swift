import Basics
import ClusterSession
import Localization
import Procedures

/// A stack deployment that is planned or in progress.
struct StackDeploymentState: Sendable {
    let call: StackCall
    let line: SafeText
    var plan: StackPlanText?
    var progress: [SafeText] = []
    /// The result of the deployment, or `nil` until it ends.
    var end: Outcome?
    var isStopped = false
    var hasBegun = false
    /// Whether a revert of the deployment has been started.
    var isReverted = false

    var name: String { call.name }

    /// The reason why the plan cannot be applied now, or `nil` if it can.
    var rejection: LocalizedText? {
        if hasBegun { return "the plan has already been applied" }
        guard let plan, end == nil else { return "there is no plan to apply yet" }
        if !plan.successors.isEmpty { return "configs or secrets have changed" }
        return plan.isEmpty ? "the plan has no changes" : nil
    }

    /// The reason why no configs or secrets can be renewed, or `nil` if some can.
    var renewalRejection: LocalizedText? {
        plan?.successors.isEmpty ?? true ? "no config or secret has changed" : nil
    }

    /// The reason why the deployment cannot be reverted, or `nil` if it can.
    var undoRejection: LocalizedText? {
        if isReverted { return "the deployment has already been reverted" }
        return isPartlyApplied ? nil : "there is no partial deployment to revert"
    }

    var isPartlyApplied: Bool { end?.completed.isEmpty == false }
}
