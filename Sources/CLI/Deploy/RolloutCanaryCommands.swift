import ArgumentParser
import Basics
import ClusterSession
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel
import SwarmStore

/// `skep rollout promote NAME`: advances a canary.
struct RolloutPromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Advance a canary to its next step.",
        discussion: """
            Skips the rest of the current step's bake time and gates, and waits until the next \
            step's tasks are running. If a new task fails, skep aborts the canary and exits with 1.

            Examples:
              skep rollout promote shop
              skep rollout promote shop --full
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @Flag(help: "Skip all remaining steps, bake times and gates.")
    var full = false

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress, probe) { session, wait in
            if let silence = wait.probe?.silence {
                throw Failure("cannot promote \(name), because \(silence)")
            }
            let work = ServiceWork(session: session, progress: progress)
            if dryRun.isSet {
                return try await work.previewCanaries(of: name, .promote(isFull: full))
            }
            let services = try await work.changeCanaries(of: name, .promote(isFull: full))
            var watch = try await work.watch(services)
            let store = await session.snapshot().store
            for service in services where Self.hasLostRelease(service, in: store) {
                throw Failure("\(service.name): another client has aborted or replaced the canary")
            }
            watch.stopsAtCanaryStep = !full
            return try await output.finish(watch, waits: true, wait)
        }
    }

    private static func hasLostRelease(_ canary: Service, in store: Store) -> Bool {
        canary.spec.canary != nil
            && store.service(canary.id)?.userSpec.hasRelease(of: canary.userSpec) != true
    }
}

/// `skep rollout abort NAME`: rolls back a canary or an unfinished deployment.
struct RolloutAbortCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "abort",
        abstract: "Roll back a canary or an unfinished deployment.",
        discussion: """
            Returns the services of a canary to their last good release, and waits for the \
            rollback. If a deployment with --ordered or --atomic is running or was interrupted, \
            it undoes that deployment. Jobs are not rerun.

            Examples:
              skep rollout abort shop
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress, probe) { session, wait in
            let snapshot = await session.snapshot()
            let deployment = UnfinishedDeployment(of: name, in: snapshot.store, now: snapshot.now)
            if let deployment, !deployment.hasLaterCanary {
                let request = StackRollbackRequest(
                    name,
                    to: .beforeUnfinished,
                    accepting: risks.accept
                )
                let work = RollbackWork(request: request, wait: wait)
                let plan = try await work.preview(withAllWarnings: dryRun.isSet)
                return dryRun.isSet ? .done : try await work.run(plan, waits: true, output)
            }
            if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
            let specs = CanaryChange(
                .abort,
                of: ServiceWork.subject(name, in: snapshot.store),
                in: snapshot
            )
            .commands.compactMap { $0.resultingSpec(in: snapshot.store) }
            try await session.checkBuilds(of: specs, accepting: risks.accept, progress)
            let work = ServiceWork(session: session, progress: progress, accepted: risks.accept)
            if dryRun.isSet { return try await work.previewCanaries(of: name, .abort) }
            return try await output.finish(
                try await work.watch(try await work.changeCanaries(of: name, .abort)),
                waits: true,
                wait
            )
        }
    }
}

extension ServiceWork {
    fileprivate static func subject(_ name: String, in store: Store) -> ObjectReference {
        (try? ServiceSelection.one(name, in: store)).map { .service($0.id) } ?? .stack(name)
    }

    fileprivate func previewCanaries(of name: String, _ kind: CanaryChange.Kind) async throws
        -> CommandEnd
    {
        let snapshot = await session.snapshot()
        _ = try ServiceSelection.services([name], in: snapshot.store)
        let change = CanaryChange(kind, of: Self.subject(name, in: snapshot.store), in: snapshot)
        if let rejection = change.rejection { throw Failure("\(name): \(rejection)") }
        for line in change.warnings + change.lines { progress.note(line.english) }
        let admission = Admission(snapshot, accepting: accepted)
        return await preview(commands: try change.commands.map { try admission.admit($0).command })
    }

    /// Promotes or aborts the canaries of a service or stack.
    ///
    /// - Returns: the services of those canaries.
    fileprivate func changeCanaries(of name: String, _ kind: CanaryChange.Kind) async throws
        -> [Service]
    {
        var snapshot = await session.snapshot()
        let selected = try ServiceSelection.services([name], in: snapshot.store)
        let subject = Self.subject(name, in: snapshot.store)
        let canaries = Canary.all(of: selected, in: snapshot.store, now: snapshot.now)
        var pending = canaries.flatMap(\.members).map(\.service)
        if pending.isEmpty {
            let commands = CanaryChange(kind, of: subject, in: snapshot).commands
            pending = commands.compactMap { $0.service.flatMap { snapshot.store.service($0) } }
        }
        let services = pending
        for attempt in 1...Self.attempts {
            let change = CanaryChange(kind, of: subject, in: snapshot)
            if let rejection = change.rejection {
                if attempt == 1 { throw Failure("\(name): \(rejection)") }
                // Another skep has made the same change.
                if Canary.all(
                    of: pending.compactMap { snapshot.store.service($0.id) },
                    in: snapshot.store,
                    now: snapshot.now
                ).isEmpty {
                    return services
                }
            }
            if attempt == 1 {
                for line in change.warnings + change.lines + change.details
                    + change.unpinnedWarnings
                {
                    progress.note(line.english)
                }
            }
            let admission = Admission(snapshot, accepting: accepted)
            let commands = try change.commands.map { try admission.admit($0).command }
            pending = try await conflicts(sending: commands, for: kind).compactMap {
                snapshot.store.service($0)
            }
            // The wait completes a promotion that any of the services has accepted.
            if case .promote = kind, pending.count < commands.compactMap(\.service).count {
                return services
            }
            if pending.isEmpty, change.rejection == nil { return services }
            snapshot = try await session.snapshot(showing: services.map(\.id))
            if case .promote = kind,
                pending.contains(where: { snapshot.store.service($0.id)?.spec != $0.spec })
            {
                break
            }
        }
        throw Failure(
            "\(name): another client is changing the canary. Check skep rollout status \(name), and try again."
        )
    }

    /// Sends the commands, and returns the services whose version had changed.
    private func conflicts(sending commands: [ClusterCommand], for kind: CanaryChange.Kind)
        async throws
        -> [ServiceID]
    {
        var conflicts: [ServiceID] = []
        for command in commands {
            do throws(EngineError) {
                _ = try await session.performRecorded(command)
                if case .abort = kind { noteSent(command) }
            } catch {
                // Another skep has removed the service.
                if case .removeService = command, error.status == 404 { continue }
                guard error == .outOfSequence, let service = command.service else {
                    throw Failure(error.message)
                }
                conflicts.append(service)
            }
        }
        return conflicts
    }
}
