import ClusterSession
package import Operations
import POSIX
import Reports
import Stacks

/// Replaces a config or secret in one service after another.
package struct RotateData: Procedure, Hashable {
    package let rotation: DataRotation

    package init(_ rotation: DataRotation) { self.rotation = rotation }

    package var title: String? { "rotate \(rotation.name)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let data = try InputFile.read(rotation.path.expandingHome)
        let store = await context.session.snapshot().store
        let run = RotationRun(rotation, data: data, in: store, describedBy: RolloutDescriber())
        var runner = OperationRunner(run, accepted: rotation.accepted)
        var loop: OperationLoop<RotationRun> = context.wait.loop()
        loop.abandonsRequests = true
        guard let result = try? await context.wait.follow(&runner, in: loop) else {
            throw StackError.stopped(
                left: runner.remaining.map { "Updating service \($0)" },
                unanswered: nil
            )
        }
        guard let failure = runner.failure else { return .done }
        let summary = rotation.summary(in: await context.session.snapshot().store)
        var outcome = Outcome(RunError("\(failure). \(summary)"))
        outcome.lines = result.reasons + [summary]
        return outcome
    }
}
