import ClusterSession
import Operations
import SwarmModel
import SwarmStore

package struct PauseUpdates: Procedure {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package func run(in context: RunContext) async throws -> Outcome {
        let services = try await context.selection.services(names, where: UpdatePause.canPause)
        let requests = services.map { ServiceRequest(.pause, of: $0.id, by: .current()) }
        var context = context
        // A pause has nothing to wait for, so it needs no skep that stays.
        context.wait.isDetached = false
        return try await context.change("Pause the update of", requests) { _ in .done }
    }
}

package struct ResumeUpdates: Procedure {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package func run(in context: RunContext) async throws -> Outcome {
        let before = await context.session.snapshot()
        let known = ServiceSelection(in: before.store, context.progress)
        let services = try known.services(names, where: UpdatePause.isPaused)
        let requests = services.map { ServiceRequest(.resume, of: $0.id) }
        return try await context.change("Resume the update of", requests) { watch in
            var watch = watch
            let store = await context.session.snapshot().store
            let rolledBack = services.filter {
                store.service($0.id)?.userSpec.isSameRelease(as: $0.userSpec) == false
            }
            for service in rolledBack {
                watch.noteRollback(of: service, in: before)
                context.progress.warn("\(service.name): the update failed and is being rolled back")
            }
            var outcome = Outcome(reporting: try await context.wait.wait(for: watch))
            if !rolledBack.isEmpty { outcome.code = .failed }
            return outcome
        }
    }
}
