@testable import CLI
import ArgumentParser
import Foundation
import ProgramKit
import Testing

/// Compares the requests of the reading commands with the table "What skep does unasked".
struct QuietGuestTests {
    /// Logs each request line, and makes the engine look real, so that skep measures its disk.
    private static let proxy = #"""
        use IO::Socket::UNIX; use IO::Select;
        my ($engine, $own, $log) = @ARGV; $SIG{CHLD} = "IGNORE";
        my $listener = IO::Socket::UNIX->new(Local => $own, Listen => 64) or die;
        while (my $client = $listener->accept) {
          next if fork;
          my $server = IO::Socket::UNIX->new(Peer => $engine) or exit 1;
          my $both = IO::Select->new($client, $server);
          while (my @ready = $both->can_read) { for my $from (@ready) {
            sysread($from, my $bytes, 1 << 20) or exit;
            $bytes =~ s/-simulated/-imitation/g;
            $bytes =~ s/Data Space/Data Spade/g;
            open(my $file, ">>", $log);
            print $file "$1 $2\n" while $bytes =~ m{([A-Z]+) (?:/v[\d.]+)?(/[^ ?]*)\S* HTTP/1}g;
            close $file;
            print { $from == $client ? $server : $client } $bytes;
          } }
        }
        """#
    private static let stack = """
        services:
          web: {image: "alpine", command: [sleep, "1d"], secrets: [key]}
        secrets: {key: {file: key.txt}}
        """

    /// Runs every reading command on a swarm of one node, and returns the kinds of their requests.
    private func requests(with configuration: String) async throws -> Set<String> {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1, flags: ["--speed", "20"])
        _ = try swarm.write("a", to: "key.txt")
        let file = try swarm.write(Self.stack, to: "stack.yml")
        try #require(try await swarm.skep("deploy", "-c", file, "shop", "--wait").code == 0)
        try swarm.configure(configuration)
        let log = try swarm.write("", to: "requests")
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(nothing) }
        let engine = String(swarm.address.dropFirst("unix://".count))
        let proxy = try ChildProcess.start(
            ["/usr/bin/perl", "-e", Self.proxy, engine, engine + "2", log],
            environment: [:],
            streams: .init(input: nothing, output: nothing, errors: nothing)
        )
        defer { proxy.end() }
        try await swarm.wait(for: "the proxy") { access(engine + "2", F_OK) == 0 }
        let files = ["FILE": file, "COPY": file + ".copy", "EXPORT": file + ".export"]
        let lines = ReadOnlyTests.readers.map { path, arguments in
            path.split(separator: " ").map(String.init) + arguments.map { files[$0] ?? $0 }
        }
        for line in lines + [["status", "--checks"], ["events", "--timeout", "100ms"]] {
            _ = try await swarm.skep(line, at: swarm.address + "2")
        }
        let requests = try String(contentsOfFile: log, encoding: .utf8).split(separator: "\n")
        return Set(
            requests.map { request in
                request.hasPrefix("GET ") || request.hasPrefix("HEAD ")
                    ? String(request.prefix { $0 != " " })
                    : String(request).replacing(/[0-9a-z]{25,}/, with: "ID")
            }
        )
    }

    @Test func `the manual and the help list every kind of request`() async throws {
        let kinds = try await requests(with: "")
        #expect(kinds.isSuperset(of: ["GET", "POST /containers/ID/exec"]))
        let page = URL(filePath: #filePath).appending(path: "../../../../docs/reference/nodes.md")
            .standardized
        let manual = try String(contentsOf: page, encoding: .utf8)
        for kind in kinds {
            #expect(manual.contains("`\(kind)`"))
            #expect(AttachCommand.configuration.discussion.contains(kind))
        }
    }

    @Test func `a prune of one node lists no other node`() async throws {
        let swarm = try await ServedSwarm(nodes: 3, managers: 1)
        let result = try await swarm.skep("prune", "--node", "node2", "--dry-run")
        #expect(Set(result.output.matches(of: /node\d/).map(\.output)) == ["node2"])
        #expect(try await swarm.skep("prune", "--node", "missing", "--yes").code == 1)
    }

    @Test func `manager-only enters no container`() async throws {
        let kinds = try await requests(with: "manager-only: true")
        #expect(kinds.contains("GET") && !kinds.contains { $0.contains("exec") })
    }
}
