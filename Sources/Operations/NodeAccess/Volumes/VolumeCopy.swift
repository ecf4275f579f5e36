import Basics
import ClusterSession
import EngineClient
import NodeCalls
package import Operations
import SwarmModel
import SwarmStore
import TarArchives

/// Copies a service's volumes between two engines, through containers that are never started.
package struct VolumeCopy: Sendable {
    package enum Stage: Sendable { case copying, verifying }

    /// The label of the container and of the new volumes, whose value identifies one attempt.
    static let label = "skep.volume-move"
    private static let directory = "/skep-volumes"

    let engines: NodeEngines
    let plan: VolumeMovePlan
    private let owner: String

    package init(_ plan: VolumeMovePlan, owner: String, engines: NodeEngines) {
        self.plan = plan
        self.owner = owner
        self.engines = engines
    }

    var image: String { plan.service.spec.task.container.image }
    static func containerName(_ service: ServiceID) -> String { "skep-move-\(service)" }

    func engine(_ node: Node) async throws(EngineError) -> EngineConnection {
        try await engines.copyingEngine(of: node)
    }

    static func rejection(_ message: String) -> EngineError {
        EngineError(status: 409, message: message)
    }

    /// Copies and verifies the volumes, and returns the number of bytes and of files.
    package func run(report: (Stage, _ bytes: Int64) -> Void) async throws -> (
        bytes: Int64, entries: Int
    ) {
        let source = try await engine(plan.source)
        let target = try await engine(plan.target)
        try await waitForOwnTasks(on: source)
        try await requireUnused(on: source)
        try await clear(target)
        var labels: [[String: String]] = []
        for name in plan.volumes {
            let own = try await source.volume(name)?["Labels"]?.members ?? []
            labels.append(Dictionary(own.map { ($0.key, $0.value.text ?? "") }) { $1 })
        }
        let name = Self.containerName(plan.service.id)
        await source.removeContainer(name)
        let reader = try await source.createContainer(config(labels: nil), named: name)
        do {
            // Creating the container also creates the volumes, so a crash cannot separate the two.
            let writer = try await target.createContainer(config(labels: labels), named: name)
            for name in plan.volumes where try await target.volume(name)?.attempt != owner {
                throw existsError(name)
            }
            let totals = try await copy(from: (source, reader), to: (target, writer), report)
            try await requireUnused(on: source)
            await source.removeContainer(reader)
            // Without its container, no later attempt treats the copy as unfinished.
            _ = try await target.send(
                EngineRequest(.delete, "/containers/\(writer)", query: [("v", "1")])
            )
            return totals
        } catch {
            await source.removeContainer(reader)
            throw error
        }
    }

    /// Removes the copies that earlier moves left on the target.
    private func clear(_ target: EngineConnection) async throws(EngineError) {
        let obsolete = try await obsoleteCopies(on: target)
        await target.removeContainer(Self.containerName(plan.service.id))
        for copy in obsolete {
            // Swarm keeps the stopped containers of old tasks, which prevent the removal.
            for container in copy.containers { await target.removeContainer(container) }
            try await target.removeVolume(copy.volume)
        }
    }

    private typealias End = (engine: EngineConnection, container: String)

    /// The checksum compares what the two engines return.
    ///
    /// An engine leaves out, without an error, any entry that it cannot list (go-archive:
    /// archive.go, `Tarballer.Do`).
    private func copy(from source: End, to target: End, _ report: (Stage, Int64) -> Void)
        async throws
        -> (bytes: Int64, entries: Int)
    {
        func read(_ end: End, _ index: Int, _ consume: ([UInt8]) async throws -> Void) async throws
            -> ArchiveDigest
        {
            var digest = ArchiveDigest()
            let path = "\(Self.directory)/\(index)"
            for try await piece in try await end.engine.stream(
                .archive(.get, of: end.container, path: path)
            ) {
                digest.update(piece)
                try await consume(piece)
            }
            try Task.checkCancellation()
            guard digest.isComplete else {
                throw Self.rejection("the archive of \(plan.volumes[index]) is incomplete")
            }
            return digest
        }
        var copied = Int64(0)
        var verified = Int64(0)
        var entries = 0
        var originals: [(checksum: [UInt8], setuidLink: String?)] = []
        for index in plan.volumes.indices {
            try await target.engine.upload(
                .archive(.put, of: target.container, path: Self.directory)
            ) { send in
                let digest = try await read(source, index) { piece in
                    try await send(piece)
                    copied += Int64(piece.count)
                    report(.copying, copied)
                }
                entries += digest.entries
                originals.append((digest.finish(), digest.setuidLink))
            }
        }
        for (index, original) in originals.enumerated() {
            let digest = try await read(target, index) { piece in
                verified += Int64(piece.count)
                report(.verifying, verified)
            }
            guard digest.finish() == original.checksum else {
                let cause = original.setuidLink.map {
                    ", because Docker drops the setuid and setgid bits of the hard link \($0.trimmingPrefix("\(index)/")). Replace the link with a copy."
                }
                throw Self.rejection(
                    "the copy of \(plan.volumes[index]) has a different checksum\(cause ?? "")"
                )
            }
        }
        return (copied, entries)
    }

    /// - Parameter labels: The labels of each new volume, or `nil` to mount existing volumes.
    /// - Returns: The body of a request that creates a container.
    private func config(labels: [[String: String]]?) -> JSONValue {
        Self.config(mounting: plan.volumes, labels: labels, image: image, owner: owner)
    }

    static func config(
        mounting volumes: [String],
        labels: [[String: String]]?,
        image: String,
        owner: String
    ) -> JSONValue {
        let mounts = volumes.enumerated().map { index, name -> JSONValue in
            let own = (labels?[index] ?? [:]).merging([Self.label: owner]) { $1 }
            return [
                "Type": "volume", "Source": .string(name),
                "Target": .string("\(Self.directory)/\(index)"),
                "ReadOnly": .bool(labels == nil),
                "VolumeOptions": ["NoCopy": true, "Labels": JSONValue(own)],
            ]
        }
        return [
            "Image": .string(image), "Entrypoint": ["/never-started"],
            "Labels": [Self.label: .string(owner)],
            "HostConfig": ["NetworkMode": "none", "Mounts": .array(mounts)],
        ]
    }

    /// Swarm no longer lists a stopping task once a resumed move has updated its service again.
    private func waitForOwnTasks(on engine: EngineConnection) async throws(EngineError) {
        let grace = plan.service.spec.task.container.stopGracePeriod ?? .seconds(10)
        let deadline = ContinuousClock.now + grace + .seconds(10)
        while .now < deadline {
            let running = try await engine.containers(using: plan.volumes, includesStopped: false)
            guard running.contains(where: { $0.isTask(of: [plan.service.id]) }),
                (try? await Task.sleep(for: .milliseconds(250))) != nil
            else { return }
        }
    }

    private func requireUnused(on engine: EngineConnection) async throws(EngineError) {
        guard
            let user = try await engine.containers(using: plan.volumes, includesStopped: false)
                .first
        else { return }
        throw Self.rejection(
            "container \(user.containerName) on \(plan.source.displayName) still uses the volume. Stop it first."
        )
    }
}

