import ClusterSession
import Compose
import Console
import ConsoleLoop
import Localization
import Operations
import Procedures
import Stacks
import SwarmModel

// Reads stack files, and keeps their plans until the user confirms them.
extension SystemEnvironment {
    func planStack(
        _ call: StackCall,
        operation: OperationID
    ) async -> Result<StackPlanText, EngineError> {
        do {
            var notes: [String] = []
            if let moved = call.moved, let file = call.files.first {
                notes = try MovedStack.write(moved, to: file, for: await session.snapshot().store)
            }
            let rules: StackRules = call.isForCompose ? .compose : .stack
            let stack = try StackFiles.load(call.files, rules: rules, input: call.input ?? "")
            var request = try StackRequest(stack, as: call.name, options: call.options)
            request.rollout = call.rollout
            request.rollout.owner = .current()
            request.waits = !call.isDetached
            request = try await request.prepared(in: session)
            var store = await session.snapshot().store
            var plan = StackPlan(request, in: store)
            // Docker's command has no --accept, so its dialog asks for the consent.
            var risks: [Refusal] = []
            while call.rollout.isVerbatim,
                let refusal = plan.refusals.first,
                !request.rollout.accepted.contains(refusal.override)
            {
                risks.append(refusal)
                request.rollout.accepted.append(refusal.override)
                request = try await request.prepared(in: session)
                store = await session.snapshot().store
                plan = StackPlan(request, in: store)
            }
            request.expected = PlanIndex(of: request.name.text, in: store)
            if let rejection = plan.rejection, !rejection.hasReplacement { throw rejection }
            if plan.successors.isEmpty { remember(request, for: operation) }
            let warnings = notes + stack.warnings(isOrdered: call.rollout.isOrdered)
            return .success(Self.text(of: plan, warnings: warnings, risks: risks))
        } catch {
            return .failure(EngineError(status: 400, message: "\(error)"))
        }
    }

    func script(of operation: OperationID) throws(EngineError) -> any ForecastScript {
        guard let request = planned(by: operation) else { throw EngineError.expiredPlan }
        return try request.checkedDryRun()
    }

    func deployment(plannedBy operation: OperationID) -> (any Procedure)? {
        recall(operation).map(Deploy.init(previewed:))
    }

    func read(_ path: String) -> Result<[UInt8], EngineError> {
        do throws(UnreadableFile) {
            return .success(try StackFiles.contents(of: path))
        } catch {
            return .failure(EngineError(status: 400, message: error.reason))
        }
    }

    func composeConfig(of files: [String]) -> Result<String, EngineError> {
        do {
            return .success(try ComposeLoader.config(StackFiles.input(files, .compose)))
        } catch {
            return .failure(EngineError(status: 400, message: "\(error)"))
        }
    }

    private static func text(of plan: StackPlan, warnings: [String], risks: [Refusal])
        -> StackPlanText
    {
        let complaints = warnings.map {
            StackPlanText.Line(.warning, LocalizedText(named: $0))
        }
        let items = plan.items.map { item in
            StackPlanText.Line(mark(of: item.change), phrase(item.line))
        }
        let notes = plan.notes.map { StackPlanText.Line(.warning, phrase($0.line)) }
        return StackPlanText(
            lines: complaints + notes + items,
            isEmpty: plan.isEmpty,
            successors: plan.successors,
            risks: risks.map(\.reason)
        )
    }

    private static func phrase(_ line: StackPlanLine) -> LocalizedText {
        LocalizedText(text: line.message, word: line.kind?.rawValue, names: line.values)
    }

    private static func mark(of change: StackPlan.Change) -> StackPlanText.Mark {
        switch change {
        case .add, .succeed: .added
        case .change, .credentials, .resume: .changed
        case .leftOver(isPruned: true): .removed
        case .refused: .warning
        case .unchanged, .fixed, .unreadable, .leftOver: .same
        }
    }
}
