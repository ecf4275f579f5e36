import Basics
import ClusterSession
import Console
import Operations
import Reports
import SwarmModel
import SwarmStore

extension SystemEnvironment {
    func rotate(
        _ rotation: DataRotation,
        isStopped: @escaping @Sendable () -> Bool,
        report: @escaping @Sendable (SafeText) -> Void
    ) async -> OperationOutcome {
        let data: [UInt8]
        do { data = try read(rotation.path).get() } catch { return .failed(error) }
        let wait = RolloutWait(
            session: session,
            progress: .forwarding(to: report),
            isStopped: isStopped
        )
        let store = await session.snapshot().store
        let run = RotationRun(rotation, data: data, in: store, describedBy: RolloutDescriber())
        var runner = OperationRunner(run, accepted: rotation.accepted)
        var loop: OperationLoop<RotationRun> = wait.loop()
        loop.abandonsRequests = true
        do {
            let result = try await wait.follow(&runner, in: loop)
            guard let failure = runner.failure else { return .done }
            let summary = rotation.summary(in: await session.snapshot().store)
            for line in result.reasons + [summary] { wait.progress.warn(line) }
            return .failed(EngineError(status: 400, message: "\(failure). \(summary)"))
        } catch {
            let left = runner.remaining.map { SafeText(sanitizing: "Updating service \($0)") }
            return .stopped(left: left, unanswered: nil)
        }
    }
}
