import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct PrintedTableTests {
    private func rows(_ command: String, of name: String? = nil, in store: Store) throws
        -> [PrintedTable.Row]
    {
        try PrintedTable(
            command,
            of: name,
            in: ClusterSnapshot(of: store, now: store.now),
            at: WallTime(nanoseconds: 0)
        ).rows
    }

    @Test func `the tasks include the last one of a dead service, and can be limited to a stack`()
        throws
    {
        var live = try LiveCluster()
        try live.create("shop_web") { $0.labels[StackLabel.namespace] = "shop" }
        try live.create("worker", image: "plain:crash") {
            $0.task.restart = RestartPolicy(maxAttempts: 1)
        }
        live.run(.seconds(60))
        #expect(
            try rows("tasks", in: live.store).map { $0.cells[0] } == ["shop_web.1", "worker.1"]
        )
        #expect(try rows("tasks", of: "shop", in: live.store).map { $0.cells[0] } == ["shop_web.1"])
    }

    @Test func `a field keeps the characters that a cell cannot show`() throws {
        var builder = ClusterBuilder()
        let node = builder.node("node1", role: .manager, leader: true)
        builder.change(node) { $0.spec.labels = ["note": "a\nb\tc"] }
        let fields = try #require(rows("nodes", in: builder.store).first).fields
        #expect(fields.first { $0.key == "Labels" }?.value == "note=a\nb\tc")
    }
}
