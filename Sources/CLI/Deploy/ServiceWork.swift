import Basics
import ClusterSession
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel
import SwarmStore
import Synchronization

/// Changes services with the same checks as the console's dialogs.
final class ServiceWork: Sendable {
    private struct CheckedChange {
        let service: Service
        /// The admitted command, or `nil` if the service needs no change.
        let command: ClusterCommand?
        let warnings: [String]
    }

    static let attempts = 5

    let session: any ClusterSession
    let progress: ProgressLine
    let accepted: [RiskAcceptance]
    private let options: RequestOptions
    /// Forecasts delay the changes of one command by at most a second, from the first forecast on.
    private let forecastDeadline = Mutex<ContinuousClock.Instant?>(nil)
    /// The specs that were sent, which the wait must find.
    private let sent = Mutex<[ServiceID: ServiceSpec]>([:])

    init(
        session: any ClusterSession,
        progress: ProgressLine,
        accepted: [RiskAcceptance] = [],
        options: RequestOptions = RequestOptions()
    ) {
        self.options = options
        self.accepted = accepted
        self.session = session
        self.progress = progress
    }

    /// Changes a service.
    ///
    /// Retries on a version conflict, because each step of a running update changes the service's
    /// version.
    ///
    /// - Returns: whether the service needed a change.
    /// - Throws: an error if the change is rejected.
    @discardableResult
    func change(_ service: Service, _ kind: ServiceChange.Kind)
        async throws -> Bool
    {
        var attempt = 1
        while true {
            let snapshot =
                attempt == 1
                ? await session.snapshot() : try await session.snapshot(showing: [service.id])
            guard let current = snapshot.store.service(service.id) else {
                throw Failure("\(service.name): the service no longer exists")
            }
            let change = ServiceChange(kind, of: current, by: .current(), in: snapshot)
            if let rejection = change.rejection { throw Failure("\(service.name): \(rejection)") }
            guard let requested = change.command else { return false }
            let (command, note) = try Admission(snapshot, accepting: accepted).admit(requested)
            if attempt == 1 {
                if let note { progress.warn(note.english) }
                for warning in change.warnings { progress.warn("\(service.name): \(warning)") }
                // Every moment before a pause lets the update replace more tasks.
                if kind != .pause { await warn(about: command, of: service, in: snapshot.store) }
                if case .rollback(let number) = kind, let rollback = change.rollback {
                    announce(rollback, of: current, isChosen: number != nil, in: snapshot.store)
                }
            }
            do throws(EngineError) {
                let outcome = try await session.performRecorded(
                    command,
                    options: options,
                    isRollback: change.rollback != nil
                )
                sent.withLock { $0[service.id] = command.spec ?? current.previousSpec }
                for warning in outcome.warnings { progress.warn("\(service.name): \(warning)") }
                return true
            } catch {
                attempt += 1
                guard error == .outOfSequence, attempt <= Self.attempts else {
                    throw Failure("\(service.name): \(error.message)")
                }
            }
        }
    }

    /// Makes ``watch(_:replicas:)`` report another client's later change as superseding this one.
    func noteSent(_ command: ClusterCommand) {
        guard let service = command.service else { return }
        sent.withLock { $0[service] = command.spec }
    }

    /// Checks several changes, so that none is sent if another would be rejected.
    private func check(_ changes: [(Service, ServiceChange.Kind)]) async throws -> [CheckedChange] {
        let snapshot = await session.snapshot()
        let admission = Admission(snapshot, accepting: accepted)
        return try changes.map { service, kind in
            let change = ServiceChange(kind, of: service, by: .current(), in: snapshot)
            if let rejection = change.rejection { throw Failure("\(service.name): \(rejection)") }
            return CheckedChange(
                service: service,
                command: try change.command.map { try admission.admit($0).command },
                warnings: change.warnings.map { "\(service.name): \($0)" }
            )
        }
    }

    /// Also rejects changes whose new tasks could start without their volumes.
    func checkWithVolumes(_ changes: [(Service, ServiceChange.Kind)]) async throws {
        let commands = try await check(changes).filter { change in
            change.service.spec.hasVolumes
                && !accepted.accepts(.data, service: change.service.name, node: "")
        }.compactMap(\.command)
        guard !commands.isEmpty else { return }
        let store = await session.snapshot().store
        let forecast = try await session.forecast(ForecastRequest(commands))
        for warning in ForecastWarning.all(in: forecast, before: store) where warning.kind == .data
        {
            let name = warning.service.map { ":\($0)" } ?? ""
            throw Failure(
                "\(warning.message). Add a constraint for its node, or --accept data\(name)."
            )
        }
    }

