import Basics
import ClusterSession
import Console
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// Changes services in the same way as the console's dialogs.
struct ServiceWork: Sendable {
    private static let attempts = 5

    let session: any ClusterSession
    let progress: ProgressLine

    init(session: any ClusterSession, progress: ProgressLine) {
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
    func change(_ service: Service, _ kind: ServiceChange.Kind, announces: Bool = false)
        async throws -> Bool
    {
        var attempt = 1
        while true {
            let snapshot =
                attempt == 1
                ? await session.snapshot() : try await session.snapshot(showing: [service.id])
            let change = ServiceChange(kind, of: service.id, in: snapshot)
            if let refusal = change.refusal { throw Failure("\(service.name): \(refusal)") }
            guard let command = change.command else { return false }
            if attempt == 1 {
                for warning in change.warnings { progress.warn("\(service.name): \(warning)") }
                if announces {
                    for line in change.details { progress.note("\(service.name): \(line)") }
                }
            }
            do throws(EngineError) {
                let outcome = try await session.performRecorded(command)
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
        let snapshot = try await session.snapshot(showing: services.map(\.id), telling: progress)
        return RolloutWatch(
            services.compactMap { snapshot.store.service($0.id) }.map { service in
                ServiceWatch(
                    service,
                    after: .change,
                    replicas: replicas[service.id],
                    now: snapshot.now
                )
            }
        )
    }
}
