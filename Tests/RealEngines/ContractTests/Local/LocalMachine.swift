import Foundation
import ProgramKit
import Testing

/// A machine that runs `skep local` and the engine for its replicas.
///
/// The machine has its own namespaces, so no process outlives it and ending them acts as a power
/// failure. In its shell, `docker` connects to skep and `engine` runs the Docker CLI against the
/// engine.
final class LocalMachine: Sendable {
    enum Runtime: String, CaseIterable, Sendable {
        case process, docker, podman

        /// The runtimes on this machine, limited to those in `SKEP_LOCAL_RUNTIMES` if it is set.
        static let found = allCases.filter { runtime in
            let chosen = ProcessInfo.processInfo.environment["SKEP_LOCAL_RUNTIMES"]
            return chosen?.contains(runtime.rawValue) != false && (runtime != .podman || hasPodman)
        }
        static let engines = found.filter { $0 != .process }
        static let hasPodman =
            Installed.path(of: "podman") != nil
            && FileManager.default.fileExists(atPath: "/usr/lib/podman/aardvark-dns")
    }

    let runtime: Runtime
    private let directory: ScratchDirectory
    private let enclosure = Enclosure()

    private init(_ runtime: Runtime) throws {
        self.runtime = runtime
        directory = try ScratchDirectory("local")
    }

    /// Runs `body` with a machine that has the notes' images and a three-node cluster.
    static func with(_ runtime: Runtime, _ body: (LocalMachine) async throws -> Void) async throws {
        let machine = try LocalMachine(runtime)
        defer { machine.enclosure.end() }
        try await machine.boot()
        if runtime != .process {
            try await machine.run("engine load -q -i \(try await RealImages.archive())")
        }
        try await machine.startSkep()
        try await body(machine)
        try await machine.killSkep()
        try await machine.run("skep local down --accept data --state $HOME/state")
        #expect(
            try await machine.run(
                "ls -d /dev/shm/skep-* $HOME/state 2>&-; pgrep -x 'sleep|httpd'; :"
            ) == ""
        )
        guard runtime != .process else { return }
        #expect(
            try await machine.run(
                "{ engine ps -a; engine network ls; engine volume ls; } | grep skep-; :"
            ) == ""
        )
    }

    // MARK: - Power

    private static let firstProcess = """
        set -e
        mount -t proc proc /proc
        mount -t tmpfs tmpfs /run
        mount -t tmpfs tmpfs /dev/shm
        ip link set lo up
        echo ready
        while read -r go; do :; done
        """

    /// Kills all processes and starts the engine.
    func boot() async throws {
        try await OwnThread.run { [enclosure] in
            enclosure.end()
            try enclosure.start(
                ["--net", "--mount", "--ipc", "--pid"],
                script: Self.firstProcess,
                []
            )
        }
        try await startEngine()
    }

    func startEngine() async throws {
        switch runtime {
        case .process: return
        case .docker:
            try await run("rm -f /run/docker.pid")
            try await start(
                "engine",
                "dockerd --data-root $HOME/data --storage-driver vfs --exec-opt native.cgroupdriver=cgroupfs -H $ENGINE"
            )
        case .podman:
            // Podman's default ulimits can exceed what a build machine allows.
            try await run(
                #"printf '[containers]\ndefault_ulimits=["nofile=1024:1024","nproc=4096:4096"]\n' >$HOME/conf"#
            )
            try await start(
                "engine",
                "env CONTAINERS_CONF=$HOME/conf podman --root $HOME/data --network-config-dir $HOME/networks "
                    + "--storage-driver vfs --cgroup-manager cgroupfs --events-backend file --runtime runc "
                    + "system service --time 0 $ENGINE"
            )
        }
        try await wait("engine ps >/dev/null && echo up", for: "up")
    }

    func startSkep() async throws {
        let engine = runtime == .process ? "" : "--engine $ENGINE"
        try await start(
            "skep",
            "$SKEP local --plain --nodes 3 --state $HOME/state --listen $DOCKER_HOST "
                + "--listen-all /run/nodes --runtime \(runtime) \(engine)"
        )
        try await wait("docker node ls -q | wc -l", for: "3")
    }

    func killSkep() async throws { try await kill("skep") }

    /// Runs a program in the background and writes its output to `$HOME/NAME.log`.
    func start(_ name: String, _ line: String) async throws {
        try await run(
            "setsid \(line) </dev/null >>$HOME/\(name).log 2>&1 & echo $! >/run/\(name).own"
        )
    }

    func kill(_ name: String) async throws {
        try await signal("KILL", name)
        try await wait("ls /proc/$(cat /run/\(name).own)/task/*/fd/* 2>/dev/null | wc -l", for: "0")
    }

    func signal(_ signal: String, _ name: String) async throws {
        try await run("kill -\(signal) $(cat /run/\(name).own)")
    }

    // MARK: - Shell

    private func response(to line: String) async throws -> ShellResponse {
        let spaces = "/proc/\(try #require(enclosure.pid))/ns"
        let message =
            #"skep() { "$SKEP" "$@"; }; engine() { docker -H $ENGINE "$@"; }; cd "$ROOT"; "#
        let own = [
            "HOME": directory.path, "SKEP": Installed.skep, "ROOT": ShellRun.root.path,
            "DOCKER_HOST": "unix:///run/skep.sock", "ENGINE": "unix:///run/engine.sock",
        ]
        let result = try await Command(
            [
                "nsenter", "--net=\(spaces)/net", "--mount=\(spaces)/mnt", "--ipc=\(spaces)/ipc",
                "--pid=\(spaces)/pid_for_children", "sh", "-c", message + line,
            ],
            environment: Lab.environment.merging(own) { $1 },
            timeout: 180
        ).runMerged()
        return ShellResponse(
            text: result.output.trimmingCharacters(in: .whitespacesAndNewlines),
            code: result.code
        )
    }

    /// Runs a command that must succeed and returns its output.
    @discardableResult
    func run(_ line: String) async throws -> String {
        let response = try await response(to: line)
        guard response.code == 0 else { throw await failure("\(line): \(response.whole)") }
        return response.text
    }

    /// Repeats a command until it prints `text`.
    func wait(_ line: String, for text: String) async throws {
        let deadline = ContinuousClock.now + .seconds(180)
        while case let response = try await response(to: line), response.text != text {
            guard ContinuousClock.now < deadline else {
                throw await failure("\(line): expected \(text), got \(response.whole)")
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    private func failure(_ message: String) async -> LabError {
        let logs = try? await response(to: "tail -n 12 $HOME/*.log | cut -c 1-240")
        return LabError(text: "\(message)\n\(logs?.text ?? "")")
    }

    // MARK: - Services

    func create(_ name: String, _ message: String) async throws {
        try await run("docker service create -d --no-resolve-image --name \(name) \(message)")
    }

    func waitForReplicas(_ count: Int, of service: String) async throws {
        let line = "docker service ls --format '{{.Name}} {{.Replicas}}' | grep '^\(service) '"
        try await wait(line, for: "\(service) \(count)/\(count)")
    }

    func waitForUpdate(of service: String, _ state: String = "completed") async throws {
        try await wait("docker service inspect -f '{{.UpdateStatus.State}}' \(service)", for: state)
    }

    /// Returns the command that runs a script in a service's first replica through skep.
    func inside(_ service: String, _ script: String) -> String {
        "skep exec \(service).1 sh -c '\(script)'"
    }
}
