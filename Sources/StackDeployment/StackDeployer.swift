package import Basics
package import ClusterSession
package import Compose
import Operations
import SwarmModel
import SwarmStore

/// Brings a cluster to what a stack says, in docker's order, and sends only what is new.
///
/// Docker finds out on the way that an external object is missing or that a config has changed,
/// and leaves behind what it had made by then. Here all that is looked at before the first command.
package struct StackDeployer: Sendable {
    private let session: any ClusterSession

    package init(session: any ClusterSession) { self.session = session }

    /// Deploys the stack under a name; a stack of that name is updated.
    ///
    /// - Parameters:
    ///   - stack: what was read from the files.
    ///   - name: the stack's name.
    ///   - options: how it is deployed.
    ///   - isStopped: asked between two steps whether to go no further.
    ///   - report: gets each step before it is carried out.
    /// - Returns: the stack's services, new and old, in order of their names.
    /// - Throws: the first refusal, or `stopped`; what was done until then stays.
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

    /// Deploys what was looked up for a plan: the very images that it showed.
    ///
    /// - Parameters:
    ///   - request: the stack.
    ///   - isStopped: asked between two steps whether to go no further.
    ///   - report: gets each step before it is carried out.
    /// - Returns: the stack's services, new and old, in order of their names.
    /// - Throws: the first refusal, or `stopped`; what was done until then stays.
    @discardableResult
    package func deploy(
        _ request: StackRequest,
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [ServiceID] {
        let store = await session.snapshot().store
        let steps = StackSteps(request, in: store)
        if let refusal = steps.refusal { throw refusal }
        for case .unknown(let warning) in steps.notes { report(.warning(warning)) }
        var run = StackRun(request, session: session, planned: store, resolver: steps.stored)
        let objects = steps.leftOvers + steps.networks + steps.secrets + steps.configs
        // Services refer to what was made before them.
        let later = steps.services(resolver: nil)
        if (objects + later).contains(where: { $0.command != nil }) {
            await StackHistory.storeOutcomes(of: request.name.text, in: session)
        }
        for (index, step) in objects.enumerated() {
            let rest = objects[index...] + later
            try await run.carryOut(step, before: rest.dropFirst(), isStopped, report)
        }
        let services = steps.services(resolver: run.resolver)
        for (index, step) in services.enumerated() {
            try await run.carryOut(step, before: services[(index + 1)...], isStopped, report)
        }
        return run.services
    }
}

/// One deployment on its way.
private struct StackRun {
    let request: StackRequest
    let session: any ClusterSession
    let options: RequestOptions
    /// The cluster for which the steps were made.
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
            // What is left changes nothing: then it is as good as done.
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
            let refusal = StackError.refused(action(of: step), error)
            let isService = step.item.kind == .service
            throw afterwards(isService ? request.located(refusal, of: step.item.name) : refusal)
        }
    }

    private static func supervisionWarning(_ service: String) -> String {
        "\(service): its last update had not finished, so Swarm's automatic rollback is off for this one. "
            + "skep rolls back instead while --wait, skep wait or a console is running."
    }

    /// Sends a command; once more where the swarm has written something at this very moment.
    private func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        var command = await renewed(command)
        while true {
            do throws(EngineError) {
                return try await session.performUnlessCalledOff(command, options: options)
            } catch {
                let next = await renewed(command)
                guard error == .outOfSequence, next != command else { throw error }
                command = next
            }
        }
    }

    /// The command with the version that its service has by now, unless somebody has changed it.
    ///
    /// The swarm itself writes how a service's last update goes.
    private func renewed(_ command: ClusterCommand) async -> ClusterCommand {
        guard case .updateService(let id, _, let spec) = command,
            let service = await session.snapshot().store.service(id),
            service.spec == planned.service(id)?.spec
        else { return command }
        return .updateService(id, version: service.meta.version, spec: spec)
    }

    /// The reason with what was made until then.
    private func afterwards(_ error: StackError) -> StackError {
        made.isEmpty ? error : .halfDone(error, made: made)
    }

    /// What steps would send, in docker's words.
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

    /// Remembers what was made.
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
    /// What removes the object that the command has created; `nil` if it has created none.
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
