import Basics
import Scheduling
import SwarmModel
import Testing

@Suite struct DebounceTests {
    @Test func `SCH-10 a single commit schedules a run after 50 ms`() {
        var stage = Stage()
        #expect(stage.scheduler.nextDeadline == nil)
        stage.addNode()
        stage.announce()
        #expect(stage.scheduler.nextDeadline == .zero + .milliseconds(50))
    }

    @Test func `SCH-10 writes nothing before the run is due`() {
        var stage = Stage()
        stage.addNode()
        let task = stage.addTask(of: stage.addService())
        stage.announce()
        stage.advance(.milliseconds(49))
        stage.scheduler.timePassed(now: stage.now)
        stage.runOnce()
        #expect(stage.node(of: task) == nil)
        stage.advance(.milliseconds(1))
        stage.scheduler.timePassed(now: stage.now)
        stage.runOnce()
        #expect(stage.node(of: task) != nil)
    }

    @Test func `SCH-11 commits every 10 ms postpone each run by just over one second`() {
        var stage = Stage()
        let node = stage.addNode()
        var runs: [Int64] = []
        stage.announce()
        for step in 1...220 {
            stage.now = .zero + .milliseconds(step * 10)
            let task = stage.addTask(of: stage.addService(), slot: step)
            stage.announce()
            stage.runOnce()
            if stage.node(of: task) == node { runs.append(stage.now.nanoseconds / 1_000_000) }
        }
        // The run's own writes count as a commit, which starts the second period.
        #expect(runs == [1010, 2020])
    }

    @Test func `SCH-10 simultaneous commits count as one commit`() {
        var stage = Stage()
        _ = stage.addNodes(20)
        stage.announce()
        stage.advance(.milliseconds(30))
        _ = stage.addNodes(20)
        stage.announce()
        #expect(stage.scheduler.nextDeadline == .zero + .milliseconds(80))
    }
}
