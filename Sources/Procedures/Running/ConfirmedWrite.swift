import Basics
package import ClusterSession
package import Operations
import Reports
import Sending
import Stacks
package import SwarmModel
import SwarmStore
import Synchronization

/// A write whose plan a dialog has shown.
///
/// The console follows its effect in the cluster.
package enum ConfirmedWrite: Hashable, Sendable {
    /// `rollbacks` has the specs that the whole plan returns to, so that a canary is never aborted in part.
    case command(AdmittedCommand, RequestOptions, rollbacks: [ServiceSpec])
    case creation(FileObjectKind, name: String, data: [UInt8])
    case editedSpec(ObjectReference, version: UInt64, SpecEdit)

    /// Sends the write and passes on the response, and then follows its effect for the history.
    ///
    /// If the task is canceled before the result is known, the entry ends as sent.
    package func run(
        in session: any ClusterSession,
        responding respond: (Result<CommandOutcome, EngineError>) -> Void
    ) async {
        // The console's own screens show the progress.
        let console = HostingConsole(session, on: RunChannel { _ in })
        let before = await session.snapshot()
        let recorder = HistoryRecorder()
        // The supervision of a rollout is part of the change that has started it.
        let response = await HistoryRecorder.$current.withValue(
            admitted?.isStep == true ? nil : recorder
        ) {
            () -> Result<CommandOutcome, EngineError> in
            do throws(EngineError) { return .success(try await send(to: session)) } catch {
                return .failure(error)
            }
        }
        respond(response)
        guard await recorder.hasEntry else { return }
        let outcome: Outcome
        do {
            _ = try response.get()
            outcome = try await effect(after: before, recorder, in: console)
        } catch is CancellationError {
            outcome = .sent
        } catch {
            outcome = Outcome(error)
        }
        await recorder.finish(outcome, console)
    }

    private var admitted: AdmittedCommand? {
        if case .command(let command, _, _) = self { command } else { nil }
    }

    /// Waits as the shell does, but only observes, because the console supervises every rollout.
    private func effect(
        after before: ClusterSnapshot,
        _ recorder: HistoryRecorder,
        in console: HostingConsole
    ) async throws -> Outcome {
        let (session, store) = (console.session, before.store)
        var command = admitted?.command
        if case .editedSpec(let reference, let version, let edit) = self {
            command = edit.command(for: reference, version: version, in: store)
        }
        guard let command, !command.affectedServices(in: store).isEmpty,
            command.spec?.marker?.kind != .pause
        else { return .done }
        guard let id = command.service, let spec = command.resultingSpec(in: store) else {
            // A drain or a kill has its effect when the stopped tasks are replaced.
            try await Task.sleep(for: before.pollingInterval * 4)
            while await recorder.hasOutage,
                await session.snapshot().now - before.now < Lease.timeout
            {
                try await Task.sleep(for: before.pollingInterval)
            }
            return .done
        }
        // A canary's result depends on its promotion, which is a change of its own.
        if spec.canary != nil { return .sent }
        let snapshot = try await session.snapshot(showing: [id])
        guard let service = snapshot.store.service(id) else { return .done }
        let watch = ServiceWatch(service, after: .change, now: snapshot.now)
        var runner = OperationRunner(RolloutWatch([watch.expecting(spec, of: service)]))
        runner.isReadOnly = true
        try await OperationLoop(session: session, progress: console).run(&runner)
        guard let end = runner.outcome, !runner.watch.hasTimedOut else { return Outcome(.timedOut) }
        return await Outcome(
            of: RolloutResult(
                outcome: RolloutResult.Outcome(end),
                services: runner.services,
                snapshot: session.snapshot()
            )
        )
    }

    package func send(to session: any ClusterSession) async throws(EngineError) -> CommandOutcome {
        switch self {
        case .command(let command, let options, let rollbacks):
            let warnings = try await Self.checkImages(of: command, options, rollbacks, in: session)
            var outcome = try await session.send(
                command,
                options: options,
                isRollback: !rollbacks.isEmpty
            )
            outcome.warnings += warnings
            return outcome
        case .creation(let kind, let name, let data):
            return try await session.submit(kind.creation(of: name, data: data))
        case .editedSpec(let reference, let version, let edit):
            return try await session.changeSpecRecorded(of: reference, version: version, by: edit)
        }
    }

    /// Returns the warnings, or throws if the nodes cannot get an image.
    private static func checkImages(
        of command: AdmittedCommand,
        _ options: RequestOptions,
        _ rollbacks: [ServiceSpec],
        in session: any ClusterSession
    ) async throws(EngineError) -> [String] {
        let warnings = Mutex<[String]>([])
        let channel = RunChannel { event in
            if case .line(let text, isWarning: true) = event {
                warnings.withLock { $0.append(text.string) }
            }
        }
        let wait = RolloutWait(session: session, progress: HostingConsole(session, on: channel))
        do {
            if !rollbacks.isEmpty, await !session.snapshot().source.isSimulated {
                try await wait.checkImages(of: rollbacks, accepting: [])
            }
            if options.resolvesImage, !command.isVerbatim, let spec = command.command.spec,
                await ImageResponse(spec.withoutMarker.task.container.image, from: session, options)
                    .rulesOutPull
            {
                try await wait.provideImages(of: [spec], accepting: [])
            }
        } catch {
            throw EngineError(status: 409, message: errorText(error))
        }
        return warnings.withLock { $0 }
    }
}
