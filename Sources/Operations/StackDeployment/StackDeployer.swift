package import Basics
package import ClusterSession
package import Compose
package import Operations
import SwarmModel
import SwarmStore

/// Deploys a stack in the same order as Docker, sending only the changes.
///
/// Docker discovers a missing external object or a changed config midway and leaves a partial
/// deployment behind. This type checks for those errors before the first command.
package struct StackDeployer: Sendable {
    private let session: any ClusterSession

    package init(session: any ClusterSession) { self.session = session }

    /// Deploys a stack under a name, updating any existing stack with that name.
    ///
    /// - Parameters:
    ///   - stack: the parsed Compose files.
    ///   - name: the stack's name.
    ///   - options: the deployment options.
    ///   - isStopped: checked between steps, and returns true to stop.
    ///   - report: receives each step before it runs.
    /// - Returns: the stack's new and existing services, sorted by name.
    /// - Throws: the first error, or `stopped`. Completed steps are not undone.
    @discardableResult
    package func deploy(
        _ stack: ComposeStack,
        as name: String,
        options: StackOptions = StackOptions(),
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [ServiceID] {
        let request: StackRequest
        do throws(ComposeError) {
            request = try StackRequest(stack, as: name, options: options)
        } catch {
            throw .compose(error)
        }
        return try await deploy(
            try await request.lookedUp(in: session),
            isStopped: isStopped,
            report: report
        )
    }

    /// Deploys a request that was resolved for a plan, with exactly the images that the plan
    /// showed.
    ///
    /// - Parameters:
    ///   - request: the stack.
    ///   - isStopped: checked between steps, and returns true to stop.
    ///   - report: receives each step before it runs.
    /// - Returns: the stack's new and existing services, sorted by name.
    /// - Throws: the first error, or `stopped`. Completed steps are not undone.
    @discardableResult
    package func deploy(
        _ request: StackRequest,
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [ServiceID] {
        var (run, steps) = try await prepare(request, prunes: true, isStopped, report)
        let services = steps.services(resolver: run.resolver)
        warn(of: services, steps, report)
        for (index, step) in services.enumerated() {
            try await run.carryOut(step, before: services[(index + 1)...], isStopped, report)
        }
        // The stack no longer has the state that an unfinished deployment could be undone from.
        if let record = DeploymentRecord(of: request.name.text, in: steps.store) {
            report(
                .warning("this deployment replaces the unfinished one of \(record.progress.author)")
            )
            _ = try? await session.performUnlessCalledOff(record.removal)
        }
        await forgetAbandonedVolumes(steps)
        return run.services
    }

    private func warn(
        of services: [StackSteps.Step],
        _ steps: StackSteps,
        _ report: (StackEvent) -> Void
    ) {
        for note in steps.rolloutNotes(for: services) {
            switch note {
            case .lastStep, .endsCanary, .hazard: report(.warning(note.line.text))
            default: break
            }
        }
    }

    /// If this fails, `skep status` keeps reporting the service's volumes.
    private func forgetAbandonedVolumes(_ steps: StackSteps) async {
        for removal in steps.abandonedVolumes {
            _ = try? await session.performUnlessCalledOff(removal)
        }
    }

    /// Creates the networks, secrets and configs, and returns the services for a
    /// ``StagedDeployment``.
    ///
    /// - Throws: the first error.
    package func prepareWaves(
        _ request: StackRequest,
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [[DeploymentPlan.Item]] {
        let (run, steps) = try await prepare(request, prunes: false, { Task.isCancelled }, report)
        let all = steps.services(resolver: run.resolver)
        warn(of: all, steps, report)
        await forgetAbandonedVolumes(steps)
        let services = Dictionary(grouping: all, by: \.item.name)
        return try request.waves().map { wave in
            wave.map { DeploymentPlan.Item(name: $0, spec: services[$0]?.first?.command?.spec) }
        }
    }

    /// Checks the request, and runs the steps that come before the services.
    private func prepare(
        _ request: StackRequest,
        prunes: Bool,
        _ isStopped: () -> Bool,
        _ report: (StackEvent) -> Void
    ) async throws(StackError) -> (StackRun, StackSteps) {
        let snapshot = await session.snapshot()
        let store = snapshot.store
        var request = request
        request.facts.now = snapshot.now
        let steps = StackSteps(request, in: store)
        if let rejection = steps.rejection { throw rejection }
        for case .unknown(let warning) in steps.notes { report(.warning(warning)) }
        var run = StackRun(request, session: session, planned: store, resolver: steps.stored)
        let objects =
            (prunes ? steps.leftOvers : []) + steps.networks + steps.secrets + steps.configs
        // Services refer to objects that earlier steps create.
        let later = steps.services(resolver: nil)
        if (objects + later).contains(where: { $0.command != nil }) {
            await StackHistory.storeOutcomes(of: request.name.text, in: session)
        }
        for (index, step) in objects.enumerated() {
            let rest = objects[index...] + later
            try await run.carryOut(step, before: rest.dropFirst(), isStopped, report)
        }
        return (run, steps)
    }
}

/// A deployment in progress.
private struct StackRun {
    let request: StackRequest
    let session: any ClusterSession
    let options: RequestOptions
    /// The cluster state from which the steps were planned.
    private let planned: Store
    private(set) var resolver: StackResolver
    private(set) var services: [ServiceID] = []
    private var made: [StackMade] = []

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

    mutating func carryOut(
        _ step: StackSteps.Step,
        before rest: ArraySlice<StackSteps.Step>,
        _ isStopped: () -> Bool,
        _ report: (StackEvent) -> Void
    ) async throws(StackError) {
        if isStopped() {
            let left = lines(of: [step] + rest)
            // If the remaining steps change nothing, treat the deployment as complete.
            if !left.isEmpty { throw .stopped(left: left, unanswered: nil) }
        }
        if case .refused(let error) = step.item.change { throw afterwards(error) }
        if let event = event(for: step) { report(event) }
        guard let command = step.command else { return }
        do {
            let outcome = try await perform(command)
            for warning in outcome.warnings { report(.warning(warning)) }
            if case .updateService(_, _, let spec) = command, spec.marker?.kind == .supervise {
                report(.warning(Self.supervisionWarning(spec.name)))
            }
            record(step, outcome)
        } catch {
            if error == .calledOff {
                throw .stopped(left: lines(of: rest), unanswered: event(for: step)?.line)
            }
            let rejection = StackError.refused(action(of: step), error)
            let isService = step.item.kind == .service
            throw afterwards(isService ? request.located(rejection, of: step.item.name) : rejection)
        }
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
                return try await session.performUnlessCalledOff(
                    command,
                    options: options,
                    isRollback: request.record != nil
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
        for _ in 0..<40 {
            guard await session.snapshot().store.service(id)?.meta.version == version else { break }
            guard (try? await Task.sleep(for: .milliseconds(50))) != nil else { return nil }
        }
        let next = await renewed(command)
        return next == command ? nil : next
    }

    /// Returns the command with the service's current version, unless another client changed the
    /// spec.
    ///
    /// The swarm increments the version whenever it writes the status of the service's last update.
    /// Its automatic rollback can also coincide with an undo, which then still applies.
    private func renewed(_ command: ClusterCommand) async -> ClusterCommand {
        guard case .updateService(let id, _, let spec) = command,
            let service = await session.snapshot().store.service(id),
            service.spec == planned.service(id)?.spec
                || request.record != nil && service.isRolledBackBySwarm
                    && service.spec == planned.service(id)?.previousSpec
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
        case .createService:
            if let id = outcome.createdID.flatMap({ ServiceID($0) }) { services.append(id) }
        case .updateService(let id, _, _): services.append(id)
        default: break
        }
        guard let line = event(for: step)?.line,
            let undo = step.undo ?? step.command?.removal(of: outcome)
        else { return }
        made.append(StackMade(line: line, kind: step.item.kind, name: step.item.name, undo: undo))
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
        case .createService: ServiceID(id).map { .removeService($0) }
        default: nil
        }
    }
}
