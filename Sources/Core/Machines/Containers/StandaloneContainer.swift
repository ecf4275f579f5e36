package import Basics
package import ContainerShell
package import SwarmModel

/// A standalone container, which `docker run` created on one machine outside the swarm's control.
package struct StandaloneContainer: Codable, Sendable {
    package let id: ContainerID
    /// The name without the API's leading slash.
    package internal(set) var name: String
    package let createdAt: WallTime
    package let imageID: String
    /// The API's complete `Config` and `HostConfig`.
    package internal(set) var config: StoredJSON
    package internal(set) var host: StoredJSON
    package internal(set) var run = ContainerRun()
    package internal(set) var mounts: [MountPoint] = []
    package internal(set) var endpoints: [ContainerEndpoint] = []
    /// The ports that the machine publishes while the container runs.
    package internal(set) var ports: [PublishedPort] = []
    package internal(set) var files: FileTree
    /// The files of the container's image, which `docker diff` compares with.
    let base: FileTree
    package internal(set) var output = OutputLog()
    package internal(set) var health: HealthRecord?

    /// The image as the user specified it.
    package var image: String { config.text("Image") }
    package var isRunning: Bool { run.phase == .running || run.phase == .paused }
    package var isTerminal: Bool { config.flag("Tty") }
    package var takesInput: Bool { config.flag("OpenStdin") }
    package var removesItself: Bool { host.flag("AutoRemove") }
    package var labels: [String: String] { config.map("Labels") }
    package var command: [String] { config.texts("Entrypoint") + config.texts("Cmd") }
    package var restartPolicy: StandaloneRestartPolicy {
        StandaloneRestartPolicy(host["RestartPolicy"])
    }
    package var networkMode: String { host.text("NetworkMode") }
    /// Whether the logs can be read.
    ///
    /// The `none` driver stores no logs.
    package var keepsLogs: Bool { host["LogConfig"]?["Type"]?.text != "none" }

    /// The signal that stops the container's process.
    package var stopSignal: String {
        let name = config.text("StopSignal")
        return name.isEmpty ? "SIGTERM" : name
    }

    /// The grace period before the process is killed, or `nil` to wait indefinitely.
    package var stopTime: Duration? {
        let seconds = config["StopTimeout"]?.integer ?? 10
        return seconds < 0 ? nil : .seconds(seconds)
    }

    /// The changes to the container's files relative to its image.
    ///
    /// Files that the engine mounts into every container and files in volumes are excluded.
    package var changes: [FileTree.Change] {
        var old = base
        for path in Self.engineFiles {
            if let branch = files.branch(at: path) { try? old.graft(branch, at: path) }
        }
        let locations = mounts.map { $0.destination + "/" }
        return files.changes(since: old).filter { change in
            !locations.contains { change.path.hasPrefix($0) }
        }
    }

    /// The size in bytes of the files written in the container.
    package var writtenSize: Int {
        changes.reduce(0) { sum, change in
            change.kind == .deleted ? sum : sum + (files.entry(at: change.path).map(Self.size) ?? 0)
        }
    }

    private static func size(of entry: FileTree.Entry) -> Int { entry.isDirectory ? 0 : entry.size }

    static let engineFiles = ["/etc/hostname", "/etc/hosts", "/etc/resolv.conf"]
}

/// The state of a container's process.
package struct ContainerRun: Codable, Hashable, Sendable {
    /// The states as the API names them.
    package enum Phase: String, Codable, Hashable, Sendable {
        case created, running, paused, restarting, exited, dead
    }

    package internal(set) var phase = Phase.created
    package internal(set) var exitCode: Int32 = 0
    package internal(set) var error = ""
    package internal(set) var startedAt: WallTime?
    package internal(set) var endedAt: WallTime?
    package internal(set) var process: Int32 = 0
    /// The number of restarts by the restart policy.
    package internal(set) var restarts = 0
    /// Whether a user stopped the container.
    package internal(set) var isStopped = false
    /// The delay before the next restart.
    var delay = Duration.zero
}

/// A bind mount, volume or tmpfs in a standalone container.
package struct MountPoint: Codable, Hashable, Sendable {
    package enum Kind: String, Codable, Hashable, Sendable {
        case bind, volume, tmpfs
    }

    package var kind: Kind
    /// The name of the volume, if the mount is a volume.
    package var name = ""
    /// The path on the machine.
    package var source = ""
    package var destination: String
    package var driver = ""
    package var mode = ""
    package var isWritable = true
    package var propagation = ""
    /// Whether the volume is anonymous, so that `docker rm -v` removes it.
    var isAnonymous = false
}

/// A host port that forwards to a container.
package struct PublishedPort: Codable, Hashable, Sendable {
    package var port: Int
    /// `tcp`, `udp` or `sctp`.
    package var transport: String
    package var address: String
    package var hostPort: Int
}
