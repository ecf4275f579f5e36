import Basics
import ClusterSession
import Console
import Localization
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// Creates a new config or secret and switches all services that use the old one to it.
struct DataRotating {
    let session: any ClusterSession
    let rotation: DataRotation

    /// Runs the rotation one service at a time, and stops at the first error or on request.
    ///
    /// - Parameters:
    ///   - contents: the data of the new object, or the error from reading it.
    ///   - isStopped: checked between steps, and returns true to stop.
    ///   - report: receives each step before it runs.
    /// - Returns: the outcome of the rotation.
    func execute(
        _ contents: Result<[UInt8], EngineError>,
        isStopped: @Sendable () -> Bool,
        report: @Sendable (SafeText) -> Void
    ) async -> OperationOutcome {
        let name = rotation.newName
        let store = await session.snapshot().store
        let users = rotation.users(in: store)
        let creation = "Creating \(rotation.kind.rawValue) \(name)"
        let lines = [creation] + users.map { "Updating service \($0.name) (id: \($0.id))" }
        var next = 0
        // Reports the next step, or returns false if the rotation was stopped.
        func begins() -> Bool {
            if isStopped() { return false }
            report(SafeText(sanitizing: lines[next]))
            next += 1
            return true
        }
        func end(unanswered: String? = nil) -> OperationOutcome {
            .stopped(
                left: lines[next...].map { SafeText(sanitizing: $0) },
                unanswered: unanswered.map { SafeText(sanitizing: $0) }
            )
        }
        do throws(EngineError) {
            let bytes = try contents.get()
            guard begins() else { return end() }
            let made = try await session.submitUnlessCanceled(
                rotation.creation(with: bytes, in: store)
            )
            guard let id = made.createdID else {
                throw EngineError(
                    status: 0,
                    message: "the cluster did not return the ID of the new object"
                )
            }
            for service in users {
                guard begins() else { return end() }
                do throws(EngineError) {
                    try await move(service.id, to: id)
                } catch {
                    if error == .canceled { throw error }
                    throw EngineError(
                        status: error.status,
                        message:
                            "\(name) was created, but \(service.name) still uses the old version: "
                            + error.message
                    )
                }
            }
            return .done
        } catch {
            return error == .canceled ? end(unanswered: lines[next - 1]) : .failed(error)
        }
    }

    /// Uses the latest spec, because another client may change the service at the same time.
    private func move(_ id: ServiceID, to object: String) async throws(EngineError) {
        guard let service = await session.snapshot().store.service(id) else { return }
        _ = try await session.submitUnlessCanceled(
            rotation.update(of: service, to: object),
            by: Requester(accepting: rotation.accepted)
        )
    }
}
