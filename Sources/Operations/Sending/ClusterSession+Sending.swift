import Stacks
import UncheckedWrites
import Basics
package import ClusterSession
package import Operations
package import SwarmModel
import SwarmStore
import Synchronization

/// The user that this process records as the author of its releases and changes.
package enum ReleaseAuthor {
    private static let lookup = Mutex<(@Sendable () -> String)?>(nil)

    /// Sets the lookup, which runs only when something is changed.
    package static func use(_ author: @escaping @Sendable () -> String) {
        lookup.withLock { $0 = author }
    }

    static var current: String? { lookup.withLock { $0 }?() }
}

extension ClusterSession {
    /// Sends a command and updates the stored history of the service's releases.
    ///
    /// See ``ReleaseBookkeeping`` for `isRollback`. `removesOrphans` reads all of skep's records, so a
    /// series of changes should set it only once.
    package func send(
        _ admitted: AdmittedCommand,
        options: RequestOptions = RequestOptions(),
        isRollback: Bool = false,
        removesOrphans: Bool = true,
        pause: ExitPause = { _ in (try? await Task.sleep(for: .milliseconds(250))) != nil }
    ) async throws(EngineError) -> CommandOutcome {
        if let title = admitted.title { await HistoryRecorder.current?.add(request: title) }
        let prepared = try await prepare(admitted, pause: pause)
        var resolved = await withDigest(prepared, options)
        if options.sendsRegistryAuth, await isRerunOnlyByLogin(resolved.command) {
            resolved.options.sendsRegistryAuth = false
        }
        let (command, options, warning) = await withLogin(resolved.command, resolved.options)
        var outcome = try await recordingReleases(
            around: command,
            isRollback: isRollback || admitted.command.startsRollback,
            isAutomatic: admitted.isAutomatic,
            removesOrphans: removesOrphans
        ) { () async throws(EngineError) in
            try await perform(command, options: options)
        }
        if let warning { outcome.warnings.append(warning) }
        if case .updateService(let id, let version, _) = command,
            admitted.preparations.contains(where: { $0.service == id })
        {
            // A wait that saw only the preparation would take it for another client's change.
            _ = await service(id, after: version)
        }
        return outcome
    }

    /// Writes or removes one of skep's own configs.
    func sendRecord(_ write: ClusterCommand) async throws(EngineError) {
        _ = try await perform(write)
    }

    func sendPreparation(_ write: ClusterCommand) async throws(EngineError) {
        _ = try await recordingReleases(around: write, removesOrphans: false) {
            () async throws(EngineError) in
            try await perform(write)
        }
    }

    /// Resolves the image of an update first, so that its release is recorded as it is sent.
    private func withDigest(_ command: ClusterCommand, _ options: RequestOptions) async -> (
        command: ClusterCommand, options: RequestOptions
    ) {
        guard options.resolvesImage, case .updateService(let id, let version, var spec) = command,
            let image = try? await resolveImage(spec.task.container.image, options: options)
        else { return (command, options) }
        spec.use(image)
        var options = options
        options.resolvesImage = false
        return (.updateService(id, version: version, spec: spec), options)
    }

    /// Whether an update leaves a finished run alone only if it keeps the stored credentials.
    private func isRerunOnlyByLogin(_ command: ClusterCommand) async -> Bool {
        let snapshot = await snapshot()
        guard let service = command.service.flatMap({ snapshot.store.service($0) }),
            let spec = command.spec,
            !spec.mode.isJob, service.userSpec.effect(of: spec.withoutMarker) != .replaced
        else { return false }
        return service.isRerunByLogin(in: snapshot.store, now: snapshot.now)
    }

    /// Gives a rollback the best registry credentials that skep may use.
    private func withLogin(
        _ command: ClusterCommand,
        _ options: RequestOptions
    ) async -> (command: ClusterCommand, options: RequestOptions, warning: String?) {
        // A login that goes with a stack file's spec is sent as docker sends it.
        let mayRenew = options.sendsRegistryAuth && !options.replacesSpec
        guard command.startsRollback || mayRenew else { return (command, options, nil) }
        let store = await snapshot().store
        let followsSwarm =
            command.service.flatMap { store.service($0) }?.isRolledBackBySwarm == true
        guard command.startsRollback || followsSwarm, let spec = command.resultingSpec(in: store)
        else { return (command, options, nil) }
        let login = await RollbackLogin(for: spec, sendsLogin: options.sendsRegistryAuth, in: self)
        var options = options
        options.sendsRegistryAuth = login == .sent
        return (
            login.keepingCredentials(in: command, store: store), options, login.warning(for: spec)
        )
    }

