import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func cleanupContents() -> DialogContent {
        var contents = DialogContent(
            title: "Remove temporary changes",
            docker: "skep cleanup",
            verb: "Clean up"
        )
        let cleanup = MarkerCleanup(store)
        addServices(of: cleanup, to: &contents)
        for node in cleanup.nodes {
            let availability = node.userAvailability.rawValue
            contents.addLine(
                "The availability of node \(node.displayName) returns to \(availability)."
            )
        }
        contents.addLine(
            "Deletes the records of removed services, and the partial copies of failed volume moves."
        )
        contents.action = DialogAction(
            CleanUp(records: nil),
            forecast: .script(OperationDryRun { MarkerCleanup($0) })
        )
        return contents
    }

    /// Activates a node without skep's temporary constraints, for which Swarm would stop tasks.
    func addCleanup(activating node: Node, to contents: inout DialogContent) {
        addServices(of: MarkerCleanup(of: node, in: store), to: &contents)
        contents.rejection = nil
        contents.action = DialogAction(
            ActivateNodes([store.argument(for: node.id)]),
            plan: ActivateNodes.plan(for: [node], accepting: [], in: cluster.snapshot),
            forecast: .script(OperationDryRun { MarkerCleanup(of: node, in: $0) })
        )
    }

    private func addServices(of cleanup: MarkerCleanup, to contents: inout DialogContent) {
        for service in cleanup.services {
            contents.addLine(
                "Restores the original constraints and update config of service \(service.name)."
            )
        }
    }
}
