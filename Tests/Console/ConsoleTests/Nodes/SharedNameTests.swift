import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests commands after a node has left and rejoined under the same name.
struct SharedNameTests {
    private var live: LiveCluster
    private let old: NodeID
    private let new: NodeID

    init() throws {
        live = try LiveCluster(workers: 1, size: Size(columns: 200, rows: 50))
        var node = try live.node("node2")
        node.spec.labels = ["db": "true"]
        try live.perform(.updateNode(node.id, version: node.meta.version, spec: node.spec))
        try live.create("agent", replicas: nil)
        try live.perform(.leaveSwarm(node.id, force: false))
        try live.perform(.addNode(NewNode(hostname: "node2", role: .worker)))
        live.run(.seconds(30))
        old = node.id
        new = try #require(live.store.node(atHost: "node2")).id
    }

    @Test(arguments: [
        "drain node2", "promote node2", "rm node node2", "label node2 a=b", "describe node2",
        "tasks node2", "logs node2", "logs agent@node2", "request node2:80", "fault kill node2",
        "whatif kill node2",
    ])
    mutating func `a shared name is rejected with the IDs to choose from`(line: String) {
        live.command(line)
        #expect(live.text.contains("\(old) (down, worker)"))
        #expect(live.text.contains("\(new) (ready, worker)"))
    }

    @Test mutating func `a dialog shows a docker command with the ID`() {
        for (line, id) in [("drain", new), ("promote", new), ("rm node", old)] {
            live.command("\(line) \(id)")
            #expect(
                live.details.firstMatch(of: /\$ docker node [a-z -]+ (\w{25})/)?.1 == "\(id)"[...]
            )
            live.type("<esc>")
        }
    }

    @Test func `the status names the stale entry and the labels that the new entry lacks`() {
        let finding = live.findings.first { $0.id == old.description }
        #expect(finding?.message == "stale entry \(old)")
        #expect(finding?.reason == "the node rejoined as \(new), which lacks the labels db=true")
    }
}