    /// Admits a command in the current state, and sends it.
    @discardableResult
    package func submit(
        _ command: ClusterCommand,
        by requester: Requester = Requester(),
        options: RequestOptions = RequestOptions(),
        removesOrphans: Bool = true
    ) async throws(EngineError) -> CommandOutcome {
        let plan = ChangePlan([command], by: requester, in: await snapshot())
        let admitted: [AdmittedCommand]
        do { admitted = try plan.admitted() } catch { throw error.engineError }
        return try await send(admitted[0], options: options, removesOrphans: removesOrphans)
    }

    /// Applies a spec that was edited as JSON and keeps the release history current.
    package func changeSpecRecorded(
        of reference: ObjectReference,
        version: UInt64,
        by edit: SpecEdit
    ) async throws(EngineError) -> CommandOutcome {
        func send() async throws(EngineError) -> CommandOutcome {
            try await changeSpec(of: reference, version: version, by: edit)
        }
        var command = await edit.command(for: reference, version: version, in: snapshot().store)
        if case .service(let id) = reference {
            let spec = try? JSONValue(bytes: Array(edit.after.utf8)).decoded(ServiceSpec.self)
            command = spec.map { .updateService(id, version: version, spec: $0) }
        }
        guard let command else { return try await send() }
        return try await recordingReleases(around: command, send)
    }

    /// Calls `send` to apply `command`, saving the service's release record before and removing
    /// obsolete records afterward.
    ///
    /// The change is sent even if the record cannot be written, because it may be urgent.
    private func recordingReleases(
        around command: ClusterCommand,
        isRollback: Bool = false,
        isAutomatic: Bool = false,
        removesOrphans: Bool = true,
        _ send: () async throws(EngineError) -> CommandOutcome
    ) async throws(EngineError) -> CommandOutcome {
        let snapshot = await snapshot()
        let bookkeeping = ReleaseBookkeeping(
            around: command,
            isRollback: isRollback,
            isAutomatic: isAutomatic,
            by: command.service == nil ? nil : ReleaseAuthor.current,
            in: snapshot.store,
            now: snapshot.now
        )
        var writeError: EngineError?
        do throws(EngineError) {
            if let write = bookkeeping.write { _ = try await perform(write) }
        } catch {
            writeError = error
        }
        if let record = DataRecord.write(before: command, in: snapshot.store, now: snapshot.now) {
            // Without the record, a later command says that the node is unknown.
            _ = try? await perform(record)
        }
        var outcome = try await send()
        await HistoryRecorder.current?.add(command, before: snapshot, in: self)
        // A conflict means that an earlier attempt or another skep has just written the record.
        if let writeError, writeError.status != 409 {
            outcome.warnings.append("the release history was not saved: \(writeError.message)")
        }
        guard writeError == nil else { return outcome }
        for removal in bookkeeping.removals { _ = try? await perform(removal) }
        if removesOrphans, command.changesServiceOrNode {
            var removedStack: String?
            if case .removeService(let id) = command {
                removedStack = snapshot.store.service(id)?.stack
            }
            try? await deleteRecordsOfRemovedServices(in: snapshot, excludedStack: removedStack)
        }
        return outcome
    }

    /// Records the releases that a wait has seen converge.
    ///
    /// A failure is ignored, because Swarm's task history usually shows the same.
    package func confirmReleases(of watches: [ServiceWatch], in snapshot: ClusterSnapshot) async {
        guard await writeGate.rejection == nil, snapshot.lostContact == nil else { return }
        let store = snapshot.store
        await watches.filter { $0.state == .done }.forEachAtOnce(
            atMost: snapshot.concurrentRequests
        ) { watch in
            if let label = ReleaseRecord.confirming(watch.id, in: store) {
                _ = try? await submitUnlessCanceled(label)
            } else if let service = store.service(watch.id), watch.hasRequestedRelease(of: service)
            {
                await rememberReleases(of: service, in: snapshot)
            }
        }
    }

    /// Labels the entries of a stack with their outcomes.
    ///
    /// After a failure, they are derived again.
    package func storeOutcomes(of stack: String, in snapshot: ClusterSnapshot) async {
        for update in StackLog(of: stack, in: snapshot.store, now: snapshot.now).outcomeUpdates {
            _ = try? await submitUnlessCanceled(update)
        }
    }

    private func rememberReleases(of service: Service, in snapshot: ClusterSnapshot) async {
        let record = ReleaseBookkeeping(remembering: service, in: snapshot.store, now: snapshot.now)
        guard let write = record.write, (try? await submitUnlessCanceled(write)) != nil else {
            return
        }
        for removal in record.removals { _ = try? await submitUnlessCanceled(removal) }
    }

    /// Removes the record of a maintenance, which also stops the skep that runs it.
    package func discardMaintenance() async throws(EngineError) {
        guard let record = MaintenanceRecord(in: await snapshot().store) else { return }
        try await submit(record.removal, by: Requester(.maintenance))
        await HistoryRecorder.current?.addWork(on: record.plan.stops.map(\.name), in: self)
    }
}
