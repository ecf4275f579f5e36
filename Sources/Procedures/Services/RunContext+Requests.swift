import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import Stacks
import SwarmModel
import SwarmStore

// Shows the plans of requests, sends them and waits for the result.
extension RunContext {
    var options: RequestOptions { RequestOptions(sendsRegistryAuth: wait.sendsRegistryAuth) }

    /// Sends nothing unless all requests pass, except that it skips a service that holds a release.
    ///
    /// - Parameters:
    ///   - verb: The first word of a console's question.
    ///   - requests: The requests.
    ///   - skipsHeldServices: Whether the requests continue without a service that holds a release.
    ///   - lookups: What the registry has said about the new images.
    ///   - finish: Replaces the usual wait.
    /// - Returns: The outcome of the wait.
    /// - Throws: A rejection, a refusal or the engine's error.
    func change(
        _ verb: String,
        _ requests: [any ChangeRequest],
        skipsHeldServices: Bool = true,
        lookups: [String: ImageResponse] = [:],
        finish: ((RolloutWatch) async throws -> Outcome)? = nil
    ) async throws -> Outcome {
        let before = await session.snapshot()
        let inventories = await inventories(for: requests, in: before)
        var work = requests.map {
            (request: $0, plan: $0.plan(in: before, accepting: accepted, inventories: inventories))
        }
        var context = self
        if skipsHeldServices, !work.allSatisfy({ $0.plan.skipReason != nil }) {
            context.wait.skipped = work.compactMap(\.plan.skipReason)
            work.removeAll { $0.plan.skipReason != nil }
        }
        let plans = try work.map { try $0.plan.checked() }
        let joined = plans.filter(\.draft.joinsRollback).flatMap(\.draft.services).map(\.spec)
        let specs = plans.flatMap(\.commands).compactMap(\.spec) + joined
        try wait.checkDetaching(from: specs, in: before)
        context.wait.undoCommands = work.filter { !$0.plan.commands.isEmpty }.compactMap {
            ($0.request as? ServiceRequest)?.undoCommand(in: before.store)
        }
        let rollbacks = plans.flatMap(\.draft.rollbacks)
        if !rollbacks.isEmpty {
            try await wait.checkImages(
                of: rollbacks.map(\.spec),
                accepting: accepted,
                isDryRun: isDryRun
            )
        }
        let unpullable = specs.filter {
            lookups[$0.withoutMarker.task.container.image]?.rulesOutPull == true
        }
        try await wait.provideImages(of: unpullable, accepting: accepted, isDryRun: isDryRun)
        let end = await preview(plans, lookups, in: before.store)
        if isDryRun || progress.needsConfirmation { context.wait.skipped.forEach(progress.warn) }
        if isDryRun {
            return context.wait.skipped.isEmpty ? end : Outcome(refusing: context.wait.skipped)
        }
        let changed = plans.filter { !$0.commands.isEmpty }.map(\.draft.subject)
        if !changed.isEmpty {
            try await progress.confirm("\(verb) \(changed.joined(separator: ", "))?")
        }
        return try await reportingTemporaryConfigs(of: specs) {
            try await context.send(work, in: before.store, inventories, finish: finish)
        }
    }

    private func send(
        _ work: [(request: any ChangeRequest, plan: ChangePlan)],
        in store: Store,
        _ inventories: NodeInventories,
        finish: ((RolloutWatch) async throws -> Outcome)?
    ) async throws -> Outcome {
        var sent: [ServiceID: ServiceSpec] = [:]
        for (index, (request, plan)) in work.enumerated() {
            let applied: [ClusterCommand]
            do {
                applied = try await session.send(
                    plan,
                    of: request,
                    accepting: accepted,
                    inventories: inventories,
                    options: options,
                    progress
                )
            } catch {
                reportHalfway(work, at: index, in: store)
                throw error
            }
            for command in applied {
                if let id = command.service { sent[id] = command.resultingSpec(in: store) }
            }
            if let result = plan.draft.result { progress.note(result) }
        }
        let drafts = work.map(\.plan.draft)
        let watch = try await watch(
            drafts.flatMap(\.services),
            expecting: sent,
            work.map(\.request)
        )
        if let finish { return try await finish(watch) }
        return Outcome(reporting: try await wait.wait(for: watch))
    }

