import Basics
import ClusterSession
import ContainerShell
import Machines
import SwarmModel

/// A machine with a few images and a clock that tests advance.
struct MachineKit {
    var engine: MachineEngine
    var now = WallTime(nanoseconds: 1_800_000_000_000_000_000)

    init(seed: UInt64 = 7) {
        engine = MachineEngine(machine: "node1", seed: seed, now: now)
        for name in ["alpine:latest", "busybox:latest"] {
            engine.adopt(ImageInfo(reference: name, sizeBytes: 8_000_000), at: now)
        }
        engine.adopt(
            ImageInfo(reference: "web:1", sizeBytes: 50_000_000, exposedPorts: ["80/tcp"]),
            at: now
        )
    }

    /// Creates and starts a container.
    mutating func run(
        _ name: String = "",
        image: String = "alpine",
        _ host: JSONValue = [:],
        more: [String: JSONValue] = [:]
    ) throws(EngineError) -> ContainerID {
        let id = try create(name, image: image, host, more: more)
        try engine.begin(id, at: now)
        return id
    }

    mutating func create(
        _ name: String = "",
        image: String = "alpine",
        _ host: JSONValue = [:],
        more: [String: JSONValue] = [:]
    ) throws(EngineError) -> ContainerID {
        var body: JSONValue = [
            "Image": .string(image), "Cmd": ["sleep", "60"], "HostConfig": host,
        ]
        for (key, value) in more { body[key] = value }
        return try engine.create(name, body, at: now).id
    }

    mutating func pass(_ time: Duration) { now = now + time }

    func container(_ id: ContainerID) -> StandaloneContainer? { engine.containers[id] }

    /// Returns the error that the action throws, or `nil` if it succeeds.
    static func rejection<Result>(_ act: () throws(EngineError) -> Result) -> EngineError? {
        do throws(EngineError) {
            _ = try act()
            return nil
        } catch {
            return error
        }
    }
}
