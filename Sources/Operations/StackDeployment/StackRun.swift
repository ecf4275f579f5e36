import Basics
import ClusterSession
import Compose
import Operations
import SwarmModel
import SwarmStore

/// A deployment in progress.
struct StackRun: Sendable {
    let request: StackRequest
    let session: any ClusterSession
    let options: RequestOptions
    /// The cluster state from which the steps were planned.
    private let planned: Store
    private(set) var resolver: StackResolver
    /// The services that were created or updated, with the specs that were sent.
    private(set) var services: [(id: ServiceID, spec: ServiceSpec)] = []
    private var made: [CompletedStep] = []

    init(
        _ request: StackRequest,
        session: any ClusterSession,
        planned: Store,
        resolver: StackResolver
    ) {
        self.planned = planned
        self.request = request
        self.session = session
        options = RequestOptions(
            sendsRegistryAuth: request.options.sendsRegistryAuth,
            replacesSpec: true
        )
        self.resolver = resolver
    }

    /// Runs the steps in order, and sends independent ones together over a slow link.
    mutating func carryOut(
        _ steps: [StackSteps.Step],
        before later: [StackSteps.Step],
        _ isStopped: () -> Bool,
        _ report: (StackEvent) -> Void
    ) async throws(StackError) {
        let limit = await session.snapshot().concurrentRequests
        var rest = steps[...]
        while let first = rest.first {
            if isStopped() {
                let left = lines(of: rest + later)
                // If the remaining steps change nothing, treat the deployment as complete.
                if !left.isEmpty { throw .stopped(left: left, unanswered: nil) }
            }
            if case .refused(let error) = first.item.change { throw afterwards(error) }
            let batch = rest.prefix(max(1, rest.prefix(limit).prefix(while: isIndependent).count))
            rest = rest.dropFirst(batch.count)
            for event in batch.compactMap(event(for:)) { report(event) }
            let unanswered = try await send(batch.filter { $0.command != nil }, report)
            guard unanswered.isEmpty else {
                throw .stopped(
                    left: lines(of: rest + later),
                    unanswered: lines(of: unanswered).joined(separator: ", ")
                )
            }
        }
    }

    /// A later service can need a port that an update frees, and canaries must come last.
    private func isIndependent(_ step: StackSteps.Step) -> Bool {
        switch step.command {
        case .createService: true
        case .updateService(let id, _, let spec):
            spec.canary == nil
                && spec.endpoint?.ports ?? [] == planned.service(id)?.spec.endpoint?.ports ?? []
        default: step.item.change == .unchanged
        }
    }

    /// Sends the commands of the steps at once.
    ///
    /// - Returns: The steps whose response was not awaited, because the task was canceled.
    /// - Throws: The first error, after all responses have arrived.
    private mutating func send(_ steps: [StackSteps.Step], _ report: (StackEvent) -> Void)
        async throws(StackError) -> [StackSteps.Step]
    {
        let results = await steps.compactMap(\.command).mapAtOnce(atMost: steps.count) {
            [self] command -> Result<CommandOutcome, EngineError> in
            do throws(EngineError) { return .success(try await perform(command)) } catch {
                return .failure(error)
            }
        }
        var (failures, unanswered) = ([StackError](), [StackSteps.Step]())
        for (step, result) in zip(steps, results) {
            switch result {
            case .success(let outcome):
                for warning in outcome.warnings { report(.warning(warning)) }
                if case .updateService(_, _, let spec) = step.command,
                    spec.marker?.kind == .supervise
                {
                    report(.warning(Self.supervisionWarning(spec.name)))
                }
                record(step, outcome)
            case .failure(.canceled): unanswered.append(step)
            case .failure(let error):
                let rejection = StackError.refused(action(of: step), error)
                let isService = step.item.kind == .service
                failures.append(
                    isService ? request.located(rejection, of: step.item.name) : rejection
                )
            }
        }
        guard let failure = failures.first else { return unanswered }
        for other in failures.dropFirst() { report(.warning(other.message)) }
        throw afterwards(failure)
    }

    private static func supervisionWarning(_ service: String) -> String {
        "\(service): its last update had not finished, so Swarm's automatic rollback is off for this one. "
            + "skep rolls back instead while --wait, skep wait or a console is running."
    }

