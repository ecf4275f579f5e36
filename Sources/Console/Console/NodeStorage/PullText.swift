import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel

/// Renders the progress of an image pull on each node.
struct PullText {
    let pull: StorageState.Pull
    let cluster: ClusterState

    private var run: PullRun { pull.run }

    func lines() -> [Line] {
        var text = Description()
        let image = run.imagePull.image
        if run.isComplete {
            text.respond("All nodes have \(image), so an update will not wait for a pull", .ok)
        } else {
            text.respond(
                "\(run.done) of \(Amount.count(run.total, "node")) have \(image)",
                run.isOver ? .bad : .progress
            )
        }
        if pull.update != nil {
            text.line(Line("  The update starts when all nodes have the image.", .accent))
        }
        text.section("Nodes")
        var table = TextColumns(["NODE", "IMAGE"])
        for node in run.imagePull.nodes {
            let (message, role) = summary(for: run.steps[node])
            table.add([Span(cluster.nodeName(node), .accent), Span(message, role)])
        }
        for line in table.lines { text.line(line) }
        return text.lines
    }

    private func summary(for step: PullStep?) -> (LocalizedText, StyleRole) {
        switch step {
        case nil: (run.isOver ? "not pulled" : "queued", .dim)
        case .pulling(_, 0)?: ("starting", .progress)
        case .pulling(let done, let total)?:
            (
                "\(done * 100 / total)% of \(Amount.bytes(total))",
                .progress
            )
        case .byTask(let reason)?:
            ("pulling with a task because the engine is unreachable: \(reason)", .progress)
        case .there(isNew: true)?: ("pulled", .ok)
        case .there(isNew: false)?: ("already present", .ok)
        case .passedOver(let reason)?: ("skipped: \(reason)", .dim)
        case .failed(let reason)?: (LocalizedText(named: reason), .bad)
        }
    }
}
