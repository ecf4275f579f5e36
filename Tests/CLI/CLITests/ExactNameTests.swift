import Basics
import Procedures
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import CLI
@testable import Reports

struct ExactNameTests {
    @Test func `a change in a shell needs a whole name, or enough of an ID`() throws {
        var swarm = try TestSwarm(workers: 0)
        try swarm.create("db-backup")
        let store = swarm.world.store
        let id = try #require(store.service(named: "db-backup")).id.description
        let resolver = NameResolver(changing: swarm.snapshot, ProgressLine())
        for word in ["db", String(id.prefix(2))] {
            #expect(throws: PromptError.self) { try resolver.labelChange([word, "a=1"]) }
            #expect(throws: RunError.self) {
                try ServiceSelection(in: store, ProgressLine()).one(word)
            }
        }
        #expect(throws: PromptError.self) { try resolver.node("node") }
        #expect(try resolver.node("node1").displayName == "node1")
        #expect(try resolver.service(String(id.prefix(4))).name == "db-backup")
        #expect(try NameResolver(cluster: resolver.cluster).service("db").name == "db-backup")
    }
}