    /// Says how to finish or revert a change whose request at `index` has failed.
    private func reportHalfway(
        _ work: [(request: any ChangeRequest, plan: ChangePlan)],
        at index: Int,
        in store: Store
    ) {
        let changed = work[..<index].filter { !$0.plan.commands.isEmpty }
        guard !changed.isEmpty else { return }
        let rest = work[index...].filter { !$0.plan.commands.isEmpty }
        progress.warn("Changed: \(changed.map(\.plan.draft.subject).joined(separator: ", "))")
        progress.warn("Not changed: \(rest.map(\.plan.draft.subject).joined(separator: ", "))")
        let undo = changed.compactMap { ($0.request as? ServiceRequest)?.undoCommand(in: store) }
        // A second restart or undo would change the first services again.
        guard undo.count == changed.count else {
            return progress.warn(
                "To finish, run the command for the services that were not changed."
            )
        }
        progress.warn("To finish, run the command again.")
        progress.warn("To undo it, run: \(undo.map(\.text).uniqued().joined(separator: " && "))")
    }

    /// Names the services that still have a temporary update config when the work ends.
    func reportingTemporaryConfigs(
        of specs: [ServiceSpec],
        _ work: () async throws -> Outcome
    ) async throws -> Outcome {
        try Task.checkCancellation()
        var names = specs.filter(\.needsSupervision).map(\.name).uniqued()
        defer {
            let unwatched = specs.filter {
                $0.marker?.kind == .supervise && names.contains($0.name)
            }
            for name in unwatched.map(\.name).uniqued() {
                progress.warn(
                    "skep: if the update of \(name) fails, only skep wait \(name) or a console rolls it back"
                )
            }
            if !names.isEmpty {
                progress.warn(
                    "skep: a temporary update config stays on \(Amount.list(names)), and docker would use it for the next update. To remove it, run skep wait \(names.joined(separator: " "))"
                )
            }
        }
        do {
            let end = try await work()
            let store = await session.snapshot().store
            names.removeAll { store.service(named: $0)?.spec.needsSupervision != true }
            return end
        } catch {
            if !Task.isCancelled { names = [] }
            throw error
        }
    }

    private func inventories(for requests: [any ChangeRequest], in snapshot: ClusterSnapshot) async
        -> NodeInventories
    {
        let drafts = requests.compactMap { ($0 as? ServiceRequest)?.draft(in: snapshot) }
        return await NodeEngines.inventories(
            for: drafts.flatMap { $0.restartedServices(in: snapshot.store) },
            in: session
        )
    }

    private func preview(_ plans: [ChangePlan], _ lookups: [String: ImageResponse], in store: Store)
        async -> Outcome
    {
        let isComplete = isDryRun || progress.needsConfirmation
        for plan in plans {
            describe(plan, withFields: isComplete || !plan.draft.rollbacks.isEmpty, in: store)
        }
        let commands = plans.flatMap(\.simulatedWrites)
        if commands.isEmpty, isComplete { progress.note("No changes.") }
        // Every moment before a pause lets the update replace more tasks.
        guard commands.contains(where: { isComplete || $0.spec?.marker?.kind != .pause }),
            let expected = await forecast(commands, lookups, in: store, isComplete: isComplete)
        else { return .done }
        let known = plans.flatMap(\.warnings).map(\.text)
        // In a real run, the cluster's own response reports a rejection.
        for warning in expected.warnings
        where !known.contains(warning.text) && (isComplete || warning.cause != .rejected) {
            progress.warn(warning.message)
        }
        if isComplete { progress.note(expected.summary) }
        return expected.forecast.rejections.isEmpty
            ? .done : Outcome(refusing: expected.forecast.rejections)
    }

    private func describe(_ plan: ChangePlan, withFields: Bool, in store: Store) {
        let draft = plan.draft
        func named(_ text: LocalizedText) -> String { "\(draft.subject): \(text.english)" }
        for warning in plan.pins.map(\.english) + plan.warnings.map(\.message) {
            progress.warn(warning)
        }
        for line in draft.lines { progress.note(draft.namesServices ? line.english : named(line)) }
        for command in plan.commands where withFields {
            for line in command.changedFields(in: store) { progress.note(line) }
        }
        for line in draft.details + draft.rollbacks.compactMap(\.unpinnedWarning) {
            progress.note(named(line))
        }
    }

