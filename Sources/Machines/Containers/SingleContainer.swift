package import Basics
package import ContainerShell
package import SwarmModel

/// A container that no swarm started: `docker run` made it, and it is its machine's alone.
package struct SingleContainer: Codable, Sendable {
    package let id: ContainerID
    /// Without the slash in front of it that the API has.
    package internal(set) var name: String
    package let createdAt: WallTime
    package let imageID: String
    /// The `Config` and the `HostConfig` of the API, whole.
    package internal(set) var config: StoredJSON
    package internal(set) var host: StoredJSON
    package internal(set) var run = ContainerRun()
    package internal(set) var mounts: [MountPoint] = []
    package internal(set) var endpoints: [ContainerEndpoint] = []
    /// What its machine publishes for it while it runs.
    package internal(set) var ports: [PublishedPort] = []
    package internal(set) var files: FileTree
    /// The files of its image.
    let base: FileTree
    package internal(set) var output = OutputLog()
    package internal(set) var health: HealthRecord?

    /// The image as it was named.
    package var image: String { config.text("Image") }
    package var isRunning: Bool { run.phase == .running || run.phase == .paused }
    package var isTerminal: Bool { config.flag("Tty") }
    package var takesInput: Bool { config.flag("OpenStdin") }
    package var removesItself: Bool { host.flag("AutoRemove") }
    package var labels: [String: String] { config.map("Labels") }
    package var command: [String] { config.texts("Entrypoint") + config.texts("Cmd") }
    package var restartPolicy: SingleRestartPolicy { SingleRestartPolicy(host["RestartPolicy"]) }
    package var networkMode: String { host.text("NetworkMode") }
    /// Whether logs can be read back: the driver `none` keeps nothing.
    package var keepsLogs: Bool { host["LogConfig"]?["Type"]?.text != "none" }

    /// The signal that asks its process to end.
    package var stopSignal: String {
        let name = config.text("StopSignal")
        return name.isEmpty ? "SIGTERM" : name
    }

    /// How long its process has to end before it is killed; `nil` = for ever.
    package var stopTime: Duration? {
        let seconds = config["StopTimeout"]?.integer ?? 10
        return seconds < 0 ? nil : .seconds(seconds)
    }

    /// What is different from its image.
    ///
    /// What the engine mounts into every container is no difference, nor is what is in volumes.
    package var changes: [FileTree.Change] {
        var old = base
        for path in Self.engineFiles {
            if let branch = files.branch(at: path) { try? old.graft(branch, at: path) }
        }
        let places = mounts.map { $0.destination + "/" }
        return files.changes(since: old).filter { change in
            !places.contains { change.path.hasPrefix($0) }
        }
    }

    /// Bytes that were written in it.
    package var writtenSize: Int {
        changes.reduce(0) { sum, change in
            change.kind == .deleted ? sum : sum + (files.entry(at: change.path).map(Self.size) ?? 0)
        }
    }

    private static func size(of entry: FileTree.Entry) -> Int { entry.isDirectory ? 0 : entry.size }

    static let engineFiles = ["/etc/hostname", "/etc/hosts", "/etc/resolv.conf"]
}

/// How the process of a container fares.
package struct ContainerRun: Codable, Hashable, Sendable {
    /// In the API's words.
    package enum Phase: String, Codable, Hashable, Sendable {
        case created, running, paused, restarting, exited, dead
    }

    package internal(set) var phase = Phase.created
    package internal(set) var exitCode: Int32 = 0
    package internal(set) var error = ""
    package internal(set) var startedAt: WallTime?
    package internal(set) var endedAt: WallTime?
    package internal(set) var process: Int32 = 0
    /// How often the restart policy has started it again.
    package internal(set) var restarts = 0
    /// Whether a user ended it.
    package internal(set) var isStopped = false
    /// How long the next restart waits.
    var delay = Duration.zero
}

/// A folder of the machine that a container sees, or one in memory.
package struct MountPoint: Codable, Hashable, Sendable {
    package enum Kind: String, Codable, Hashable, Sendable {
        case bind, volume, tmpfs
    }

    package var kind: Kind
    /// A volume's name.
    package var name = ""
    /// Where it is on the machine.
    package var source = ""
    package var destination: String
    package var driver = ""
    package var mode = ""
    package var isWritable = true
    package var propagation = ""
    /// Whether the volume has no name of its own, and goes with `docker rm -v`.
    var isAnonymous = false
}

/// A port of the machine that leads into a container.
package struct PublishedPort: Codable, Hashable, Sendable {
    package var port: Int
    /// `tcp`, `udp` or `sctp`.
    package var transport: String
    package var address: String
    package var hostPort: Int
}
