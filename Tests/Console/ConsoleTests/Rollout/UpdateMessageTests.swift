import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct UpdateMessageTests {
    @Test func `a paused update's message names the task's slot, node and error`() throws {
        var live = try LiveCluster(workers: 1)
        try live.create("web", replicas: 2)
        live.run(.seconds(20))
        try live.update("web") { $0.task.container.image = "web:crash" }
        live.run(.seconds(20))
        let service = try #require(live.store.services.first { $0.name == "web" })
        let message = try #require(service.updateStatus?.message)
        #expect(message.contains("due to failure or early termination of task "))
        live.command("rollout web")
        #expect(live.text.contains("Cause web."))
        #expect(live.text.contains(" on node"))
        #expect(live.text.contains("non-zero exit"))
        #expect(!live.text.contains(message))
    }
}
