import Basics
import Foundation
import LocalReplicas
import ProgramKit
import Replicas
import SuiteKit
import SwarmModel
import Testing

/// Tests a replica's environment: secrets, volumes, user and limits.
@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct ExtraSamplesTests {
    private func secret(_ path: String, _ text: String) -> ReplicaFile {
        let target = FileTarget(name: path, uid: "0", gid: "0", mode: 0o440)
        return ReplicaFile(path: path, target: target, isSecret: true, data: Array(text.utf8))
    }

    @Test func `secrets are in-memory files at their target paths, removed with the replica`()
        async throws
    {
        let kit = try await RuntimeKit()
        let script = """
            cat /run/secrets/db /etc/web/web.conf $SKEP_SECRETS/db
            stat -c %a /run/secrets/db
            echo $SKEP_FILES
            """
        let replica = kit.replica(script) {
            $0.files = [secret("/run/secrets/db", "hush\n"), secret("/etc/web/web.conf", "a=1\n")]
        }
        await kit.start(replica)
        #expect(await kit.reports.end(of: replica.task) == .ended(code: 0, error: ""))
        let lines = await kit.lines(of: replica)
        #expect(lines.dropLast() == ["hush", "a=1", "hush", "440"])
        let location = try #require(lines.last)
        #expect(location.hasSuffix("/\(replica.task)"))
        #expect(!FileManager.default.fileExists(atPath: location))
        #expect(!FileManager.default.fileExists(atPath: "/etc/web"))
        // The secret is not on disk, except where the replica printed it to its log.
        let state = kit.scratch.path + "/state"
        let search = try await Command(["grep", "-rlI", "-D", "skip", "hush", state]).run()
        #expect(search.output == "\(state)/replicas/\(replica.task)/log\n")
        await kit.runtime.removeEverything()
    }

    @Test func `a volume belongs to its node and outlives the replica`() async throws {
        let kit = try await RuntimeKit()
        let mount = Mount(kind: .volume, source: "data", target: "/skep-test/data")
        let script = "cat /skep-test/data/x; echo $SKEP_NODE >> $SKEP_MOUNT_SKEP_TEST_DATA/x"
        var found: [[String]] = []
        for (seed, node) in [(1, "node1"), (2, "node2"), (3, "node1")] as [(UInt64, String)] {
            let replica = kit.replica(script, seed: seed) {
                $0.node = node
                $0.container.mounts = [mount]
            }
            await kit.start(replica)
            _ = await kit.reports.end(of: replica.task)
            var lines = await kit.lines(of: replica)
            lines.removeAll { $0.hasPrefix("cat: ") }
            found.append(lines)
            await kit.runtime.remove(replica.task)
        }
        #expect(found == [[], [], ["node1"]])
        #expect(!FileManager.default.fileExists(atPath: "/skep-test"))
        await kit.runtime.removeEverything()
    }

    @Test func `each replica has an empty working directory, which is removed with it`()
        async throws
    {
        let kit = try await RuntimeKit()
        var directories: [String] = []
        for seed: UInt64 in [1, 2] {
            let replica = kit.replica("ls -A; echo private > file && pwd", seed: seed) {
                $0.container.directory = ""
                if seed == 2, geteuid() == 0 { $0.container.user = "daemon" }
            }
            await kit.start(replica)
            _ = await kit.reports.end(of: replica.task)
            directories += await kit.lines(of: replica)
        }
        #expect(Set(directories).count == 2)
        #expect(directories.allSatisfy { access($0 + "/file", F_OK) == 0 })
        await kit.runtime.removeEverything()
        #expect(directories.allSatisfy { access($0, F_OK) != 0 })
    }

    @Test func `runs as the service's user where permitted`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("id -u; id -g; echo $HOME; cat /run/secrets/db; pwd") {
            $0.container.user = "daemon"
            $0.container.directory = "/usr"
            var file = secret("/run/secrets/db", "hush\n")
            file.target.uid = "1"
            $0.files = [file]
        }
        let event = await kit.start(replica)
        if geteuid() == 0 {
            _ = await kit.reports.end(of: replica.task)
            #expect(await kit.lines(of: replica) == ["1", "1", "/usr/sbin", "hush", "/usr"])
        } else {
            guard case .refused(let message) = event else {
                Issue.record("\(event)")
                return
            }
            #expect(message.contains("only root"))
        }
        let nobody = kit.replica("id", seed: 2) { $0.container.user = "nosuchuser" }
        let message = "unable to find user nosuchuser: no matching entries in passwd file"
        #expect(await kit.start(nobody) == .refused(message))
        await kit.runtime.removeEverything()
    }

    @Test func `logs the limits that cannot be enforced`() async throws {
        let kit = try await RuntimeKit { $0.cgroup = "" }
        let replica = kit.replica("ulimit -n; exit 0") {
            $0.resources.limits = ResourceLimits(nanoCPUs: 500_000_000, memoryBytes: 1 << 26)
            $0.container.ulimits = [Ulimit(name: "nofile", soft: 77, hard: 88)]
        }
        await kit.start(replica)
        _ = await kit.reports.end(of: replica.task)
        let message = "skep: cannot enforce this replica's limits on processors, memory, swap"
        #expect(await kit.lines(of: replica) == [message, "77"])
        #expect(await kit.runtime.heldLimits == nil)
        await kit.runtime.removeEverything()
    }

    @Test func `reports health changes`() async throws {
        let kit = try await RuntimeKit()
        let flag = kit.scratch.path + "/well"
        let replica = kit.replica("exec sleep 900") {
            $0.files = [secret("/run/secrets/db", "hush\n")]
            $0.container.healthCheck = HealthConfig(
                test: ["CMD-SHELL", "cat /run/secrets/db; echo $SKEP_NODE; test -e \(flag)"],
                interval: .milliseconds(20),
                retries: 2
            )
        }
        await kit.start(replica)
        _ = await kit.reports.first(of: replica.task) { $0.record?.status == "unhealthy" }
        #expect(FileManager.default.createFile(atPath: flag, contents: nil))
        _ = await kit.reports.first(of: replica.task) { $0.record?.status == "healthy" }
        let records = await kit.reports.all(of: replica.task).dropFirst().map(\.record)
        #expect(records.map { $0?.status } == ["starting", "unhealthy", "healthy"])
        #expect(records.map { $0?.failingStreak } == [1, 2, 0])
        #expect(records.map { $0?.log.last?.exitCode } == [1, 1, 0])
        #expect(records.allSatisfy { $0?.log.last?.output == "hush\nnode1\n" })
        await kit.runtime.removeEverything()
    }

    @Test func `kills a hanging health check at its timeout`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("exec sleep 900") {
            $0.container.healthCheck = HealthConfig(
                test: ["CMD", "sh", "-c", "echo on; sleep 901 & sleep 902"],
                interval: .milliseconds(20),
                timeout: .milliseconds(600),
                retries: 1
            )
        }
        await kit.start(replica)
        let message = "Health check exceeded timeout (600ms): on\n"
        _ = await kit.reports.first(of: replica.task) {
            $0.record?.status == "unhealthy" && $0.record?.log.last?.output == message
        }
        _ = await kit.stop(replica)
        await Processes.wait(for: 0, of: replica.task)
        await kit.runtime.removeEverything()
    }
}

extension ReplicaReport.Event {
    fileprivate var record: HealthRecord? {
        if case .health(_, let record) = self { record } else { nil }
    }
}