    /// A real run waits for its forecast for at most a second.
    private func forecast(
        _ commands: [ClusterCommand],
        _ lookups: [String: ImageResponse],
        in store: Store,
        isComplete: Bool
    ) async
        -> ExpectedResult?
    {
        // A forecast assumes that every image can be pulled.
        if let warning = ImageResponse.warning(
            aboutMissing: Set(lookups.filter { $0.value == .missing }.keys)
        ) {
            progress.warn(isComplete ? "The expected result is unknown: \(warning)" : warning)
            return nil
        }
        let request = ForecastRequest(commands)
        if isComplete {
            return await ExpectedResult(before: store, progress) { () throws(EngineError) in
                try await session.forecast(request)
            }
        }
        let forecast: Forecast? = await lastReport(until: .now + .seconds(1)) { [session] report in
            if let forecast = try? await session.forecast(request) { report(forecast) }
        }
        if forecast == nil { progress.note("the expected result is unknown") }
        return forecast.map { ExpectedResult($0, before: store) }
    }

    private func watch(
        _ services: [Service],
        expecting sent: [ServiceID: ServiceSpec],
        _ requests: [any ChangeRequest]
    ) async throws -> RolloutWatch {
        var replicas: [ServiceID: UInt64] = [:]
        var joined: Set<ServiceID> = []
        for case let request as ServiceRequest in requests {
            if case .scale(let count) = request.kind { replicas[request.id] = count }
            if [.stop, .start].contains(request.kind) {
                let spec = sent[request.id] ?? services.first { $0.id == request.id }?.spec
                replicas[request.id] =
                    (request.kind == .start ? spec?.stoppedCount : nil) ?? spec?.mode.replicas
            }
            if case .rollback = request.kind, sent[request.id] == nil { joined.insert(request.id) }
        }
        let snapshot = try await session.snapshot(showing: services.map(\.id), reporting: progress)
        let watches = services.compactMap { snapshot.store.service($0.id) }.map { service in
            let isChanged = sent[service.id] != nil || service.isPartlyStarted
            let unsent: ServiceWatch.WaitPurpose =
                joined.contains(service.id) ? .rollback : .presence
            var watch = ServiceWatch(
                service,
                after: isChanged ? .change : unsent,
                replicas: replicas[service.id],
                now: snapshot.now
            )
            if watch.occasion == .presence, !sent.isEmpty, service.spec.canary == nil {
                watch.role = .unchanged
            }
            return watch.expecting(sent[service.id], of: service)
        }
        return RolloutWatch(watches)
    }
}

extension ChangePlan {
    /// Why a command for several services continues without this one.
    fileprivate var skipReason: String? {
        guard draft.rejection == nil, let refusal = refusals.first,
            refusals.allSatisfy({ $0.override.kind == .release })
        else { return nil }
        return StackError.skipped(draft.subject, refusal).message
    }
}

extension ClusterCommand {
    fileprivate func changedFields(in store: Store) -> [String] {
        if case .updateNode(let id, _, let spec) = self, let node = store.node(id) {
            return SpecDifference.between(node.spec, spec).map {
                "\(node.displayName): \($0.summary)"
            }
        }
        guard let service = service.flatMap({ store.service($0) }),
            let spec = resultingSpec(in: store)
        else { return [] }
        let fields = SpecDifference.between(service.userSpec, spec.withoutMarker) {
            store.network($0)?.name ?? $0.short
        }
        return fields.filter { !$0.isInternal }.map { "\(service.name): \($0.summary)" }
    }
}

extension ServiceRequest {
    /// The command that reverts the request, given the cluster before it.
    fileprivate func undoCommand(in store: Store) -> QuotedCommand? {
        guard let service = store.service(id) else { return nil }
        switch kind {
        case .scale:
            return service.spec.mode.replicas.map { "skep scale \("\(service.name)=\($0)")" }
        case .stop: return service.stack.map { "skep stack start \($0)" }
        case .start: return service.stack.map { "skep stack stop \($0)" }
        case .image, .unresolvedImage, .environment, .resume:
            return "skep rollout undo \(service.name)"
        case .pause, .rollback, .restart, .labels: return nil
        }
    }
}