    /// Sends a command, and retries if the swarm itself updated the service concurrently.
    private func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        var command = await renewed(command)
        while true {
            do throws(EngineError) {
                return try await session.submitUnlessCanceled(
                    command,
                    by: request.requester(of: command),
                    options: options,
                    removesOrphans: services.isEmpty
                )
            } catch {
                guard error == .outOfSequence, let next = await retry(of: command) else {
                    throw error
                }
                command = next
            }
        }
    }

    /// Waits until the snapshot has the version that the engine has, and returns the command for it.
    private func retry(of command: ClusterCommand) async -> ClusterCommand? {
        guard case .updateService(let id, let version, _) = command else { return nil }
        // The snapshot of a large or distant swarm can be many seconds behind.
        let isBehind = await session.currentVersion(of: id).map { $0 != version } == true
        let deadline = ContinuousClock.now + .seconds(isBehind ? 120 : 2)
        while await session.snapshot().store.service(id)?.meta.version == version, .now < deadline {
            guard (try? await Task.sleep(for: .milliseconds(50))) != nil else { return nil }
        }
        let next = await renewed(command)
        return next == command ? nil : next
    }

    /// Returns the command with the service's current version, unless another client changed the
    /// spec.
    ///
    /// The swarm increments the version whenever it writes the status of the service's last update.
    private func renewed(_ command: ClusterCommand) async -> ClusterCommand {
        guard case .updateService(let id, _, let spec) = command,
            let service = await session.snapshot().store.service(id),
            service.spec == planned.service(id)?.spec
        else { return command }
        return .updateService(id, version: service.meta.version, spec: spec)
    }

    /// Attaches the completed steps to an error.
    private func afterwards(_ error: StackError) -> StackError {
        made.isEmpty ? error : .halfDone(error, made: made)
    }

    /// Returns Docker's progress lines for the steps that send a command.
    private func lines(of steps: some Sequence<StackSteps.Step>) -> [String] {
        steps.filter { $0.command != nil }.compactMap { event(for: $0)?.line }
    }

    private func event(for step: StackSteps.Step) -> StackEvent? {
        let item = step.item
        switch item.change {
        case .add, .succeed: return .creating(item.kind, item.name)
        case .change, .credentials, .resume:
            if case .updateService(let id, _, _) = step.command {
                return .updatingService(item.name, id)
            }
            return .updatingLabels(item.kind, item.name)
        case .unchanged: return item.kind == .service ? .unchangedService(item.name) : nil
        case .unreadable: return .notCompared(item.kind, item.name)
        case .leftOver(isPruned: true): return .removing(item.kind, item.name)
        case .fixed, .leftOver, .refused: return nil
        }
    }

    private func action(of step: StackSteps.Step) -> String {
        let object = "\(step.item.kind.rawValue) \(step.item.name)"
        switch step.item.change {
        case .add, .succeed: return "create \(object)"
        case .leftOver: return "remove \(object)"
        default: return "update \(object)"
        }
    }

    /// Records a completed step so that it can be undone.
    private mutating func record(_ step: StackSteps.Step, _ outcome: CommandOutcome) {
        resolver.record(step, outcome)
        switch step.command {
        case .createService(let spec):
            if let id = outcome.createdID.flatMap({ ServiceID($0) }) { services.append((id, spec)) }
        case .updateService(let id, _, let spec): services.append((id, spec))
        default: break
        }
        guard let line = event(for: step)?.line else { return }
        let before = step.item.kind == .service ? planned.service(named: step.item.name) : nil
        // A revert must not give the release of a canary to every task.
        let approved = before?.approvedRelease(in: planned, now: request.facts.now ?? planned.now)
        made.append(
            CompletedStep(
                line: line,
                delta: ServiceDelta(
                    before: approved?.spec ?? before?.userSpec,
                    after: step.command?.spec?.withoutMarker
                ),
                undo: step.undo ?? step.command?.removal(of: outcome)
            )
        )
    }
}

extension ClusterCommand {
    /// Returns the command that removes the object this command created, or `nil` if it created
    /// none.
    fileprivate func removal(of outcome: CommandOutcome) -> ClusterCommand? {
        let id = outcome.createdID ?? ""
        return switch self {
        case .createNetwork: NetworkID(id).map { .removeNetwork($0) }
        case .createSecret: SecretID(id).map { .removeSecret($0) }
        case .createConfig: ConfigID(id).map { .removeConfig($0) }
        default: nil
        }
    }
}
