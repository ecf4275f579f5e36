import Foundation
import LocalReplicas
import ProgramKit
import Replicas
import SuiteKit
import SwarmModel
import Testing

@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct ProcessRuntimeTests {
    @Test func `runs a command and reports its output and exit code`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("echo out; echo bad >&2; printf half; exit 7")
        guard case .started(let id, let pid, _) = await kit.start(replica) else {
            Issue.record("it did not start")
            return
        }
        #expect(id.count == 64)
        #expect(pid > 1)
        #expect(await kit.reports.end(of: replica.task) == .ended(code: 7, error: ""))
        var lines: [ReplicaLine] = []
        for await batch in await kit.runtime.lines(of: replica.task, follow: false, tail: nil) {
            lines += batch
        }
        #expect(Set(lines.map(\.text)) == ["out", "bad", "half"])
        #expect(lines.filter(\.isError).map(\.text) == ["bad"])
        await kit.runtime.removeEverything()
        #expect(!FileManager.default.fileExists(atPath: kit.scratch.path + "/state"))
    }

    @Test func `a failed start has docker's exit code and error message`() async throws {
        let kit = try await RuntimeKit()
        let missing = kit.replica("") {
            $0.container.command = ["nosuch"]
            // `PATH` entries that are not directories are skipped.
            $0.container.environment = ["PATH=/etc/passwd:/usr/bin:/bin"]
        }
        let message = #"exec: "nosuch": executable file not found in $PATH"#
        #expect(await kit.start(missing) == .ended(code: 127, error: message))
        let directory = kit.replica("", seed: 2) { $0.container.command = ["/tmp"] }
        let denied = #"exec: "/tmp": permission denied"#
        #expect(await kit.start(directory) == .ended(code: 126, error: denied))
        let empty = kit.replica("", seed: 3) { $0.container.command = [] }
        guard case .refused(let reason) = await kit.start(empty) else {
            Issue.record("a replica without a command was started")
            return
        }
        #expect(reason.contains("has no command"))
        #expect(await kit.runtime.known() == [missing.task, directory.task].sorted())
        await kit.runtime.removeEverything()
    }

    @Test func `sends the stop signal, then kills a replica that ignores it`() async throws {
        let kit = try await RuntimeKit()
        let polite = kit.replica("trap 'echo bye; exit 3' TERM; while :; do sleep 0.02; done")
        await kit.start(polite)
        // The shell's first child shows that it has reached the loop, so the trap is set.
        await Processes.wait(for: 2, of: polite.task)
        #expect(await kit.stop(polite) == .ended(code: 3, error: ""))
        #expect(await kit.lines(of: polite) == ["bye"])

        let deaf = kit.replica("trap '' TERM; echo on; while :; do sleep 0.02; done", seed: 2)
        await kit.start(deaf)
        for await _ in await kit.runtime.lines(of: deaf.task, follow: true, tail: nil) { break }
        let start = ContinuousClock.now
        #expect(await kit.stop(deaf, grace: .milliseconds(300)) == .ended(code: 137, error: ""))
        #expect(ContinuousClock.now - start >= .milliseconds(300))
        await kit.runtime.removeEverything()
    }

    @Test func `no child outlives its replica, even in another session`() async throws {
        let kit = try await RuntimeKit()
        let script = """
            (setsid sh -c "trap '' TERM HUP; sleep 900 & exec sleep 901" &)
            sleep 902 &
            echo ready
            wait
            """
        let replica = kit.replica(script)
        await kit.start(replica)
        await Processes.wait(for: 4, of: replica.task)
        #expect(await kit.stop(replica) == .ended(code: 143, error: ""))
        #expect(Processes.of(replica.task) == [])
        await kit.runtime.removeEverything()
    }

    @Test func `a replica that was never started stops immediately`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("sleep 900")
        await kit.runtime.bring(replica, to: .ready)
        _ = await kit.reports.first(of: replica.task) { $0 == .ready }
        #expect(await kit.stop(replica) == .ended(code: 0, error: ""))
        await kit.runtime.bring(replica, to: .running)
        await kit.runtime.remove(replica.task)
        #expect(await kit.runtime.known() == [])
        #expect(await kit.reports.all(of: replica.task) == [.ready, .ended(code: 0, error: "")])
        await kit.runtime.removeEverything()
    }

    @Test func `each replica gets its own address and port`() async throws {
        let kit = try await RuntimeKit()
        var endpoints: Set<ReplicaReport.Endpoint> = []
        for seed in 1...3 as ClosedRange<UInt64> {
            let replica = kit.replica("env; exec sleep 900", seed: seed) { $0.ports = [80, 443] }
            guard case .started(_, _, let own) = await kit.start(replica) else {
                Issue.record("it did not start")
                return
            }
            #expect(own.map(\.port) == [80, 443])
            for await _ in await kit.runtime.lines(of: replica.task, follow: true, tail: nil) {
                break
            }
            let lines = Set(await kit.lines(of: replica))
            let (address, port) = (own[0].address, own[0].localPort)
            #expect(address.hasPrefix("127."))
            let desired = [
                "HOST=\(address)", "PORT=\(port)", "PORT_80=\(port)",
                "PORT_443=\(own[1].localPort)", "SKEP_SERVICE=web", "SKEP_NODE=node1",
                "SKEP_TASK=\(replica.task)",
            ]
            #expect(lines.isSuperset(of: desired))
            endpoints.formUnion(own)
        }
        #expect(Set(endpoints.map(\.localPort)).count == 6)
        #expect(Set(endpoints.map(\.address)).count == 3)
        await kit.runtime.removeEverything()
    }

    @Test(arguments: ["$HOST", "0.0.0.0"])
    func `a replica that listens on its port is reachable`(address: String) async throws {
        let kit = try await RuntimeKit()
        let server = #"""
            my $server = IO::Socket::INET->new(
                Listen => 5, LocalAddr => $ARGV[0], LocalPort => $ENV{PORT}) or die $!;
            $| = 1;
            print "on\n";
            while (my $client = $server->accept) { print $client "hello\n"; close $client }
            """#
        let replica = kit.replica("exec perl -MIO::Socket::INET -e '\(server)' \(address)") {
            $0.ports = [80]
        }
        guard case .started(_, _, let endpoints) = await kit.start(replica) else {
            Issue.record("it did not start")
            return
        }
        for await _ in await kit.runtime.lines(of: replica.task, follow: true, tail: nil) { break }
        #expect(await kit.lines(of: replica) == ["on"])
        let location = "/dev/tcp/\(endpoints[0].address)/\(endpoints[0].localPort)"
        let result = try await Command(["bash", "-c", "exec 3<>\(location); cat <&3"]).run()
        #expect(result.output == "hello\n")
        await kit.runtime.removeEverything()
    }

    @Test func `starts and stops thirty replicas concurrently`() async throws {
        let kit = try await RuntimeKit()
        let replicas = (1...30).map { kit.replica("exec sleep 900", seed: $0) }
        for replica in replicas { await kit.runtime.bring(replica, to: .running) }
        for replica in replicas {
            let event = await kit.start(replica)
            guard case .started = event else {
                Issue.record("\(event)")
                continue
            }
        }
        for replica in replicas { await Processes.wait(for: 1, of: replica.task) }
        await kit.runtime.removeEverything()
        #expect(replicas.allSatisfy { Processes.of($0.task).isEmpty })
    }
}
