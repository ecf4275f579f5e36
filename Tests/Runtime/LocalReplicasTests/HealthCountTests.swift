@testable import LocalReplicas
import Replicas
import SwarmModel
import Testing

@Suite struct HealthCountTests {
    private func check(_ change: (inout HealthConfig) -> Void = { _ in }) -> HealthConfig {
        var check = HealthConfig(test: ["CMD-SHELL", "true"], interval: .seconds(10))
        change(&check)
        return check
    }

    @Test func `three consecutive failures mean unhealthy and one success means healthy`() throws {
        var count = try #require(HealthCount(check(), isHealthy: nil))
        #expect(count.arguments == ["/bin/sh", "-c", "true"])
        let responses = [false, false, true, false, false, false, false, true]
        let changes = responses.map { count.take(succeeded: $0, after: .seconds(60)) }
        #expect(changes == [false, false, true, false, false, true, false, true])
        #expect(count.isHealthy == true)
    }

    @Test func `the start period ignores failures and probes more often`() throws {
        let slow = check {
            $0.startPeriod = .seconds(30)
            $0.startInterval = .seconds(2)
            $0.retries = 1
        }
        var count = try #require(HealthCount(slow, isHealthy: nil))
        #expect(count.pause(after: .seconds(5)) == .seconds(2))
        let early = count.take(succeeded: false, after: .seconds(29))
        #expect(!early)
        let first = count.take(succeeded: true, after: .seconds(29))
        #expect(first)
        #expect(count.pause(after: .seconds(29)) == .seconds(10))
        // The first success ended the start period.
        let second = count.take(succeeded: false, after: .seconds(29))
        #expect(second)
        #expect(count.isHealthy == false)
    }

    @Test func `skips replicas that have no health check`() {
        #expect(HealthCount(nil, isHealthy: nil) == nil)
        #expect(HealthCount(HealthConfig(test: ["NONE"]), isHealthy: nil) == nil)
        #expect(HealthCount(HealthConfig(), isHealthy: nil) == nil)
    }

    @Test func `writes cgroup limits as runc does`() {
        var resources = ResourceRequirements()
        #expect(ControlGroups.settings(resources) == [])
        let limits = ResourceLimits(nanoCPUs: 1_500_000_000, memoryBytes: 1 << 26, pids: 20)
        resources.limits = limits
        let settings = ControlGroups.settings(resources).map { "\($0.file) \($0.value)" }
        #expect(
            settings == [
                "cpu.max 150000 100000", "memory.max 67108864", "memory.swap.max 67108864",
                "pids.max 20",
            ]
        )
    }
}
