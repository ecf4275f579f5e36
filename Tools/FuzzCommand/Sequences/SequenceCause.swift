@testable import Agreement
import Basics
@testable import CLI
import ClusterSession
import Hosting
import NodeAccess
import Operations
import SwarmModel
import SwarmStore

/// The last step that changed a swarm, which is responsible for the containers that start.
struct SequenceCause: Sendable {
    let step: SequenceStep
    let before: SequenceSwarm
    let output: [String]

    /// Returns why the guarantees allow a harm to the data, or `nil` if they do not.
    func excuse(for check: GuaranteeViolation.Check, in swarm: SequenceSwarm, engines: HostSession)
        async -> String?
    {
        if step.isDocker, step.name != "fix" { return "another client" }
        if step.acceptsDataLoss { return "--accept" }
        if swarm.writers?.isUnavoidable == true { return "Swarm restarted a crashed slot" }
        var found = await warnings(ofWriteIn: swarm, engines: engines)
        if let preview = step.preview {
            var copy = before
            let result = await InProcessCommand.run(preview, on: &copy, engines: engines)
            found += TypedWarning.all(in: result.output.drop { $0 != "{" }.joined())
        }
        let hasWarned = found.contains {
            $0.predicts(check, of: SequenceStack.main) && output.contains($0.message)
        }
        return hasWarned ? "typed warning" : nil
    }

    /// The JSON of a preview has only the warnings of the forecast, and not those of the write itself.
    private func warnings(ofWriteIn swarm: SequenceSwarm, engines: HostSession) async
        -> [TypedWarning]
    {
        let session = SequenceSession(before, engines: engines)
        let snapshot = session.snapshot()
        guard let old = snapshot.store.service(named: SequenceStack.main),
            let spec = swarm.main?.spec
        else { return [] }
        var requester = Requester()
        requester.inventories = await NodeEngines.inventories(for: [old], in: session)
        let plan = ChangePlan([old.updating(to: spec.withoutMarker)], by: requester, in: snapshot)
        let kinds: [Risk.Cause: String] = [.data: "data", .secondWriter: "writers"]
        return plan.warnings.map {
            TypedWarning(kind: kinds[$0.cause] ?? "", service: $0.service, message: $0.message)
        }
    }
}
