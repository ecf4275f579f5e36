import Foundation
import ProgramKit

struct LabError: Error, CustomStringConvertible {
    let text: String
    var description: String { text }
}

/// A real machine: a dockerd with its own namespaces, data and socket.
final class RealMachine: Sendable {
    let number: Int
    let socket: String
    private let directory: String
    private let enclosure = Enclosure()

    init(number: Int, below parent: String) throws {
        self.number = number
        directory = "\(parent)/node\(number)"
        socket = "\(directory)/docker.sock"
        try FileManager.default.createDirectory(
            atPath: directory + "/data",
            withIntermediateDirectories: true
        )
    }

    /// The machine's first process, which waits for its network and then starts the daemon.
    private static let script = """
        set -e
        hostname "node$1"
        mount -t proc proc /proc
        mkdir -p /run/docker /run/netns "$2/exec"
        mount -t tmpfs tmpfs /run/docker
        mount -t tmpfs tmpfs /run/netns
        printf 'nameserver 192.168.99.254\\noptions timeout:1 attempts:1\\n' >"$2/resolv.conf"
        mount --bind "$2/resolv.conf" /etc/resolv.conf
        ip link set lo up
        echo ready
        read -r go
        rm -f "$2/docker.sock" "$2/pid"
        dockerd --data-root "$2/data" --exec-root "$2/exec" -H "unix://$2/docker.sock" \
            --pidfile "$2/pid" --storage-driver vfs --exec-opt native.cgroupdriver=cgroupfs \
            --cgroup-parent "/$3/node$1" --bip "172.30.$1.1/24" --shutdown-timeout 5 \
            >>"$2/log" 2>&1 &
        while read -r go; do :; done
        """

    /// Starts the machine on the switch's network and waits until its engine responds.
    func powerOn(switch hub: Int32, group: String) async throws {
        try await OwnThread.run { [self] in
            try? FileManager.default.removeItem(atPath: directory + "/exec")
            try enclosure.start(
                ["--net", "--mount", "--uts", "--ipc", "--pid"],
                script: Self.script,
                ["\(number)", directory, group]
            )
        }
        guard let pid = enclosure.pid else {
            throw LabError(text: "node\(number) no longer exists")
        }
        let wiring = """
            # The kernel is slow to remove the link of a machine that was just powered off.
            nsenter --net=/proc/\(hub)/ns/net ip link del p\(number) 2>/dev/null
            set -e
            ip link add p\(number) netns \(hub) type veth peer name eth0 netns \(pid)
            nsenter --net=/proc/\(hub)/ns/net sh -c 'ip link set p\(number) master br0 up'
            nsenter --net=/proc/\(pid)/ns/net sh -c \
            'ip addr add 192.168.99.\(number)/24 dev eth0 && ip link set eth0 up \
            && ip route add default via 192.168.99.254'
            """
        let wired = try await ShellRun.run(wiring, environment: Lab.environment)
        guard wired.code == 0 else {
            throw LabError(text: "cannot create the network link: \(wired.text)")
        }
        enclosure.proceed()
        let ping = "docker -H unix://\(socket) version -f '{{.Server.Version}}'"
        let deadline = ContinuousClock.now + .seconds(30)
        while true {
            let response = try await ShellRun.run(ping, environment: Lab.environment)
            if response.code == 0 { return }
            guard ContinuousClock.now < deadline else {
                let log = (try? String(contentsOfFile: directory + "/log", encoding: .utf8)) ?? ""
                throw LabError(text: "node\(number) does not respond: \(log.suffix(2000))")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }

    /// Runs a shell command in the machine's network.
    ///
    /// Background processes exit with the machine.
    func run(_ line: String) async throws -> ShellResponse {
        guard let pid = enclosure.pid else {
            throw LabError(text: "node\(number) no longer exists")
        }
        let inside = "nsenter --net=/proc/\(pid)/ns/net --pid=/proc/\(pid)/ns/pid_for_children"
        var environment = Lab.environment
        environment["LINE"] = line
        return try await ShellRun.run("\(inside) sh -c \"$LINE\"", environment: environment)
    }

    func powerOff() async throws {
        try await OwnThread.run { [self] in enclosure.end() }
    }
}
