import Operations
import Basics
import ClusterSession
import Localization
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the page that explains why a task died.
struct PostMortemTests {
    /// A service whose only replica died twice and is running again.
    private struct Ward {
        var builder = ClusterBuilder()
        let service: ServiceID
        let first: TaskID
        let second: TaskID

        init(_ state: TaskState = .failed, error: String = "task: non-zero exit (137)") {
            let node = builder.node("node1", role: .manager, leader: true)
            service = builder.service("web") {
                $0.task.resources.limits.memoryBytes = 64 << 20
            }
            first = builder.task(
                service,
                slot: 1,
                on: node,
                .failed,
                ago: .seconds(600),
                desired: .shutdown,
                error: "task: non-zero exit (1)"
            )
            second = builder.task(
                service,
                slot: 1,
                on: node,
                state,
                ago: .seconds(300),
                desired: .shutdown,
                error: error
            )
            builder.task(service, slot: 1, on: node, ago: .seconds(100))
        }
    }

    private static func exitState(_ json: String) throws -> ContainerExitState {
        ContainerExitState(inspection: try JSONValue(bytes: Array(json.utf8)), of: nil)
    }

    private func call(_ driver: inout ConsoleDriver) throws -> (task: TaskID, id: NodeCallID) {
        let calls = driver.takeEffects().compactMap { effect -> (TaskID, NodeCallID)? in
            guard case .askNodes(.postMortem(let task), let id) = effect else { return nil }
            return (task, id)
        }
        let first = try #require(calls.first)
        #expect(calls.count == 1)
        return first
    }

    /// The containers are as dockerd 20.10 reports them: each is `unhealthy` once it has exited.
    @Test(arguments: [
        (streak: 2, retries: 2, lastCode: 1, cause: TaskExitReport.Cause.unhealthy),
        (streak: 3, retries: 0, lastCode: 1, cause: .unhealthy),
        (streak: 3, retries: 2, lastCode: 137, cause: .unhealthy),
        (streak: 0, retries: 2, lastCode: 0, cause: .done),
        (streak: 2, retries: 30, lastCode: 1, cause: .done),
        (streak: 1, retries: 1, lastCode: 137, cause: .done),
    ])
    func `a complete task failed its health check only if the retries were used up`(
        streak: Int,
        retries: Int,
        lastCode: Int,
        cause: TaskExitReport.Cause
    ) throws {
        let ward = Ward(.complete, error: "")
        let container = try Self.exitState(
            """
            {"Config": {"Healthcheck": {"Retries": \(retries)}},
             "State": {"Status": "exited", "ExitCode": 0, "Health": {"Status": "unhealthy",
               "FailingStreak": \(streak), "Log": [{"ExitCode": \(lastCode), "Output": "db gone"}]}}}
            """
        )
        let cluster = ClusterState(ward.builder.snapshot, receivedAt: ward.builder.wall)
        let report = TaskExitReport(
            task: try #require(cluster.store.task(ward.second)),
            cluster: cluster,
            postMortem: PostMortem(container: .success(container), log: .success([]))
        )
        #expect(report.cause == cause)
        let page = PostMortemText(report: report, width: 200).lines()
            .flatMap(\.spans).map(\.text.string).joined()
        #expect(page.contains("unhealthy") == (cause == .unhealthy))
        #expect(cause == .done || page.contains("db gone"))
    }

    @Test func `queries the node when a live task dies while its page is open`() throws {
        var builder = ClusterBuilder()
        let node = builder.node("node1", role: .manager, leader: true)
        let id = builder.task(builder.service("web"), slot: 1, on: node)
        var driver = ConsoleDriver(builder)
        driver.command("why web.1")
        var snapshot = builder.snapshot
        var task = try #require(snapshot.store.task(id))
        task.status.state = .failed
        task.meta.version += 1
        snapshot.store.mirror(tasks: [task])
        driver.send(.snapshot(snapshot))
        #expect(try call(&driver).task == id)
    }

    @Test func `shows why a task is pending before why its predecessor died`() throws {
        var ward = Ward()
        ward.builder.task(
            ward.service,
            slot: 2,
            on: ward.builder.snapshot.store.nodes[0].id,
            .failed,
            ago: .seconds(90),
            desired: .shutdown
        )
        let waiting = ward.builder.task(
            ward.service,
            slot: 2,
            on: nil,
            .pending,
            ago: .seconds(9),
            error: "no suitable node"
        )
        var driver = ConsoleDriver(ward.builder)
        driver.command("why \(waiting)")
        #expect(driver.text.contains("Previous task"))
        #expect(!driver.text.contains("Placement"))
    }

