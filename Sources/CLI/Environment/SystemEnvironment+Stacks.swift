import Basics
import ClusterSession
import Compose
import Console
import Localization
import Operations
import StackDeployment
import SwarmModel
import SwarmStore
import Synchronization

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
            request = try await request.lookedUp(in: session)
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

    func script(of rehearsal: DryRun) throws(EngineError) -> any ForecastScript {
        guard case .deployment(let operation) = rehearsal,
            let request = planned(by: operation)
        else {
            throw EngineError(status: 409, message: "the plan has expired: run the command again")
        }
        return try StackDryRun(checkingImagesOf: request)
    }

    func deployStack(
        _ operation: OperationID,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd {
        guard let request = recall(operation) else {
            return .failed(
                EngineError(status: 409, message: "the plan has expired: run the command again")
            )
        }
        if request.rollout.isStaged || !request.rollout.automaticGates.isEmpty {
            return await rollOut(request, isStopped: isStopped, report: report)
        }
        do throws(StackError) {
            let deployer = StackDeployer(session: session)
            let before = await session.snapshot().store
            var record = StackRecord(of: request, in: before)
            let sent = try await deployer.send(request, isStopped: isStopped) {
                report(SafeText(sanitizing: $0.line))
            }
            record.deltas = request.deltas(sending: sent.map(\.spec), to: before)
            await note(
                record,
                of: request,
                showing: sent.map(\.id),
                without: request.pruned(in: before)
            )
            return .done
        } catch {
            if case .halfDone(_, let made) = error {
                remember(made, of: request.name.text, by: operation)
            }
            return Self.end(error)
        }
    }

    /// Runs a deployment that needs a wait, as `skep deploy` does.
    private func rollOut(_ request: StackRequest, isStopped: () -> Bool, report: (SafeText) -> Void)
        async -> OperationEnd
    {
        let progress = ProgressLine.collecting()
        let hasEnded = Mutex(false)
        async let end = { [session] () async -> OperationEnd in
            defer { hasEnded.withLock { $0 = true } }
            do {
                let wait = RolloutWait(session: session, progress: progress)
                let (result, _) = try await StackWork(session: session, progress: progress).rollOut(
                    request,
                    message: "",
                    waits: true,
                    wait
                )
                for line in result.reasons + result.notes { progress.warn(line) }
                return result.outcome == .done
                    ? .done
                    : .failed(
                        EngineError(
                            status: 400,
                            message: result.notes.first ?? result.reasons.first ?? ""
                        )
                    )
            } catch {
                return .failed(EngineError(status: 400, message: "\(error)"))
            }
        }()
        while !hasEnded.withLock({ $0 }) {
            // Leaving the scope cancels the deployment and waits until it has unlocked the stack.
            guard !isStopped(), (try? await Task.sleep(for: .milliseconds(200))) != nil else {
                return .stopped(left: ["the remaining waves and steps"], unanswered: nil)
            }
            progress.takeLines().forEach(report)
        }
        progress.takeLines().forEach(report)
        return await end
    }

    /// Records a deployment in the history.
    ///
    /// A failure to record it is ignored.
    private func note(
        _ record: StackRecord,
        of request: StackRequest,
        showing services: [ServiceID],
        without gone: [ServiceID]
    ) async {
        guard (try? await session.snapshot(showing: services, without: gone)) != nil else { return }
        _ = try? await StackHistory.note(record, of: request.name.text, in: session)
    }

    func takeBackStack(
        _ operation: OperationID,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd {
        guard let (name, steps) = madeSteps(of: operation) else {
            return .failed(EngineError(status: 409, message: "the deployment is already undone"))
        }
        let progress = ProgressLine.collecting()
        let work = RollbackWork(
            request: StackRollbackRequest(name, to: .before(steps)),
            wait: RolloutWait(session: session, progress: progress)
        )
        defer { progress.takeLines().forEach(report) }
        do {
            let plan = try await work.preview(withAllWarnings: false)
            if isStopped() { throw CancellationError() }
            try await work.send(plan)
            for command in steps.objectCommands(in: await session.snapshot().store) {
                _ = try await session.submitUnlessCanceled(command)
            }
            return .done
        } catch is CancellationError {
            return .stopped(left: ["the remaining steps"], unanswered: nil)
        } catch {
            return .failed(error as? EngineError ?? EngineError(status: 400, message: "\(error)"))
        }
    }

    func removeStack(
        _ name: String,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationEnd {
        do throws(StackError) {
            try await StackRemoval(session: session).remove(name, isStopped: isStopped) {
                report(SafeText(sanitizing: $0.line))
            }
            return .done
        } catch {
            return Self.end(error)
        }
    }

    private static func end(_ error: StackError) -> OperationEnd {
        if case .halfDone(_, let made) = error {
            return .halfDone(
                EngineError(status: 400, message: error.message),
                made: made.map { SafeText(sanitizing: $0.line) }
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
