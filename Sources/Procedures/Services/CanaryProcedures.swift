import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

package struct PromoteCanary: Procedure {
    private let name: String
    private let isFull: Bool

    package init(_ name: String, isFull: Bool) {
        self.name = name
        self.isFull = isFull
    }

    package func run(in context: RunContext) async throws -> Outcome {
        var context = context
        context.wait.canaryStop = isFull ? .never : .atNextStep
        if let silence = context.wait.probe?.silence {
            throw RunError(refusing: "cannot promote \(name), because \(silence)")
        }
        let before = await context.session.snapshot().store
        let request = CanaryRequest(
            .promote(isFull: isFull),
            of: try await context.selection.subject(name)
        )
        return try await context.change("Promote", [request]) { watch in
            let store = await context.session.snapshot().store
            for service in watch.services.compactMap({ before.service($0.id) })
            where Self.hasLostRelease(service, in: store) {
                throw RunError("\(service.name): another client has aborted or replaced the canary")
            }
            return Outcome(reporting: try await context.wait.wait(for: watch))
        }
    }

    private static func hasLostRelease(_ canary: Service, in store: Store) -> Bool {
        canary.spec.canary != nil
            && store.service(canary.id)?.userSpec.isSameRelease(as: canary.userSpec) != true
    }
}

/// Rolls back a canary or an unfinished deployment.
package struct AbortRelease: Procedure {
    private let name: String

    package init(_ name: String) { self.name = name }

    package var title: String? { "rollout abort \(name)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let snapshot = await context.session.snapshot()
        let deployment = UnfinishedDeployment(of: name, in: snapshot.store, now: snapshot.now)
        if deployment?.hasLaterCanary == false {
            return try await context.rollBack(stack: name, to: .beforeUnfinished)
        }
        if let warning = snapshot.hiddenRecordsWarning { context.progress.warn(warning.english) }
        let request = CanaryRequest(.abort, of: try await context.selection.subject(name))
        return try await context.change("Abort", [request])
    }
}
