import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

struct ReplacedTaskTests {
    @Test func `a service is read again after one of its tasks has left a node`() throws {
        var mirror = EngineMirror()
        _ = try mirror.merge(Fixture.bytes("services"), to: .list(.services))
        _ = try mirror.merge(Fixture.bytes("tasks"), to: .list(.tasks))
        let task = try #require(mirror.store.allTasks.first { $0.isDesired })
        let node = try #require(task.nodeID)
        #expect(try mirror.merge(Fixture.bytes("tasks"), to: .tasksOn([node])).services.isEmpty)
        let difference = try mirror.merge(Array("[]".utf8), to: .tasksOn([node]))
        #expect(Array(difference.services) == [task.serviceID])
    }
}
