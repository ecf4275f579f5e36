import Agents
import Basics
import ClusterSession
import ContainerShell
import SwarmModel
import SwarmStore
import Testing

@testable import SwarmWorld

/// Tests that containers run their commands.
@Suite struct CommandTests {
    private func begin(
        _ driver: inout WorldDriver,
        _ name: String,
        _ arguments: [String],
        image: String = "alpine",
        change: (inout ServiceSpec) -> Void = { _ in }
    ) throws {
        var container = ContainerSpec(image: image)
        container.args = arguments
        var spec = ServiceSpec(name: name, task: TaskSpec(container: container))
        spec.task.restart = RestartPolicy(condition: .none)
        change(&spec)
        try driver.perform(.createService(spec))
        driver.run(.seconds(5))
    }

    private func log(_ driver: WorldDriver, _ name: String) throws -> [String] {
        let task = try #require(driver.tasks(name).first)
        return driver.world.logLines(of: task.id, from: .zero, to: driver.now, limit: nil).map(
            \.text
        )
    }

    @Test(
        arguments: [
            (["echo", "hello"], ["hello"], 0),
            (["sh", "-c", "echo a; echo b >&2; exit 3"], ["a", "b"], 3),
            (["cat", "/etc/hostname"], nil, 0), (["false"], [], 1), (["sleep", "1"], [], 0),
            (
                ["sh", "-c", "nosuch"],
                [
                    "sh: nosuch: not found (this container is simulated: run help to list "
                        + "its commands)"
                ], 127
            ),
            (["ping", "-c", "1", "docker.com"], nil, 0), (["ping", "-c", "1", "nosuch"], nil, 1),
        ] as [([String], [String]?, Int32)]
    )
    func `AGT-27 a command writes its log and exits with its exit code`(
        arguments: [String],
        lines: [String]?,
        code: Int32
    ) throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "job", arguments)
        let task = try #require(driver.tasks("job").first)
        #expect(task.state == (code == 0 ? .complete : .failed))
        #expect(task.status.container?.exitCode == code)
        let written = try log(driver, "job")
        if let lines { #expect(written == lines) } else { #expect(!written.isEmpty) }
    }

    @Test func `a loop logs as cluster time advances, including after save and restore`() throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "clock", ["sh", "-c", "while true; do date +%s; sleep 1; done"])
        let before = try log(driver, "clock")
        #expect((3...6).contains(before.count))
        var other = driver
        try other.restart()
        driver.run(.seconds(10))
        other.run(.seconds(10))
        let after = try log(driver, "clock")
        #expect(after.count == before.count + 10)
        #expect(try log(other, "clock") == after)
        let numbers = after.compactMap { Int($0) }
        #expect(zip(numbers, numbers.dropFirst()).allSatisfy { $1 - $0 == 1 })
    }

    @Test
    func `AGT-29 a command exits from its signal handler or is killed after the grace period`()
        throws
    {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "deaf", ["sleep", "1000"]) {
            $0.task.container.stopGracePeriod = .seconds(3)
        }
        try begin(
            &driver,
            "polite",
            ["sh", "-c", "trap 'echo bye; exit 4' TERM; while :; do sleep 1; done"]
        )
        for (name, code, time) in [("deaf", Int32(137), 3.9...4.6), ("polite", 4, 0.9...2.6)] {
            var spec = try driver.service(name).spec
            spec.mode = .replicated(replicas: 0)
            let service = try driver.service(name)
            let task = try #require(driver.running(name).first)
            let start = driver.now
            try driver.perform(
                .updateService(service.id, version: service.meta.version, spec: spec)
            )
            driver.run(atMost: .seconds(20)) { $0.store.task(task.id)?.isDead ?? true }
            let ended = driver.store.task(task.id)
            #expect(ended?.status.container?.exitCode == code, "\(name)")
            let seconds = Double((driver.now - start).nanoseconds) / 1e9
            #expect(time.contains(seconds), "\(name) took \(seconds)")
        }
    }

    @Test func `AGT-26 a health check runs in the container and sees its files`() throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "checked", ["sleep", "1000"]) {
            $0.task.container.healthCheck = HealthConfig(
                test: ["CMD-SHELL", "test -f /tmp/ok"],
                interval: .seconds(1),
                timeout: .seconds(1),
                retries: 20
            )
        }
        let task = try #require(driver.tasks("checked").first)
        #expect(task.state == .starting)
        let files = try #require(driver.world.agents.files(of: task.id))
        var changed = files
        try changed.write([], to: "/tmp/ok", at: WallTime(nanoseconds: 0))
        let changes = try BinaryCoder.encode(changed.edits(since: files))
        try driver.perform(.changeFiles(task.id, changes: changes))
        driver.run(.seconds(2))
        #expect(driver.store.task(task.id)?.state == .running)
        #expect(driver.rejection(of: .changeFiles(task.id, changes: [1])) != nil)
    }

    @Test func `AGT-26 a failing health check terminates the container`() throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "sick", ["sleep", "1000"]) {
            $0.task.container.stopGracePeriod = .seconds(1)
            $0.task.container.healthCheck = HealthConfig(
                test: ["CMD-SHELL", "exit 1"],
                interval: .seconds(1),
                timeout: .seconds(1),
                retries: 2
            )
        }
        driver.run(.seconds(5))
        let task = try #require(driver.tasks("sick").first)
        #expect(task.state == .failed)
        #expect(task.status.error.contains("unhealthy container"))
    }

    @Test func `network commands see the current state of the cluster`() throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try driver.perform(.createNetwork(NetworkSpec(name: "net")))
        let network = try #require(driver.store.network(named: "net")).id
        func join(_ spec: inout ServiceSpec) {
            spec.task.networks = [NetworkAttachmentSpec(target: network)]
        }
        let line =
            "while :; do wget -qO- http://web/ || true; ping -q -c1 web | grep received; sleep 2; done"
        try begin(&driver, "client", ["sh", "-c", line], change: join)
        #expect(try log(driver, "client").first?.hasPrefix("wget: bad address 'web'") == true)
        try begin(&driver, "web", [], image: "nginx", change: join)
        driver.run(.seconds(6))
        let lines = try log(driver, "client")
        #expect(lines.contains("<h1>Welcome to nginx!</h1>"))
        #expect(lines.last { $0.contains("received") }?.contains("1 packets received") == true)
    }

    @Test func `unknown commands fall back to the image's behavior, with a note in the log`() throws
    {
        var driver = try WorldDriver(managers: 1, workers: 1)
        try begin(&driver, "own", ["serve", "--fast"], image: "shop/web:1")
        try begin(&driver, "late", ["sh", "-c", "echo first; exec serve"], image: "shop/web:1")
        for name in ["own", "late"] { #expect(driver.running(name).count == 1, "\(name)") }
        #expect(
            try log(driver, "own").first
                == "(simulated) serve behaves as the image catalog describes shop/web:1"
        )
        let late = try log(driver, "late")
        #expect(
            late.prefix(2) == [
                "first", "(simulated) serve now behaves as described in the image catalog",
            ]
        )
        #expect(late.count > 2, "and the image's own lines follow")
    }

    @Test func `a cluster with an older rule set leaves commands to the image`() throws {
        var driver = try WorldDriver(managers: 1, workers: 1)
        driver.live(by: .second)
        try begin(&driver, "old", ["ping", "docker.com"])
        let task = try #require(driver.tasks("old").first)
        #expect(driver.world.agents.files(of: task.id) == nil)
    }
}
