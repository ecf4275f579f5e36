import Basics
import Scheduling
import SwarmModel
import SwarmStore
import Testing

/// Runs random scenarios on random clusters.
///
/// A failing test's argument is its seed.
@Suite struct RandomSchedulingTests {
    @Test(arguments: UInt64(1)...30)
    func `every placement matches the reference scheduler`(seed: UInt64) {
        compare(RandomLife(seed: seed), rounds: 20)
    }

    @Test(arguments: UInt64(1)...6)
    func `placements match the reference when small groups examine only some of many nodes`(
        seed: UInt64
    ) {
        compare(RandomLife(sparseSeed: seed), rounds: 12)
    }

    private func compare(_ beginning: RandomLife, rounds: Int) {
        var life = beginning
        for _ in 0..<rounds {
            life.happen()
            let groups = life.newGroups()
            var reference = ReferenceScheduler(store: life.stage.store, turns: life.turns)
            life.stage.announce()
            life.runOnce()
            // All pending groups run, oldest first. Groups without a spec version run last.
            for group in groups {
                reference.failures = life.failures(of: group.key)
                let error = reference.location(group.tasks)
                for id in group.tasks {
                    let (real, expected) = (life.stage.store.task(id), reference.store.task(id))
                    #expect(real?.nodeID == expected?.nodeID)
                    #expect(real?.state == expected?.state)
                    if expected?.nodeID == nil { #expect(real?.status.error == error) }
                }
            }
            life.turns = reference.turns
            life.check()
        }
    }

    @Test(arguments: UInt64(1)...12)
    func `a saved and restored scheduler behaves identically`(
        seed: UInt64
    ) throws {
        var life = RandomLife(seed: seed)
        for round in 0..<20 {
            life.happen()
            _ = life.newGroups()
            life.stage.announce()
            var twin = life
            let bytes = try BinaryCoder.encode(life.stage.scheduler)
            twin.stage.scheduler = try BinaryCoder.decode(Scheduler.self, from: bytes)
            #expect(try BinaryCoder.encode(twin.stage.scheduler) == bytes)
            twin.stage.scheduler.restore(from: twin.stage.store)
            life.stage.schedule()
            twin.stage.schedule()
            #expect(life.stage.store.allTasks == twin.stage.store.allTasks)
            #expect(life.stage.now == twin.stage.now)
            #expect(
                try BinaryCoder.encode(life.stage.scheduler)
                    == BinaryCoder.encode(twin.stage.scheduler)
            )
            if round.isMultiple(of: 2) { life = twin }
        }
    }

    @Test func `the same seed gives the same placements`() {
        let runs = (0..<2).map { _ in
            var life = RandomLife(seed: 77)
            for _ in 0..<30 {
                life.happen()
                _ = life.newGroups()
                life.stage.schedule()
            }
            return life.stage.store.allTasks
        }
        #expect(runs[0] == runs[1])
        #expect(runs[0].contains { $0.nodeID != nil })
    }
}
