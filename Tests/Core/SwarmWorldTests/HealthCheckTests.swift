import Agents
import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import SwarmWorld

/// Tests the health checks of services, and the rules that were added together with them.
@Suite struct HealthCheckTests {
    /// Runs one task with a health check for 30 s.
    private func run(
        _ test: String,
        image: String = "app",
        command: [String] = [],
        rules: RuleVersion = .newest
    ) throws -> (task: SwarmTask, record: HealthRecord?) {
        var driver = try WorldDriver(managers: 1, workers: 0)
        driver.live(by: rules)
        var spec = ServiceSpec(name: "web", task: TaskSpec(container: ContainerSpec(image: image)))
        spec.task.restart = RestartPolicy(condition: .none)
        spec.task.container.args = command
        spec.task.container.environment = ["MODE=live"]
        spec.task.container.stopGracePeriod = .seconds(1)
        spec.task.container.healthCheck = HealthConfig(
            test: ["CMD-SHELL", test],
            interval: .seconds(1),
            timeout: .seconds(2),
            retries: 2
        )
        try driver.perform(.createService(spec))
        driver.run(.seconds(30))
        try driver.restart()
        let task = try #require(driver.tasks("web").first)
        return (task, driver.world.agents.healthRecord(of: task.id, now: driver.now))
    }

    @Test(
        arguments: [
            ("exit 1", 1, ""), ("false", 1, ""),
            ("echo no database >&2; exit 3", 3, "no database\n"),
            ("[ \"$MODE\" = test ] || exit 1", 1, ""), ("test -f /run/secrets/key", 1, ""),
            ("test -e /nonexistent", 1, ""), ("sleep 5", -1, "Health check exceeded timeout (2s)"),
        ] as [(String, Int32, String)],
        [[], ["sleep", "1000"]]
    )
    func `AGT-26 a failing check stops the task with or without a command`(
        check: (test: String, code: Int32, output: String),
        command: [String]
    ) throws {
        let (task, record) = try run(check.test, command: command)
        #expect(task.isDead && task.milestones.running == nil)
        #expect(record?.status == "unhealthy")
        #expect(record?.failingStreak == 2)
        #expect(record?.log.map(\.exitCode) == [check.code, check.code])
        #expect(record?.log.last?.output == check.output)
    }

    @Test(arguments: [
        "pg_isready -U postgres || exit 1", "curl -f http://localhost:8080/health || exit 1",
        "test -f /var/run/nginx.pid", "cat healthy", "ps | grep -q [n]ginx", "kill -0 1",
        "bash -c ': > /dev/tcp/127.0.0.1/80' || exit 1", "nc -z localhost 80", "/healthcheck.sh",
        "sh check.sh", "grep -q ok /tmp/status", "which nginx", "a=(1 2) && exit 0",
    ])
    func `AGT-26 a check that depends on the image follows the image catalog`(test: String) throws {
        #expect(try run(test).task.state == .running)
        let (task, record) = try run(test, image: "app:unhealthy")
        #expect(task.isDead)
        #expect(record?.status == "unhealthy")
    }

    @Test func `AGT-26 a passing check replaces the failing check of the image`() throws {
        let (task, record) = try run("echo fine", image: "app:unhealthy")
        #expect(task.state == .running)
        #expect(record?.log.map(\.output) == Array(repeating: "fine\n", count: 5))
    }

    @Test func `earlier rules ignore the check of a service without a command`() throws {
        #expect(try run("exit 1", rules: .third).task.state == .running)
    }

    @Test(arguments: ["fluentd", "gelf", "awslogs", "splunk", "gcplogs", "none"])
    func `SCH-21 nodes have the built-in log drivers`(name: String) throws {
        var driver = try WorldDriver(managers: 1, workers: 0)
        var spec = ServiceSpec(name: "web", task: TaskSpec(container: ContainerSpec(image: "app")))
        spec.task.logDriver = DriverSpec(name: name)
        try driver.perform(.createService(spec))
        driver.run(.seconds(10))
        #expect(driver.running("web").count == 1)
    }

    @Test func `the nodes of a stored cluster gain the log drivers with the new rules`() throws {
        var driver = try WorldDriver(managers: 1, workers: 0)
        driver.live(by: .third)
        try driver.perform(.addNode(NewNode(hostname: "old", role: .worker)))
        var spec = ServiceSpec(name: "web", task: TaskSpec(container: ContainerSpec(image: "app")))
        spec.task.logDriver = DriverSpec(name: "gelf")
        spec.task.placement = Placement(constraints: ["node.hostname==old"])
        try driver.perform(.createService(spec))
        driver.run(.seconds(10))
        #expect(driver.tasks("web").map(\.state) == [.pending])
        driver.live(by: .newest)
        driver.run(.seconds(10))
        #expect(driver.running("web").count == 1)
    }
}