    @Test func `reports an out-of-memory kill with the task's last log lines`() throws {
        let ward = Ward()
        var driver = ConsoleDriver(ward.builder)
        driver.command("why \(ward.second)")
        let call = try call(&driver)
        #expect(call.task == ward.second)
        #expect(driver.text.contains("loading from the node …"))
        let exitState = try Self.exitState(
            """
            {"State": {"Status": "exited", "ExitCode": 137, "OOMKilled": true, "Error": "",
            "StartedAt": "2026-01-31T12:00:00Z", "FinishedAt": "2026-01-31T12:00:03.5Z"},
            "HostConfig": {"Memory": 67108864}}
            """
        )
        let response = PostMortem(
            container: .success(exitState),
            log: .success(["heap \u{1B}[31mfull"])
        )
        driver.send(.nodes(call.id, .postMortem(response)))
        let text = driver.text
        for message in [
            "web.1 was killed: it exceeded its memory limit of 64M",
            "docker service update --limit-memory 128M web", "137: SIGKILL", "OOMKilled",
            "3.5s", "1 × task: non-zero exit (1)", "any: replaced after 5.0s", "heap",
        ] {
            #expect(text.contains(message), "\(message)")
        }
        #expect(!text.contains("Placement"))
        #expect(!text.contains("\u{1B}"))
        driver.type("<esc>")
        #expect(driver.takeEffects().contains(.stopAsking(call.id)))
        // A late response for a closed page is ignored.
        driver.send(.nodes(call.id, .postMortem(response)))
    }

    @Test func `explains a running task by its failed predecessor`() throws {
        let ward = Ward()
        var driver = ConsoleDriver(ward.builder)
        driver.command("why web.1")
        #expect(try call(&driver).task == ward.second)
    }

    @Test func `queries no node for a healthy task, and only once for a dead task`() throws {
        var builder = ClusterBuilder()
        let node = builder.node("node1", role: .manager, leader: true)
        let service = builder.service("web")
        builder.task(service, slot: 1, on: node)
        var driver = ConsoleDriver(builder)
        driver.command("why web.1")
        #expect(!driver.takeEffects().contains { if case .askNodes = $0 { true } else { false } })

        var ward = Ward()
        driver = ConsoleDriver(ward.builder)
        driver.command("why web.1")
        _ = try call(&driver)
        ward.builder.setStatus(ward.service, nil)
        driver.show(ward.builder)
        #expect(!driver.takeEffects().contains { if case .askNodes = $0 { true } else { false } })
    }

    @Test func `reports a node that does not respond and shows the remaining details`() throws {
        let ward = Ward(.orphaned, error: "")
        var driver = ConsoleDriver(ward.builder)
        driver.command("why \(ward.second)")
        let call = try call(&driver)
        let error = EngineError(status: 503, message: "no answer within 5 s")
        let response = PostMortem(container: .failure(error), log: .failure(error))
        driver.send(.nodes(call.id, .postMortem(response)))
        #expect(driver.text.contains("web.1 was lost with its node node1"))
        #expect(driver.text.contains("cannot be inspected: no answer within 5 s"))
        #expect(driver.text.contains("1 × task: non-zero exit (1)"))
    }

    @Test func `shows the output of a failed health check`() throws {
        let ward = Ward(error: "task: non-zero exit (137): dockerexec: unhealthy container")
        var driver = ConsoleDriver(ward.builder)
        driver.command("why \(ward.second)")
        let exitState = try Self.exitState(
            """
            {"State": {"Status": "exited", "ExitCode": 137, "StartedAt": "2026-01-31T12:00:00Z",
            "FinishedAt": "2026-01-31T12:00:30Z", "Health": {"Status": "unhealthy",
            "FailingStreak": 3, "Log": [{"Start": "2026-01-31T12:00:29Z",
            "End": "2026-01-31T12:00:30Z", "ExitCode": 7, "Output": "connection refused\\n"}]}}}
            """
        )
        let response = PostMortem(container: .success(exitState), log: .success([]))
        driver.send(.nodes(try call(&driver).id, .postMortem(response)))
        for message in [
            "web.1 was stopped: its health check failed", "failed 3 times in a row",
            "exit code 7", "connection refused", "no output",
        ] {
            #expect(driver.text.contains(message), "\(message)")
        }
    }

    @Test(arguments: [
        (0, "exited normally"), (126, "not executable"),
        (127, "not found"), (137, "SIGKILL"), (139, "SIGSEGV"), (143, "SIGTERM"),
        (159, "signal 31"),
    ])
    func `explains well-known exit codes`(code: Int32, message: String) {
        #expect(ExitMeaning.text(code)?.english.contains(message) == true)
    }

    @Test(arguments: [1, 2, 3, 42, 125, 128, 193])
    func `does not interpret application-specific exit codes`(code: Int32) {
        #expect(ExitMeaning.text(code) == nil)
    }

    @Test func `provides the same explanation as JSON`() throws {
        let ward = Ward()
        let question = try WhyQuestion(
            "\(ward.second)",
            in: ward.builder.snapshot,
            at: ward.builder.wall
        )
        #expect(question.deceased == ward.second)
        let error = EngineError(status: 404, message: "No such container: x")
        let end = question.end(PostMortem(container: .failure(error), log: .success(["bye"])))
        #expect(end["Cause"]?.text == "exit" || end["Cause"]?.text == "notStarted")
        #expect(end["Log"]?.elements == ["bye"])
        #expect(end["Missing"]?.elements == ["container: No such container: x"])
        #expect(end["Before"]?.elements.first?["Count"]?.integer == 1)
    }
}
