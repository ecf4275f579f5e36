import ClusterSession
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The change that a dialog makes: its plan, its forecast, and what confirming it does.
struct DialogAction: Sendable {
    /// The source of the dialog's warnings and refusals, or `nil` if each step is planned when it runs.
    var plan: ChangePlan?
    /// How the result is predicted, or `nil` if the dialog shows no expected result.
    var forecast: ForecastPlan?
    /// Whether the change is sent as the user wrote it, without the plan's pins.
    var isVerbatim = false
    let perform: @Sendable (inout ConsoleModel, Confirmation) -> [ConsoleEffect]
}

/// One change of a dialog that the user has confirmed.
struct Confirmation {
    let part: DialogItem
    let dialog: Dialog
}

extension DialogAction {
    /// Creates the action that sends a plan's commands, or returns `nil` if there is nothing to do.
    init?(sending plan: ChangePlan) {
        guard !plan.commands.isEmpty || plan.draft.joinsRollback else { return nil }
        self.init(plan: plan, forecast: ForecastPlan(plan.simulatedWrites)) { model, confirmation in
            let effects = model.send(plan, confirmation)
            guard plan.commands.count == 1,
                case .updateService(let id, _, let spec) = plan.commands[0],
                spec.canary != nil, model.cluster?.store.service(id)?.spec.canary == nil
            else { return effects }
            return effects + model.showRollout(of: id)
        }
    }

    /// Creates the action that runs a procedure in the background, and accepts the plan's risks.
    init(_ procedure: some Procedure & Hashable, plan: ChangePlan? = nil, forecast: ForecastPlan?) {
        let call = AnyProcedure(procedure, accepting: plan?.refusals.map(\.override) ?? [])
        self.init(plan: plan, forecast: forecast) { [.run(call, $0.record($1, hasSteps: true))] }
    }

    /// Creates the action that runs a subcommand, which makes its own plan and forecast.
    init(running call: SubcommandCall) {
        self.init { $0.begin(call, origin: $1.dialog.origin) }
    }
}
