package import Basics
import ClusterSession
import EngineClient
import NodeCalls
package import Operations
package import SwarmModel
import SwarmStore

/// Copies a service's volumes between two engines, through containers that are never started.
package struct VolumeCopy: Sendable {
    package struct Estimate: Sendable {
        /// The total size, or `nil` if the engine cannot measure it.
        package let bytes: Int64?
        /// The bytes per second of a short read, or `nil` if no task was running to read from.
        package let rate: Double?
    }

    package enum Stage: Sendable { case copying, verifying }

    /// The label of the container and of the new volumes, whose value identifies one attempt.
    private static let label = "skep.volume-move"
    private static let directory = "/skep-volumes"

    private let engines: NodeEngines
    private let plan: VolumeMovePlan
    private let owner: String

    package init(_ plan: VolumeMovePlan, owner: String, engines: NodeEngines) {
        (self.plan, self.owner, self.engines) = (plan, owner, engines)
    }

    private var image: String { plan.service.spec.task.container.image }
    private static func containerName(_ service: ServiceID) -> String { "skep-move-\(service)" }

    private func engine(_ node: Node) async throws(EngineError) -> EngineConnection {
        var engine = try await engines.engine(of: node.id)
        // Some storage drivers copy the image for each container.
        engine.give(.seconds(120))
        return engine
    }

    private static func rejection(_ message: String) -> EngineError {
        EngineError(status: 409, message: message)
    }

    // MARK: - Before the service stops

    /// Checks both engines, without changing anything.
    package func inspect() async throws(EngineError) -> Estimate {
        let (source, target) = (try await engine(plan.source), try await engine(plan.target))
        let unfinished = try await Self.unfinishedAttempt(of: plan.service.id, on: target)
        for name in plan.volumes {
            guard let volume = try await source.volume(name) else {
                throw Self.rejection("\(plan.source.displayName) has no volume \(name)")
            }
            guard volume["Driver"]?.text == "local", volume["Options"]?.members.isEmpty ?? true
            else {
                throw Self.rejection(
                    "volume \(name) has a driver or mount options, so Docker does not store its data"
                )
            }
            if let existing = try await target.volume(name),
                unfinished == nil || existing.attempt != unfinished
            {
                throw existsError(name)
            }
        }
        let sizes = try? await DiskUsageReader(engine: source).volumeSizes()
        let known = plan.volumes.compactMap { sizes?[$0] }
        let bytes = known.count == plan.volumes.count ? known.reduce(0, +) : nil
        if let bytes, let usage = try? await DiskUsageReader(engine: target).diskUsage(),
            let space = await DiskReader(engine: target).space(usage, runsCommands: true),
            space.free < bytes
        {
            throw Self.rejection(
                "the copy needs \(bytes >> 20) MiB, but \(plan.target.displayName) has \(space.free >> 20) MiB free. Run skep prune."
            )
        }
        return Estimate(bytes: bytes, rate: await sampleRate())
    }

    private func existsError(_ name: String) -> EngineError {
        Self.rejection(
            "\(plan.target.displayName) already has a volume \(name), which skep never overwrites. "
                + "If you do not need its data, run docker volume rm \(name) on that node."
        )
    }

    /// Reads from a running task's volume for a second, as `docker cp` would.
    private func sampleRate() async -> Double? {
        let tasks = await engines.session.snapshot().store.tasks(of: plan.service.id)
        let mounts = plan.service.spec.task.container.mounts
        guard let task = tasks.first(where: { $0.state == .running }),
            let path = mounts.first(where: { plan.volumes.contains($0.source) })?.target,
            let (engine, container) = try? await engines.container(of: task.id),
            let stream = try? await engine.stream(.archive(.get, of: container, path: path))
        else { return nil }
        let start = ContinuousClock.now
        var (bytes, pieces) = (0, stream.makeAsyncIterator())
        while .now - start < .seconds(1), let piece = try? await pieces.next() {
            bytes += piece.count
        }
        return bytes == 0 ? nil : Double(bytes) / ((.now - start) / .seconds(1))
    }

    /// Pulls the service's image on both nodes, so that no pull extends the downtime.
    package func pullImage() async throws(EngineError) {
        for node in [plan.source, plan.target] {
            try await engines.ensureImage(image, on: try await engine(node))
        }
    }

    // MARK: - While the service is stopped

    /// Copies and verifies the volumes, and returns the number of bytes and of files.
    package func run(report: (Stage, _ bytes: Int64) -> Void) async throws -> (
        bytes: Int64, entries: Int
    ) {
        let (source, target) = (try await engine(plan.source), try await engine(plan.target))
        try await requireUnused(on: source)
        try await Self.removeUnfinished(of: plan.service.id, volumes: plan.volumes, on: target)
        for name in plan.volumes where try await target.volume(name) != nil {
            throw existsError(name)
        }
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

    private typealias End = (engine: EngineConnection, container: String)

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
        var (copied, verified, entries) = (Int64(0), Int64(0), 0)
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
        let mounts = plan.volumes.enumerated().map { index, name -> JSONValue in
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

    private func requireUnused(on engine: EngineConnection) async throws(EngineError) {
        let request = EngineRequest(
            .get,
            "/containers/json",
            query: [EngineRequest.filters(["volume": plan.volumes])]
        )
        guard let user = try await engine.json(request).elements.first else { return }
        let name = user["Names"]?.elements.first?.text?.trimmingPrefix("/") ?? ""
        throw Self.rejection(
            "container \(name) on \(plan.source.displayName) still uses the volume. Stop it first."
        )
    }

    // MARK: - Cleanup

    /// Removes the copy that this attempt made, which the service must never have used.
    package func discard() async throws(EngineError) {
        let target = try await engine(plan.target)
        if try await Self.unfinishedAttempt(of: plan.service.id, on: target) == owner {
            await target.removeContainer(Self.containerName(plan.service.id))
        }
        try await target.removeVolumes(plan.volumes, of: owner)
    }

    /// Removes the containers and the incomplete copies that an interrupted move left on a node.
    package static func removeLeftovers(of service: Service, on node: NodeID, engines: NodeEngines)
        async throws(EngineError)
    {
        let volumes = service.spec.task.container.mounts.filter(\.isNamedVolume)
        try await removeUnfinished(
            of: service.id,
            volumes: volumes.map(\.source),
            on: try await engines.engine(of: node)
        )
    }

    private static func removeUnfinished(
        of service: ServiceID,
        volumes: [String],
        on engine: EngineConnection
    )
        async throws(EngineError)
    {
        guard let attempt = try await unfinishedAttempt(of: service, on: engine) else { return }
        await engine.removeContainer(containerName(service))
        try await engine.removeVolumes(volumes, of: attempt)
    }

    private static func unfinishedAttempt(of service: ServiceID, on engine: EngineConnection)
        async throws(EngineError) -> String?
    {
        try await engine.jsonIfFound(
            EngineRequest(.get, "/containers/\(containerName(service))/json")
        )?["Config"]?.attempt
    }

    fileprivate static func attempt(in object: JSONValue) -> String? {
        object["Labels"]?[label]?.text
    }
}

extension JSONValue {
    fileprivate var attempt: String? { VolumeCopy.attempt(in: self) }
}

extension EngineRequest {
    fileprivate static func archive(_ method: Method, of container: String, path: String) -> Self {
        EngineRequest(method, "/containers/\(container)/archive", query: [("path", path)])
    }
}

extension EngineConnection {
    fileprivate func volume(_ name: String) async throws(EngineError) -> JSONValue? {
        try await jsonIfFound(EngineRequest(.get, "/volumes/\(EngineRequest.escaped(name))"))
    }

    /// Removes the volumes that one attempt created, which never include the source.
    fileprivate func removeVolumes(_ names: [String], of attempt: String) async throws(EngineError)
    {
        for name in names where try await volume(name)?.attempt == attempt {
            _ = try await send(EngineRequest(.delete, "/volumes/\(EngineRequest.escaped(name))"))
        }
    }
}
