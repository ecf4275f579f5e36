import Basics
import SwarmModel
import SwarmStore
import Testing

/// Applies random writes to a store and to plain dictionaries.
///
/// A failing test's argument is its seed.
@Suite struct StoreModelTests {
    @Test(arguments: UInt64(1)...40)
    func `a store returns the same results as plain dictionaries`(seed: UInt64) {
        var pair = StorePair(seed: seed)
        for round in 0..<300 {
            pair.writeOnce()
            pair.checkChanges()
            if round.isMultiple(of: 25) { pair.checkAll() }
        }
        pair.checkAll()
        pair.empty()
        pair.checkAll()
        #expect(pair.store.taskTally == TaskTally())
    }

    @Test(arguments: UInt64(1)...20)
    func `a copy is unaffected by later writes to the store`(seed: UInt64) {
        var pair = StorePair(seed: seed)
        for _ in 0..<100 { pair.writeOnce() }
        let copy = pair
        for _ in 0..<100 { pair.writeOnce() }
        pair.empty()
        copy.checkAll()
        pair.checkAll()
    }

    @Test func `OBJ-2 and OBJ-3 writes in one transaction share a version and a timestamp`() throws
    {
        var pair = StorePair(seed: 3)
        let service = pair.addService()
        let (one, two) = (pair.makeTask(of: service, slot: 1), pair.makeTask(of: service, slot: 2))
        pair.store.now = .zero + .seconds(5)
        pair.store.beginTransaction()
        pair.store.create(one)
        pair.store.create(two)
        let version = pair.store.version
        let metas = [one, two].compactMap { pair.store.task($0.id)?.meta }
        let meta = ObjectMeta(
            version: version,
            createdAt: .zero + .seconds(5),
            updatedAt: .zero + .seconds(5)
        )
        #expect(metas == [meta, meta])
        pair.store.now = .zero + .seconds(9)
        pair.store.beginTransaction()
        pair.store.raiseDesired(of: one.id, to: .shutdown)
        let changed = try #require(pair.store.task(one.id)?.meta)
        #expect(changed.version == version + 1)
        #expect(changed.createdAt == .zero + .seconds(5))
        #expect(changed.updatedAt == .zero + .seconds(9))
    }

    @Test func `writing an unchanged object has no effect`() throws {
        var pair = StorePair(seed: 4)
        let service = pair.addService()
        let task = pair.makeTask(of: service, slot: 1)
        pair.store.create(task)
        _ = pair.store.takeChanges()
        pair.store.beginTransaction()
        let stored = try #require(pair.store.task(task.id))
        pair.store.update(stored)
        pair.store.update(task)
        pair.store.create(task)
        pair.store.put(service)
        pair.store.raiseDesired(of: task.id, to: .ready)
        let isWritten = pair.store.update(task.id) { _ in false }
        #expect(!isWritten)
        #expect(pair.store.changes.isEmpty)
        #expect(pair.store.task(task.id) == stored)
    }

    @Test func `ignores writes to an object that does not exist`() {
        var pair = StorePair(seed: 5)
        let task = pair.makeTask(of: pair.addService(), slot: 1)
        _ = pair.store.takeChanges()
        pair.store.update(task)
        pair.store.raiseDesired(of: task.id, to: .shutdown)
        pair.store.remove(task.id)
        #expect(pair.store.changes.isEmpty)
        #expect(pair.store.task(task.id) == nil)
    }

    @Test func `LIF-3 the desired state can be raised but never lowered`() {
        var pair = StorePair(seed: 6)
        let task = pair.makeTask(of: pair.addService(), slot: 1)
        pair.store.create(task)
        pair.store.raiseDesired(of: task.id, to: .shutdown)
        pair.store.raiseDesired(of: task.id, to: .running)
        #expect(pair.store.task(task.id)?.desiredState == .shutdown)
    }

    @Test func `OBJ-6 name lookups are case-insensitive and follow renames`() {
        var pair = StorePair(seed: 7)
        var service = pair.addService(named: "Web")
        #expect(pair.store.service(named: "wEB")?.id == service.id)
        service.spec.name = "Shop"
        pair.store.put(service)
        #expect(pair.store.service(named: "web") == nil)
        #expect(pair.store.service(named: "shop")?.id == service.id)
        let heir = pair.addService(named: "SHOP")
        pair.store.remove(service.id)
        #expect(pair.store.service(named: "shop")?.id == heir.id)
    }
}
