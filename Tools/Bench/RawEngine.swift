import Foundation

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// An engine that answers at a socket of its own: skep, or a real one beside it.
final class RawEngine {
    let name: String
    private let process = Process()
    private let folder: URL
    private let socketPath: String
    /// The command that removes what outlives it.
    private var lastWords: [String]?

    /// Starts skep on a new cluster of one node.
    static func skep(_ subject: BenchSubject) throws -> RawEngine {
        try RawEngine("skep", [subject.program]) { folder, socket in
            ["serve", "--state", folder + "/state", "--listen", "unix://" + socket]
        }
    }

    /// Starts `skep local`, on an engine or with processes.
    static func local(_ subject: BenchSubject, on engine: RawEngine?) throws -> RawEngine {
        let local = try RawEngine("skep", [subject.program]) { folder, socket in
            ["local", "--plain", "--state", folder + "/state", "--listen", "unix://" + socket]
                + (engine.map { ["--engine", $0.address] } ?? [])
        }
        local.lastWords = [
            subject.program, "local", "down", "--state", local.folder.path + "/state",
        ]
        return local
    }

    /// Runs a program to its end.
    static func run(_ words: [String]) throws {
        let process = Process()
        process.executableURL = URL(filePath: words[0])
        process.arguments = Array(words.dropFirst())
        process.standardOutput = FileHandle.nullDevice
        try process.run()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw Unmeasurable("\(words.joined(separator: " ")) has failed")
        }
    }

    private static let dockerd: String? = ["/usr/bin", "/usr/sbin", "/usr/local/bin"]
        .map { $0 + "/dockerd" }.first { access($0, X_OK) == 0 }

    /// Why there can be no real engine here; `nil` if there can.
    static var lackForDocker: String? {
        getuid() == 0 && dockerd != nil ? nil : "a real engine needs root and dockerd"
    }

    /// Starts dockerd in a network of its own, and a swarm in it.
    static func docker() throws -> RawEngine {
        guard let path = dockerd else { throw Unmeasurable("there is no dockerd") }
        let engine = try RawEngine("dockerd", ["/usr/bin/env"]) { folder, socket in
            let options =
                "--data-root \(folder)/data --exec-root \(folder)/exec --pidfile \(folder)/pid "
                + "--host unix://\(socket) --bridge none --iptables=false --ip6tables=false "
                + "--storage-driver vfs --log-level error"
            return ["unshare", "-n", "sh", "-c", "ip link set lo up; exec \(path) \(options)"]
        }
        let address = "\"127.0.0.1:2377\""
        _ = try engine.connect()
            .send("POST", "/swarm/init", "{\"ListenAddr\":\(address),\"AdvertiseAddr\":\(address)}")
        return engine
    }

    private init(
        _ name: String,
        _ words: [String],
        _ arguments: (_ folder: String, _ socket: String) -> [String]
    ) throws {
        self.name = name
        folder = FileManager.default.temporaryDirectory
            .appending(path: "skep-api-\(UInt32.random(in: 0 ... .max))")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        socketPath = folder.path + "/e.sock"
        process.executableURL = URL(filePath: words[0])
        process.arguments = arguments(folder.path, socketPath)
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try process.run()
        for _ in 0..<300 {
            if let connection = try? connect(), (try? connection.send("GET", "/_ping")) != nil {
                return
            }
            usleep(100_000)
        }
        throw Unmeasurable("\(name) does not answer")
    }

    deinit {
        process.terminate()
        process.waitUntilExit()
        if let lastWords { try? Self.run(lastWords) }
        try? FileManager.default.removeItem(at: folder)
    }

    func connect() throws -> RawClient { try RawClient(socketPath) }

    /// As `DOCKER_HOST` has it.
    var address: String { "unix://" + socketPath }

    /// CPU seconds of the engine's process so far.
    var cpu: Double { ProcessUsage.cpu(of: process.processIdentifier) }

    /// The same with the programs that keep its containers, but not what runs in those.
    var wholeCPU: Double {
        let processes = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        return processes.compactMap { Int32($0) }.reduce(0) { sum, process in
            let line = FileManager.default.contents(atPath: "/proc/\(process)/cmdline") ?? Data()
            let isOurs = String(decoding: line, as: UTF8.self).contains(folder.path)
            let cpu = isOurs ? ProcessUsage.cpu(of: process) : 0
            return sum + (cpu.isFinite ? cpu : 0)
        }
    }

    // MARK: - Containers

    private static let busybox: String? = ["/bin/busybox", "/usr/bin/busybox"]
        .first { access($0, X_OK) == 0 }

    /// Why it can run no containers here; `nil` if it can.
    static var lackForContainers: String? {
        if let lack = lackForDocker { return lack }
        return busybox != nil && Measurement.docker != nil
            ? nil : "containers need the docker command, and a static busybox for their image"
    }

    /// Makes an image of busybox.
    func importImage(_ name: String) throws {
        guard let busybox = Self.busybox, let docker = Measurement.docker else {
            throw Unmeasurable("there is no image")
        }
        let root = folder.path + "/root"
        let script = """
            mkdir -p \(root)/bin && cp \(busybox) \(root)/bin/busybox &&
            for name in sh sleep; do ln -s busybox \(root)/bin/$name; done &&
            tar -C \(root) -c . | \(docker) -H \(address) import -c 'ENV PATH=/bin' - \(name)
            """
        try Self.run(["/bin/sh", "-c", script])
    }
}
