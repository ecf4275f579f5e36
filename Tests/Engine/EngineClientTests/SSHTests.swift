import ClusterSession
import POSIX
import Basics
import ClusterSession
import Foundation
import Hosting
import ProgramKit
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Tests `ssh://` addresses with a fake `ssh` program.
@Suite(.optIn(.system), .serialized) struct SSHTests {
    /// Relays stdin and stdout to a Unix socket, as `docker system dial-stdio` does.
    private static let relay = """
        use IO::Socket::UNIX; use IO::Select;
        my $s = IO::Socket::UNIX->new(Peer => $ARGV[0]) or exit 1;
        my $all = IO::Select->new(\\*STDIN, $s);
        while (my @ready = $all->can_read) { for my $h (@ready) {
          my $n = sysread($h, my $b, 65536) or exit 0;
          my $to = $h == $s ? \\*STDOUT : $s; my $at = 0;
          while ($at < $n) { $at += syswrite($to, $b, $n - $at, $at) // exit 0 }
        } }
        """

    /// Writes a program named `ssh` and returns an environment that has it on the `PATH`.
    private func environment(_ script: String, in directory: URL) throws -> [String: String] {
        let file = directory.appending(path: "ssh")
        try ("#!/bin/sh\n" + script).write(to: file, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: file.path
        )
        return ["PATH": directory.path + ":/usr/bin:/bin"]
    }

    @Test func `each connection runs a non-interactive ssh`() async throws {
        let served = try await ServedEngine.start()
        let calls = served.directory.appending(path: "calls")
        let script = served.directory.appending(path: "relay.pl")
        try Self.relay.write(to: script, atomically: true, encoding: .utf8)
        // As with real ssh, the first invocation creates the control socket that the others share.
        let environment = try environment(
            """
            echo "$@" >>\(calls.path)
            case "$*" in -G*) echo "controlpath none"; exit;; *"-O exit"*) exit;; esac
            for word; do case "$word" in ControlPath=*) touch "${word#*=}";; esac; done
            exec perl \(script.path) \(served.socket)

            """,
            in: served.directory
        )
        let target = EngineTarget(
            address: try EngineAddress("ssh://ann@manager:2222"),
            name: "far",
            environment: environment
        )
        let session = try await EngineSession.attach(to: target)
        let id = try await served.createService("web", replicas: 2)
        try await Wait.polling(for: "two running tasks") {
            await session.snapshot().store.tally(of: id).running >= 2
        }
        func lines() throws -> [String] {
            try String(contentsOf: calls, encoding: .utf8).split(separator: "\n").map(String.init)
        }
        let location = "-l ann -p 2222 -- manager"
        #expect(try lines().first == "-G " + location)
        let connections = try lines().dropFirst()
        #expect(connections.count >= 2)
        for line in connections {
            #expect(line.hasPrefix("-o BatchMode=yes -o ConnectTimeout=10 -o ControlMaster=auto "))
            #expect(line.hasSuffix(" -T " + location + " docker system dial-stdio"))
        }
        await session.close()
        #expect(try lines().last?.hasSuffix("-O exit " + location) == true)
        let transport = connections.first?.split(separator: " ").first {
            $0.hasPrefix("ControlPath=")
        }
        let path = String(try #require(transport).dropFirst("ControlPath=".count))
        #expect(!FileManager.default.fileExists(atPath: path))
        await served.stop()
    }

    @Test func `sends the first lists together in the session that is already open`() async throws {
        let served = try await ServedEngine.start()
        let id = try await served.createService("web", replicas: 0)
        let requests = served.directory.appending(path: "requests")
        let script = served.directory.appending(path: "relay.pl")
        // Each line has the process of a session, and the paths that it has read at once.
        let log = #"""
            if ($h != $s) { open(my $log, '>>', $ARGV[1]);
              print $log join(' ', $$, $b =~ m{^GET (?:/v[\d.]+)?/(\w+)}mg), "\n" }
            """#
        try Self.relay.replacing("my $to =", with: log + "my $to =")
            .write(to: script, atomically: true, encoding: .utf8)
        let environment = try environment(
            """
            case "$*" in -G*) echo "controlpath own"; exit;; esac
            exec perl \(script.path) \(served.socket) \(requests.path)

            """,
            in: served.directory
        )
        let address = try EngineAddress("ssh://manager")
        let session = try await EngineSession.attach(
            to: EngineTarget(address: address, name: "far", environment: environment)
        )
        #expect(await session.snapshot().store.service(id)?.name == "web")
        let trips = try String(contentsOf: requests, encoding: .utf8).split(separator: "\n")
        await session.close()
        await served.stop()

        let first = try #require(trips.first?.split(separator: " ").first)
        let lists = "swarm nodes services networks secrets configs volumes containers tasks swarm"
        #expect(trips.prefix(3) == ["\(first) _ping", "\(first) info", "\(first) \(lists)"])
    }

    @Test(
        arguments: [
            ("ann@worker: Permission denied (publickey).", 1), ("Host key verification failed.", 1),
            ("ssh: connect to host worker port 22: Connection refused", 6),
        ]
    )
    func `a rejected login is not repeated, but an outage is`(message: String, logins: Int)
        async throws
    {
        let home = try ScratchDirectory("logins")
        var environment = try environment(
            """
            case "$*" in *dial-stdio) echo >>\(home.path)/logins; echo '\(message)' >&2;; esac
            exit 255

            """,
            in: URL(filePath: home.path)
        )
        environment["HOME"] = home.path
        // All tests share the activity log.
        let address = "ssh://ann@worker\(message.count)"
        let target = EngineTarget(
            address: try EngineAddress(address),
            name: "worker",
            environment: environment
        )
        func connect() async {
            let error = await #expect(throws: AttachError.self) {
                try await EngineConnection.open(target, isQuick: true)
            }
            #expect(error?.description.contains(message) == true)
        }
        func count() -> Int? { FileManager.default.contents(atPath: home.path + "/logins")?.count }
        await withDiscardingTaskGroup { group in
            for _ in 1...6 { group.addTask { await connect() } }
        }
        #expect(count() == logins)
        let actions = ActivityLog.entries.filter { $0.address == address }.map(\.action)
        #expect(actions == (logins == 1 ? [.rejectedLogin] : []))
        let record = try #require(LoginRecord(of: target))
        #expect(record.rejection(at: .now + .seconds(601)) == nil)
        record.clear()
        await connect()
        #expect(count() == logins + 1)
        try FileManager.default.createDirectory(
            atPath: home.path + "/.ssh",
            withIntermediateDirectories: true
        )
        try "User bob".write(toFile: home.path + "/.ssh/config", atomically: true, encoding: .utf8)
        await connect()
        #expect(count() == logins + 2)
    }

    @Test func `sees the rejection by a jump host, whose errors ssh discards`() async throws {
        let home = try ScratchDirectory("jump")
        var environment = try environment(
            """
            "$SHELL" -c 'echo "ann@jump: Permission denied (publickey)." >&2' 2>/dev/null
            echo 'Connection closed by UNKNOWN port 65535' >&2; exit 255

            """,
            in: URL(filePath: home.path)
        )
        environment["HOME"] = home.path
        let target = EngineTarget(
            address: try EngineAddress("ssh://behind"),
            name: "far",
            environment: environment
        )
        _ = try? await EngineConnection.open(target, isQuick: true)
        #expect(
            LoginRecord(of: target)?.rejection()?.hasPrefix("ann@jump: Permission denied") == true
        )
    }

    @Test(arguments: [
        (
            "Received disconnect from a port 22:2: Too many authentication failures\r\nDisconnected from a port 22",
            SSHProblem.loginDenied
        ),
        (
            "ann@jump: Permission denied (publickey).\r\nkex_exchange_identification: Connection closed by remote host\r\nConnection closed by UNKNOWN port 65535",
            .loginDenied
        ),
        ("ssh: connect to host a port 22: Permission denied", .noRoute),
        ("Host key verification failed.\r\nConnection closed by UNKNOWN port 65535", .hostKey),
        (
            "ssh: connect to host jump port 22: No route to host\r\nConnection closed by UNKNOWN port 65535",
            .noRoute
        ),
        (
            "Warning: Permanently added the ECDSA host key for IP address 'a'\r\nbash: docker: command not found",
            .noDocker
        ),
    ])
    func `finds the cause in any line of ssh's output`(output: String, problem: SSHProblem) {
        #expect(SSHFailure(output: output).problem == problem)
    }

    @Test func `shows ssh's error output to the user`() async throws {
        let directory = FileManager.default.temporaryDirectory
            .appending(path: "skep-\(UInt32.random(in: 0 ... .max))")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        let environment = try environment(
            "echo 'Host key verification failed.' >&2; exit 255\n",
            in: directory
        )
        let target = EngineTarget(
            address: try EngineAddress("ssh://manager"),
            name: "far",
            environment: environment
        )
        let failure = await #expect(throws: AttachError.self) {
            try await EngineSession.attach(to: target)
        }
        #expect(
            failure
                == .noShell("ssh://manager", SSHFailure(.hostKey, "Host key verification failed."))
        )
        try FileManager.default.removeItem(at: directory)
    }
}
