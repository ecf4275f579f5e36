import Basics
import Cells
import Localization
import Operations
import Procedures
import Reports

// Resumes and cancels unfinished operations.
extension ConsoleModel {
    func claim(named name: String) throws(PromptError) -> Claim {
        let all = cluster.map { Claim.all(in: $0.store, now: clusterNow) } ?? []
        guard let claim = all.first(where: { $0.isNamed(name) }) else {
            throw PromptError("no such operation: \(name)")
        }
        return claim
    }

    mutating func resume(_ claim: Claim, origin: SafeText) -> [ConsoleEffect] {
        confirm(
            SubcommandCall(ResumeOperation(claim.name), title: "Resume \(claim.name)"),
            lines: [claim.summary, "It continues with its original options."],
            origin: origin
        )
    }

    mutating func cancel(_ claim: Claim, origin: SafeText) -> [ConsoleEffect] {
        confirm(
            claim.cancellation,
            lines: [claim.summary, claim.effectOfCanceling],
            origin: origin
        )
    }
}

extension Claim {
    var cancellation: SubcommandCall {
        SubcommandCall(CancelOperation(name), title: "Cancel \(name)")
    }

    var summary: LocalizedText { "\(description): \(progress)" }
}