    /// Prints what the changes would do.
    func preview(_ changes: [(Service, ServiceChange.Kind)]) async throws -> CommandEnd {
        let checked = try await check(changes)
        for warning in checked.flatMap(\.warnings) { progress.warn(warning) }
        return await preview(commands: checked.compactMap(\.command))
    }

    /// In a console, shows what the changes would do and asks the user to confirm them.
    func confirm(_ changes: [(Service, ServiceChange.Kind)], _ verb: String) async throws {
        guard let console = HostingConsole.current, !changes.isEmpty else { return }
        _ = try await preview(changes)
        try await console.confirm("\(verb) \(changes.map(\.0.name).joined(separator: ", "))?")
    }

    /// Prints the fields that the commands would change, and their forecast.
    func preview(commands: [ClusterCommand]) async -> CommandEnd {
        let store = await session.snapshot().store
        guard !commands.isEmpty else {
            progress.note("No changes.")
            return .done
        }
        for command in commands {
            guard let service = command.service.flatMap({ store.service($0) }) else { continue }
            var changed = service
            changed.spec = command.spec ?? service.previousSpec ?? service.spec
            let fields = SpecDifference.between(service.userSpec, changed.userSpec) {
                store.network($0)?.name ?? $0.short
            }
            for field in fields {
                progress.note("\(service.name): \(field.summary)")
            }
        }
        let expected = await ExpectedResult(before: store, progress) { () throws(EngineError) in
            try await session.forecast(ForecastRequest(commands))
        }
        guard let expected else { return .done }
        for warning in expected.warnings { progress.warn(warning.message) }
        progress.note("expected result: \(expected.verdict.message)")
        return expected.forecast.rejections.isEmpty ? .done : .failed
    }

    private func announce(
        _ rollback: Rollback,
        of service: Service,
        isChosen: Bool,
        in store: Store
    ) {
        let changes = SpecDifference.between(service.userSpec, rollback.spec) {
            store.network($0)?.name ?? $0.short
        }
        var lines =
            [rollback.headline.english]
            + changes.map { "  \($0.summary)" }
        if !isChosen, let skipped = rollback.skippedText { lines.append(skipped.english) }
        for line in lines { progress.note("\(service.name): \(line)") }
    }

    /// Prints the warnings from a command's forecast, if the forecast is ready in time.
    private func warn(about command: ClusterCommand, of service: Service, in store: Store) async {
        guard let forecast = await forecast(command) else {
            return progress.note("\(service.name): the expected result is unknown")
        }
        // The cluster's own response reports a rejection.
        for warning in ForecastWarning.all(in: forecast, before: store)
        where warning.kind != .rejected {
            progress.warn(warning.message)
        }
    }

    private func forecast(_ command: ClusterCommand) async -> Forecast? {
        let deadline = forecastDeadline.withLock { deadline in
            let time = deadline ?? .now + .seconds(1)
            deadline = time
            return time
        }
        guard .now < deadline else { return nil }
        return await lastReport(until: deadline) { [session] report in
            if let forecast = try? await session.forecast(ForecastRequest([command])) {
                report(forecast)
            }
        }
    }

    /// Starts tracking the rollout of changed services.
    ///
    /// - Parameters:
    ///   - services: the services before the change.
    ///   - replicas: the desired replica counts, when waiting for a scale operation.
    /// - Returns: a tracker for the rollout of the services' current specs.
    /// - Throws: `CancellationError` if the task is canceled.
    func watch(
        _ services: [Service],
        replicas: [ServiceID: UInt64] = [:]
    ) async throws -> RolloutWatch {
        let snapshot = try await session.snapshot(showing: services.map(\.id), reporting: progress)
        return RolloutWatch(
            services.compactMap { snapshot.store.service($0.id) }.map { service in
                ServiceWatch(
                    service,
                    after: .change,
                    replicas: replicas[service.id],
                    now: snapshot.now
                )
                .expecting(sent.withLock { $0[service.id] }, of: service)
            }
        )
    }
}
