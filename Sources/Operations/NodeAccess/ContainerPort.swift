import Basics
import ClusterSession
import EngineClient
import FoundationEssentials
import NIOCore
import NIOPosix
import SwarmModel

/// A container's port and the transport that reaches it.
///
/// The Engine API cannot forward ports, so a relay is needed on the remote side. The first choice
/// is a program in the container, which can also reach the container's loopback interface. The
/// fallback is SSH to the container's address. A local container that accepts connections at that
/// address needs no relay.
struct ContainerPort: Sendable {
    /// How traffic reaches the container's port.
    enum Route: Sendable {
        case end(PortDestination)
        case tunnel(SSHPortForward)
        /// A simulated container, which handles HTTP requests instead of raw bytes.
        ///
        /// Carries the replica name.
        case simulated(String)
    }

    /// The connection to the container's engine, which must be refreshed before each use because
    /// idle connections are closed.
    var engine: EngineConnection
    let container: String
    let port: Int
    let route: Route
    /// The name of the transport, such as `perl` or `ssh`.
    let name: String
    /// Whether a process listens on the port, or `nil` if unknown.
    let isListening: Bool?

    /// Finds a transport to the port.
    ///
    /// - Throws: an error that names the missing requirement.
    static func find(
        _ port: Int,
        of container: String,
        by engine: EngineConnection
    ) async throws(EngineError) -> ContainerPort {
        let response = try await engine.send(EngineRequest(.get, "/containers/\(container)/json"))
        guard let inspection = try? JSONValue(bytes: response) else {
            throw EngineError(status: 0, message: "cannot decode the engine's response")
        }
        guard inspection["State"]?["Running"]?.flag == true else {
            throw EngineError(status: 409, message: "the task's container is not running")
        }
        func found(_ route: Route, _ name: String, _ isListening: Bool? = nil) -> ContainerPort {
            ContainerPort(
                engine: engine,
                container: container,
                port: port,
                route: route,
                name: name,
                isListening: isListening
            )
        }
        if inspection["Driver"]?.text == "simulated" {
            let name = inspection["Config"]?["Labels"]?["com.docker.swarm.task.name"]?.text ?? ""
            let replica = name.split(separator: ".").dropLast().joined(separator: ".")
            return found(.simulated(replica), "simulated")
        }
        let isHere = Self.isHere(container, inspection)
        let address = try await Self.address(of: container, inspection, by: engine)
        if isHere, let address, await LocalPort.responds(address, port) {
            return found(.end(.address(address, port: port)), address, true)
        }
        // A relay runs as an exec in the container, and read-only mode does not allow exec.
        let rejection = engine.writeGate.rejection
        let looked =
            rejection == nil
            ? try await engine.output(of: RelayProgram.search(port), in: container) : ""
        let fields = looked.split(whereSeparator: \.isWhitespace).map(String.init)
        if let program = fields.lazy.compactMap({ RelayProgram(rawValue: $0) }).first {
            let end = PortDestination.command(program.command(to: port), container: container)
            return found(.end(end), program.name, fields.contains("listening"))
        }
        if let address, let tunnel = SSHPortForward(by: engine, to: address, port: port) {
            return found(.tunnel(tunnel), "ssh")
        }
        if isHere, let address {
            return found(.end(.address(address, port: port)), address)
        }
        if let rejection { throw rejection }
        let programs = "socat, perl, python3, nc or bash"
        throw EngineError(
            status: 501,
            message: "cannot forward the port: the image has no shell with \(programs), and "
                + "\(engine.target.address) is not an ssh connection. Connect to the node "
                + "with ssh://, or publish the port"
        )
    }

    /// Returns the container's address as seen from its host.
    ///
    /// Tasks on overlay networks are also attached to `docker_gwbridge`, which only that network's
    /// inspect output shows.
    private static func address(
        of container: String,
        _ inspection: JSONValue,
        by engine: EngineConnection
    ) async throws(EngineError) -> String? {
        if inspection["HostConfig"]?["NetworkMode"]?.text == "host" { return "127.0.0.1" }
        let networks = inspection["NetworkSettings"]?["Networks"]
        if let own = plain(networks?["bridge"]?["IPAddress"]) { return own }
        guard
            let response = try? await engine.send(
                EngineRequest(.get, "/networks/docker_gwbridge")
            ),
            let bridge = try? JSONValue(bytes: response)
        else { return nil }
        return plain(bridge["Containers"]?[container]?["IPv4Address"])
    }

