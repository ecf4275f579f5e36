import Basics
import SwarmModel
import SwarmStore
import Testing

@Suite struct LookupTests: ObjectLookup {
    private var fixture = ListFixture()
    var store: Store { fixture.store }

    @Test mutating func `STO-8 finds an object by its ID, its exact name or an ID prefix`() throws {
        let web = fixture.service("web")
        for reference in [web.id.description, "web", web.id.short] {
            #expect(try service(reference).id == web.id)
        }
        for reference in ["WEB", ""] {
            #expect(throws: EngineError.notFound("service", reference)) { try service(reference) }
        }
        let first = fixture.task(of: web, slot: 1)
        #expect(try task("web.1.\(first.id)").id == first.id)
    }

    @Test mutating func `rejects a hostname that two nodes share`() {
        _ = fixture.node("twin")
        _ = fixture.node("twin")
        let expected = EngineError(status: 400, message: "node twin is ambiguous (2 matches found)")
        #expect(throws: expected) { try node("twin") }
    }

    @Test mutating func `counts the tasks that report an error before they start`() {
        let web = fixture.service("web")
        var task = fixture.task(of: web, slot: 1, state: .preparing)
        #expect(store.tally(of: web.id).withStartError == 0)
        task.status.error = "context deadline exceeded"
        fixture.store.update(task)
        #expect(store.tally(of: web.id).withStartError == 1)
        task.status.state = .rejected
        fixture.store.update(task)
        #expect(store.tally(of: web.id).withStartError == 0)
    }
}
