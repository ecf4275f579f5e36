package import Basics
package import ClusterSession
package import Compose
package import Operations
package import SwarmModel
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
        let resolved = try await request.lookedUp(in: session)
        return try await send(resolved, isStopped: isStopped, report: report).map(\.id)
    }

    /// Deploys exactly the images that the plan showed, and returns the specs that it sent.
    ///
    /// - Throws: the first error, or `stopped`. Completed steps are not undone.
    package func send(
        _ request: StackRequest,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [(id: ServiceID, spec: ServiceSpec)] {
        var (run, steps) = try await prepare(request, prunes: true, isStopped, report)
        let services = steps.services(resolver: run.resolver)
        warn(of: services, steps, report)
        try await run.carryOut(services, before: [], isStopped, report)
        // The stack no longer has the state that an unfinished deployment could be undone from.
        if let record = DeploymentRecord(of: request.name.text, in: steps.store) {
            if UnfinishedDeployment(of: record.stack, in: steps.store, now: steps.now) != nil {
                let author = record.progress.author
                report(.warning("this deployment replaces the unfinished one of \(author)"))
            }
            _ = try? await session.submitUnlessCanceled(record.removal, by: request.requester())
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
            _ = try? await session.submitUnlessCanceled(removal)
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
            wave.map {
                DeploymentPlan.Item(
                    name: $0,
                    spec: services[$0]?.first?.command?.spec,
                    replacing: steps.store.service(named: $0)
                )
            }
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
        for note in steps.keptSettings { report(.warning(note.line.text)) }
        var run = StackRun(request, session: session, planned: store, resolver: steps.stored)
        let objects =
            (prunes ? steps.leftOvers : []) + steps.networks + steps.secrets + steps.configs
        // Services refer to objects that earlier steps create.
        let later = steps.services(resolver: nil)
        if (objects + later).contains(where: { $0.command != nil }) {
            await StackHistory.storeOutcomes(of: request.name.text, in: session)
        }
        // An update records its service's history itself, but a later wave may never start.
        let untouched = later.filter { $0.command == nil || request.rollout.isStaged }
        await session.rememberFailingReleases(of: untouched.map(\.item.name))
        try await run.carryOut(objects, before: later, isStopped, report)
        return (run, steps)
    }
}
