import Basics
import Cells
import Localization
import Procedures
import Reports
import SwarmModel

/// Renders a stack's deployment plan and its progress.
enum PlanText {
    static func lines(_ plan: StackDeploymentState, width: Int) -> [Line] {
        var lines: [Line] = []
        if plan.plan == nil, plan.end == nil {
            lines.append(Line("reading the files and querying the registries …", .dim))
        }
        for line in plan.plan?.lines ?? [] { lines.append(self.line(line)) }
        if let successors = plan.plan?.successors, !successors.isEmpty {
            let names = Amount.list(successors)
            lines += [
                Line(),
                Line(
                    "Docker would reject this deployment because configs and secrets are immutable.",
                    .bad
                ),
                Line("press v to plan with new versions instead: \(names)", .dim),
            ]
        }
        if plan.plan?.isEmpty == true, !plan.hasBegun {
            lines.append(Line("No changes.", .dim))
        }
        if !plan.progress.isEmpty {
            lines += [Line(), Line("Applied:", .heading)] + plan.progress.map { Line($0) }
        }
        switch plan.end {
        case let end? where end.code == .done:
            let text: LocalizedText =
                end.isDetached
                ? "stack \(plan.name) is deployed; Swarm now updates its tasks"
                : "stack \(plan.name) is deployed"
            lines += [Line(), Line(text, .accent)]
        case let end? where end.code == .interrupted:
            lines += WorkText.rest(end.skipped.map(\.safe), end.unanswered?.safe) + [Line()]
            lines.append(Line("▲ stopped; the applied changes remain in effect", .warn))
        case let end?:
            lines += [Line(), Line("✗ " + (end.failure ?? "").safe, .bad)]
            guard plan.isPartlyApplied else { break }
            lines +=
                [Line(), Line("Applied before the failure:", .heading)]
                + end.completed.map { Line($0.safe) }
        case nil where plan.isStopped:
            lines += [Line(), Line(WorkText.stopping, .progress)]
        case nil where plan.hasBegun: lines += [Line(), Line("… in progress", .progress)]
        case nil: lines.append(Line())
        }
        if let next = next(plan) { lines.append(Line(next, .dim)) }
        // Wrap instead of truncating, because each line ends with the change's effect on the tasks.
        return lines.flatMap { $0.wrapped(toWidth: max(20, width), indent: 4) }
    }

    /// Returns a line that tells the user which key to press next.
    private static func next(_ plan: StackDeploymentState) -> LocalizedText? {
        if plan.rejection == nil { return "press enter to confirm and deploy" }
        switch plan.end?.code {
        case .done: return "press enter to show the stack's services"
        case _? where !plan.isPartlyApplied: return "press r to plan again from the current files"
        case _? where plan.isReverted: return "the revert was started; run :ops to see its progress"
        case _?: return "press r to plan the remaining steps, or u to revert the applied steps"
        case nil where plan.isStopped: return nil
        case nil where plan.hasBegun: return "press ^k to stop after the current step"
        case nil where plan.plan?.successors.isEmpty == false: return nil
        case nil:
            return plan.plan?.isEmpty == true ? "press enter to show the stack's services" : nil
        }
    }

    static func line(_ line: StackPlanText.Line) -> Line {
        let text = line.text.safe
        return switch line.mark {
        case .heading: Line(text, .heading)
        case .added: Line("+ " + text, .added)
        case .removed: Line("- " + text, .removed)
        case .changed: Line("~ " + text, .warn)
        case .same: Line("  " + text, .dim)
        case .warning: Line("▲ " + text, .warn)
        }
    }
}