extension NodeEngines {
    func copyingEngine(of node: Node) async throws(EngineError) -> EngineConnection {
        var engine = try await engine(of: node.id)
        // Some storage drivers copy the image for each container.
        engine.setTimeout(.seconds(120))
        return engine
    }
}

extension JSONValue {
    /// Whether Docker itself stores the data of a volume.
    var isPlainVolume: Bool {
        self["Driver"]?.text == "local" && (self["Options"]?.members.isEmpty ?? true)
    }

    /// The move that created a volume or a container's config.
    var attempt: String? { self["Labels"]?[VolumeCopy.label]?.text }
    /// The name of an entry in the list of containers.
    var containerName: Substring { self["Names"]?.elements.first?.text?.trimmingPrefix("/") ?? "" }
}

extension EngineRequest {
    static func archive(_ method: Method, of container: String, path: String) -> Self {
        EngineRequest(method, "/containers/\(container)/archive", query: [("path", path)])
    }
}

extension EngineConnection {
    func volume(_ name: String) async throws(EngineError) -> JSONValue? {
        try await jsonIfFound(EngineRequest(.get, "/volumes/\(percentEncoded(name))"))
    }

    /// Tries again for a few seconds, because Swarm may still be removing the container of a stopped task.
    func removeVolume(_ name: String) async throws(EngineError) {
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            do throws(EngineError) {
                _ = try await send(EngineRequest(.delete, "/volumes/\(percentEncoded(name))"))
                return
            } catch {
                if error.status == 404 { return }
                guard error.status == 409, .now < deadline,
                    (try? await Task.sleep(for: .milliseconds(250))) != nil
                else { throw error }
            }
        }
    }

    func containers(using volumes: [String], includesStopped: Bool) async throws(EngineError)
        -> [JSONValue]
    {
        let query = [
            EngineRequest.filters(["volume": volumes]), ("all", includesStopped ? "1" : "0"),
        ]
        return try await json(EngineRequest(.get, "/containers/json", query: query)).elements
    }
}
