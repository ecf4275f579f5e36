import ClusterSession
import Compose
import Operations
package import Stacks

/// Deploys a stack's files.
package struct Deploy: Procedure {
    private let request: StackRequest
    private var pullsFirst = false
    /// Whether the request is prepared, and a console's page has shown its plan.
    private var isPreviewed = false

    package init(_ request: StackRequest, pullsFirst: Bool) {
        self.request = request
        self.pullsFirst = pullsFirst
    }

    package init(previewed request: StackRequest) {
        self.request = request
        isPreviewed = true
    }

    package var title: String? { "deploy \(request.name.text)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress, stack) = (context.session, context.progress, request.name.text)
        var runner = StackRunner(wait: context.wait)
        try await runner.waitForRemoval(of: stack)
        if isPreviewed {
            runner.wait.isDetached = canDetach(in: await session.snapshot())
            return try await runner.deploy(request)
        }
        var request = try await beforeAnyChange { try await self.request.prepared(in: session) }
        request.allowsNoEligibleNode = context.wait.allowsNoEligibleNode
        if progress.needsConfirmation {
            let plan = await PlanResponse(of: request, hasForecast: true, in: session, progress)
            if plan.rejection != nil { return plan.outcome }
            try progress.print(plan.response)
            try await progress.confirm("Deploy stack \(stack)?")
            request.expected = request.expected ?? plan.index
        }
        if pullsFirst {
            try await beforeAnyChange {
                try request.check(in: await session.snapshot().store)
                try await PullRunner(session: session, progress: progress).pull(for: request)
            }
        }
        return try await runner.deploy(request)
    }

    /// A console is there anyway, so it stays for a change that needs skep.
    private func canDetach(in snapshot: ClusterSnapshot) -> Bool {
        let store = snapshot.store
        return !request.waits && request.awaitedRuns(in: store).isEmpty
            && request.sentSpecs(in: store).allSatisfy {
                $0.reasonToStay(in: store, now: snapshot.now) == nil
            }
    }
}

/// The dry run of a deployment.
package struct PlanDeployment: Procedure {
    private let request: StackRequest
    private let hasForecast: Bool

    package init(_ request: StackRequest, hasForecast: Bool) {
        self.request = request
        self.hasForecast = hasForecast
    }

    package func run(in context: RunContext) async throws -> Outcome {
        let ready = try await request.prepared(in: context.session)
        return await PlanResponse(
            of: ready,
            hasForecast: hasForecast,
            in: context.session,
            context.progress
        ).outcome
    }
}