    /// Returns an IPv4 address without its prefix length, or `nil` for any other value.
    private static func plain(_ value: JSONValue?) -> String? {
        let text = value?.text?.prefix { $0 != "/" } ?? ""
        let parts = text.split(separator: ".")
        return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil } ? String(text) : nil
    }

    /// Whether the container's process and its bridge interface are on this machine.
    private static func isHere(_ container: String, _ inspection: JSONValue) -> Bool {
        guard let process = inspection["State"]?["Pid"]?.integer, process > 0,
            let groups = FileManager.default.contents(atPath: "/proc/\(process)/cgroup"),
            String(decoding: groups, as: UTF8.self).contains(container)
        else { return false }
        return ["docker_gwbridge", "docker0"].contains {
            FileManager.default.fileExists(atPath: "/sys/class/net/\($0)")
        }
    }
}

/// Probes ports that this machine can reach directly.
private enum LocalPort {
    private static let timeout = TimeAmount.milliseconds(500)

    static func responds(_ address: String, _ port: Int) async -> Bool {
        let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(timeout)
        guard let channel = try? await bootstrap.connect(host: address, port: port).get() else {
            return false
        }
        try? await channel.close()
        return true
    }
}

/// A program, common in images, that can connect its stdin and stdout to a port.
///
/// Programs that support half-closed connections come first.
enum RelayProgram: String, CaseIterable {
    case socat, perl, python3, netcat = "nc-N", nc, bash

    var name: String { self == .netcat ? "nc" : rawValue }

    /// Returns a command that lists a container's relay programs and checks whether the port is
    /// listening.
    static func search(_ port: Int) -> [String] {
        let hex = port.hexadecimal(width: 4).uppercased()
        let script = """
            for p in socat perl python3; do command -v $p >/dev/null 2>&1 && echo $p; done
            if command -v nc >/dev/null 2>&1; then
            nc -h 2>&1 | grep -q -- '-N.*EOF' && echo nc-N; echo nc; fi
            command -v bash >/dev/null 2>&1 && echo bash
            cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -q ":\(hex) [0:]* 0A" && echo listening
            true
            """
        return ["sh", "-c", script]
    }

    /// Returns the relay command to run in the container.
    ///
    /// After the client finishes sending, the server has an hour to finish (except with `nc`).
    /// Without this timeout, a command whose client has disconnected would never exit.
    func command(to port: Int) -> [String] {
        switch self {
        case .socat: ["socat", "-t", "3600", "-", "TCP4:127.0.0.1:\(port)"]
        case .perl: ["perl", "-e", Self.perlText, "\(port)"]
        case .python3: ["python3", "-c", Self.pythonText, "\(port)"]
        case .netcat: ["nc", "-N", "127.0.0.1", "\(port)"]
        case .nc: ["nc", "127.0.0.1", "\(port)"]
        case .bash: ["bash", "-c", Self.bashText, "bash", "\(port)"]
        }
    }

    private static let perlText = #"""
        use Socket;
        socket(S, PF_INET, SOCK_STREAM, 0) or die "$!\n";
        connect(S, sockaddr_in($ARGV[0], INADDR_LOOPBACK)) or die "$!\n";
        sub carry {
            my ($from, $to, $b, $n, $o) = @_;
            while (sysread($from, $b, 65536)) {
                for ($o = 0; $o < length $b; $o += $n) {
                    $n = syswrite($to, $b, length($b) - $o, $o) or return;
                }
            }
        }
        my $me = $$;
        my $p = fork;
        if (!$p) {
            carry(*STDIN, *S);
            shutdown(S, 1);
            sleep 3600;
            kill 9, $me if getppid == $me;
            exit;
        }
        carry(*S, *STDOUT);
        kill 9, $p;
        wait;
        """#

    private static let pythonText = #"""
        os, socket, sys, threading, time = map(__import__, "os socket sys threading time".split())
        try: s = socket.create_connection(("127.0.0.1", int(sys.argv[1])))
        except OSError as e: sys.exit(e.strerror)
        def send():
            while True:
                b = os.read(0, 65536)
                if not b: break
                s.sendall(b)
            s.shutdown(socket.SHUT_WR)
            time.sleep(3600)
            os._exit(1)
        threading.Thread(target=send, daemon=True).start()
        while True:
            b = s.recv(65536)
            if not b: break
            while b: b = b[os.write(1, b):]
        os._exit(0)
        """#

    /// Bash cannot half-close a connection, so this script exits a while after its input ends.
    private static let bashText = #"""
        exec 3<>/dev/tcp/127.0.0.1/$1 4<&0 || exit 1
        cat <&3 & r=$!
        {
            trap 'kill $(jobs -p); wait; exit' TERM
            cat <&4 >&3 & wait $!
            sleep 10 & wait $!
            kill $r
        } >/dev/null 2>&1 & w=$!
        wait $r
        kill $w 2>/dev/null
        wait
        """#
}
