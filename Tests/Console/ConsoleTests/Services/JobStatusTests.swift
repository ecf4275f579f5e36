import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests the status shown for jobs.
///
/// A job refills its slots whenever one of its tasks ends.
struct JobStatusTests {
    /// Returns a job that never restarts failed tasks, after it has run for a minute.
    private func job(_ mode: ServiceMode, _ command: [String]) throws -> LiveCluster {
        var live = try LiveCluster()
        try live.create("job", image: "alpine") {
            $0.mode = mode
            $0.task.container.environment = ["NODE={{.Node.Hostname}}"]
            $0.task.container.command = command
            $0.task.restart = RestartPolicy(condition: .none)
        }
        live.run(.seconds(60))
        live.command("services")
        return live
    }

    @Test func `JOB-8 tasks that fail concurrently are recreated indefinitely`() throws {
        let two = ServiceMode.replicatedJob(maxConcurrent: 2, totalCompletions: 2)
        var live = try job(two, ["sh", "-c", "sleep 3; exit 1"])
        let count = live.store.tasks(of: try live.service("job").id).count
        #expect(live.text.contains("✗ job failing"))
        live.command("why job")
        #expect(!live.text.contains("no new task starts until"))
        live.run(.seconds(30))
        #expect(live.store.tasks(of: try live.service("job").id).count > count)
    }

    @Test func `reports a finished job as complete and offers no placement`() throws {
        for mode in [.globalJob, ServiceMode.replicatedJob(maxConcurrent: 2, totalCompletions: 3)] {
            var live = try job(mode, ["true"])
            #expect(live.text.contains("● complete"))
            live.command("why job")
            #expect(live.text.contains("✓ The job is complete; any update reruns it"))
            #expect(!live.text.contains("Every node is eligible"))
        }
    }

    @Test func `a global job is not complete if its last task fails permanently`() throws {
        let command = "if [ $NODE = node3 ]; then sleep 20; exit 1; fi"
        var live = try job(.globalJob, ["sh", "-c", command])
        #expect(live.text.contains("✗ 1 not restarted"))
        live.command("tasks job")
        #expect(live.text.contains("job@node3"))
    }

    @Test func `the update dialog says that a job reruns, and there is no rollout`() throws {
        let mode = ServiceMode.replicatedJob(maxConcurrent: 2, totalCompletions: 4)
        var live = try job(mode, ["sleep", "1d"])
        live.command("restart job")
        #expect(live.text.contains("The job reruns from the start (total: 4, concurrent: 2)."))
        #expect(
            live.text.contains(
                "job: running job tasks are stopped, even if unfinished"
            )
        )
        #expect(!live.text.contains("stop-first"))
        live.type("<esc>")
        live.command("rollout job")
        #expect(live.text.contains("jobs have no rollout; showing the tasks instead"))
        #expect(live.text.contains("tasks of job"))
    }

    @Test func `a forecast lists each node of a global job and does not report convergence`() throws
    {
        var live = try job(.globalJob, ["sleep", "5"])
        live.command("restart job")
        for node in 1...5 {
            #expect(live.details.contains("job on node\(node) new on node\(node)"))
        }
        #expect(live.text.contains("jobs run until they complete"))
        #expect(!live.text.contains("Converges in"))
    }
}
