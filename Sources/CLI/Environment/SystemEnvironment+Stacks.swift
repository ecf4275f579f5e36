import Basics
import ClusterSession
import Compose
import Console
import Localization
import Operations
import Stacks
import SwarmModel
import SwarmStore

// Planning, deployment and removal of stacks.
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
            let store = await session.snapshot().store
            let plan = StackPlan(request, in: store)
            request.expected = PlanIndex(of: request.name.text, in: store)
            if let rejection = plan.rejection, !rejection.hasReplacement { throw rejection }
            if plan.successors.isEmpty { remember(request, for: operation) }
            return .success(
                Self.text(
                    of: plan,
                    warnings: notes + stack.warnings(isOrdered: call.rollout.isOrdered)
                )
            )
        } catch {
            return .failure(EngineError(status: 400, message: "\(error)"))
        }
    }

    func script(of operation: OperationID) throws(EngineError) -> any ForecastScript {
        guard let request = planned(by: operation) else {
            throw EngineError(status: 409, message: "the plan has expired: run the command again")
        }
        return try request.checkedDryRun()
    }

    func deployStack(
        _ operation: OperationID,
        isStopped: @escaping @Sendable () -> Bool,
        report: @escaping @Sendable (SafeText) -> Void
    ) async -> OperationOutcome {
        guard let request = recall(operation) else {
            return .failed(
                EngineError(status: 409, message: "the plan has expired: run the command again")
            )
        }
        var runner = StackRunner(
            wait: RolloutWait(
                session: session,
                progress: .forwarding(to: report),
                isStopped: isStopped
            )
        )
        // The console is there anyway, so it stays for a change that needs skep.
        let snapshot = await session.snapshot()
        let (store, now) = (snapshot.store, snapshot.now)
        runner.wait.isDetached =
            !request.waits && request.awaitedRuns(in: store).isEmpty
            && request.sentSpecs(in: store).allSatisfy {
                $0.reasonToStay(in: store, now: now) == nil
            }
        return await Self.end(reporting: runner.wait.progress) {
            try await runner.waitForRemoval(of: request.name.text)
            return try await runner.deploy(request)
        }
    }

    func rollBackStack(
        _ rollback: StackRollback,
        isStopped: @escaping @Sendable () -> Bool,
        report: @escaping @Sendable (SafeText) -> Void
    ) async -> OperationOutcome {
        let wait = RolloutWait(
            session: session,
            progress: .forwarding(to: report),
            isStopped: isStopped
        )
        return await Self.end(reporting: wait.progress) {
            try await StackRunner(wait: wait).undo(rollback, checksImages: true)
        }
    }

    private static func end(
        reporting progress: ProgressLine,
        of change: () async throws -> StackRunner.Outcome
    ) async -> OperationOutcome {
        do {
            let result = try await change().result
            for line in result.reasons + result.notes { progress.warn(line) }
            if result.outcome.end == .done { return .done }
            return .failed(
                EngineError(status: 400, message: result.notes.first ?? result.reasons.first ?? "")
            )
        } catch let error as StackError {
            return end(error)
        } catch is CancellationError {
            return .stopped(left: ["the remaining waves and steps"], unanswered: nil)
        } catch {
            return .failed(EngineError(status: 400, message: "\(error)"))
        }
    }

    func removeStack(
        _ name: String,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationOutcome {
        do throws(StackError) {
            try await StackRemoval(session: session).remove(name, isStopped: isStopped) {
                report(SafeText(sanitizing: $0.line))
            }
            return .done
        } catch {
            return Self.end(error)
        }
    }

    private static func end(_ error: StackError) -> OperationOutcome {
        if case .partial(_, let completed) = error {
            return .partlyApplied(
                EngineError(status: 400, message: error.message),
                made: completed.map { SafeText(sanitizing: $0) }
            )
        }
        guard case .stopped(let left, let unanswered) = error else {
            return .failed(EngineError(status: 400, message: error.message))
        }
        return .stopped(
            left: left.map { SafeText(sanitizing: $0) },
            unanswered: unanswered.map { SafeText(sanitizing: $0) }
        )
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

    private static func text(of plan: StackPlan, warnings: [String]) -> StackPlanText {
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
            successors: plan.successors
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
