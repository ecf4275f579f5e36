package import Basics
import ClusterSession
import EngineClient
import Operations
package import SwarmModel
import SwarmStore
package import TarArchives

/// Reads or replaces one volume on one node, through a container that is never started.
package struct NodeVolume: Sendable {
    private static let directory = "skep-volumes/0"
    /// The name of the empty image that skep imports if the node lacks the service's image.
    private static let emptyImage = "skep-empty"
    private static let listedBytes = 32 << 20

    package private(set) var name: String
    package let node: Node
    let engine: EngineConnection
    /// Whether skep may create the container, which a dry run in read-only mode must do without.
    package let canReadFiles: Bool
    private let owner: String
    /// The service that mounts the volume, whose image and volume labels the container uses.
    private let service: Service?

    /// Connects to the node, and throws if its engine cannot copy the volume faithfully.
    package init(_ name: String, on node: Node, owner: String, engines: NodeEngines)
        async throws(EngineError)
    {
        self.name = name
        self.node = node
        self.owner = owner
        canReadFiles = await engines.session.writeGate.rejection == nil
        guard node.status.state == .ready else {
            throw VolumeCopy.rejection(
                "\(node.displayName) is down. Start it, or choose another node with --node."
            )
        }
        service = await engines.session.snapshot().store.services.users(ofVolume: name).first
        engine = try await engines.copyingEngine(of: node)
        try await engine.requireHostUserIDs(on: node)
        let driver = mount?.volumeDriver ?? DriverSpec()
        let isPlain =
            try await engine.volume(name)?.isPlainVolume
            ?? (["", "local"].contains(driver.name) && driver.options.isEmpty)
        guard isPlain else {
            throw VolumeCopy.rejection(
                "volume \(name) has a driver or mount options, so Docker does not store its data"
            )
        }
    }

    private var mount: Mount? { service?.spec.mounts(ofVolume: name).first }

    /// Returns another volume on the same node.
    package func named(_ name: String) -> NodeVolume {
        var other = self
        other.name = name
        return other
    }

    // MARK: - Checks

    /// Returns the size if the engine can measure it, and throws if a backup would miss files.
    package func sizeForBackup(acceptsUnreadable: Bool) async throws(EngineError) -> Int64? {
        guard try await engine.volume(name) != nil else {
            throw VolumeCopy.rejection("\(node.displayName) has no volume \(name)")
        }
        let sizes = try? await DiskUsageReader(engine: engine).volumeSizes()
        if sizes?.unreadable.contains(name) == true, !acceptsUnreadable {
            throw VolumeCopy.unreadableError(name, on: node, override: "data")
        }
        return sizes?.bytes[name]
    }

    /// Returns the volume's own directory, or `nil` if the volume does not exist.
    package func root() async throws -> (entry: TarEntry?, hasFiles: Bool)? {
        guard try await engine.volume(name) != nil else { return nil }
        guard canReadFiles else {
            let size = try? await DiskUsageReader(engine: engine).volumeSizes().bytes[name]
            return (nil, size != 0)
        }
        return try await withContainer(labels: nil) { container in
            var digest = ArchiveDigest()
            for try await piece in try await archive(of: container) {
                digest.update(piece)
                if digest.entries > 1 { return (digest.firstEntry, true) }
            }
            return (digest.firstEntry, !digest.isComplete)
        }
    }

    package func containsAny(of paths: [String]) async throws -> Bool {
        try await withContainer(labels: nil) { container in
            for path in paths {
                do throws(EngineError) {
                    _ = try await engine.send(
                        .archive(.head, of: container, path: "/\(Self.directory)/\(path)")
                    )
                    return true
                } catch {
                    guard error.status == 404 else { throw error }
                }
            }
            return false
        }
    }

    /// Returns the names in the volume's root directory, as far as the start of its archive has them.
    ///
    /// An engine cannot list a directory without sending all the files in it.
    package func topLevelNames() async throws -> (names: Set<String>, isComplete: Bool) {
        try await withContainer(labels: nil) { container in
            var digest = ArchiveDigest()
            var size = 0
            for try await piece in try await archive(of: container) {
                digest.update(piece)
                size += piece.count
                if size > Self.listedBytes { break }
            }
            return (digest.topLevel.names, digest.isComplete)
        }
    }

    /// Throws if a running container can write to the volume, other than a task of `services`.
    package func requireNoWriter(besides services: [ServiceID] = []) async throws(EngineError) {
        for container in try await engine.containers(using: [name], includesStopped: false) {
            let mount = container["Mounts"]?.elements.first { $0["Name"]?.text == name }
            if mount?["RW"] == .bool(false) || container.isTask(of: services) { continue }
            throw inUse(by: container, remedy: "Stop it first, or add --live.")
        }
    }

    /// Returns the stopped containers of tasks and of earlier attempts, and throws if there is another user.
    @discardableResult
    package func removableContainers(besides services: [ServiceID] = []) async throws(EngineError)
        -> [String]
    {
        if services.isEmpty { try await waitForStoppedTasks() }
        let containers = try await engine.containers(using: [name], includesStopped: true)
        for container in containers
        where container.attempt == nil && !container.isTask(of: services) {
            let isStopped = ["exited", "created", "dead"].contains(container["State"]?.text)
            guard container.serviceID != nil, isStopped else {
                throw inUse(by: container, remedy: "Remove it first.")
            }
        }
        return containers.compactMap { $0["Id"]?.text }
    }

    /// Waits briefly, because a busy engine lists a container as running after Swarm has seen it exit.
    package func waitForStoppedTasks() async throws(EngineError) {
        for _ in 0..<20 {
            let running = try await engine.containers(using: [name], includesStopped: false)
            guard running.contains(where: { $0.serviceID != nil }),
                (try? await Task.sleep(for: .milliseconds(250))) != nil
            else { return }
        }
    }

    private func inUse(by container: JSONValue, remedy: String) -> EngineError {
        VolumeCopy.rejection(
            "container \(container.containerName) on \(node.displayName) uses volume \(name). \(remedy)"
        )
    }

    // MARK: - Copying

    /// Passes the volume's files to `consume` as a tar archive with numeric owners.
    package func read(comment: String? = nil, _ consume: ([UInt8]) async throws -> Void)
        async throws
    {
        try await withContainer(labels: nil) { container in
            var rewriter = ArchiveRewriter(comment: comment)
            for try await piece in try await archive(of: container) {
                try await consume(rewriter.rewrite(piece))
            }
            try Task.checkCancellation()
            guard rewriter.isComplete else {
                throw VolumeCopy.rejection("the archive of \(name) is incomplete")
            }
            try await consume(ArchiveRewriter.endMarker)
        }
    }

    /// Replaces the volume with a new one that has the files of an archive.
    ///
    /// - Parameters:
    ///   - selection: The part of the archive to extract.
    ///   - willRemove: Runs just before the first change to the old volume.
    ///   - archive: Passes each piece of the archive to its argument.
    /// - Throws: The engine's error, or that of a closure.
    package func replace(
        _ selection: ArchiveRewriter.Selection,
        willRemove: () async throws -> Void,
        from archive: @escaping (([UInt8]) async throws -> Void) async throws -> Void
    ) async throws {
        let old = try await engine.volume(name)
        let labels =
            (try? old?["Labels"]?.decoded([String: String].self)) ?? mount?.volumeLabels ?? [:]

        for container in try await removableContainers() { await engine.removeContainer(container) }
        try Task.checkCancellation()
        try await willRemove()
        try await engine.removeVolume(name)

        try await withContainer(labels: labels) { container in
            guard try await engine.volume(name)?.attempt == owner else {
                throw VolumeCopy.rejection(
                    "another client has created volume \(name) during the restore"
                )
            }
            // Docker applies no owner to the directory that it extracts into, and rejects a relative
            // link that leaves it (go-archive: archive.go, `Unpack` and `createTarFile`).
            try await engine.upload(.archive(.put, of: container, path: "/")) { send in
                var rewriter = ArchiveRewriter(selection, into: Self.directory)
                try await archive { try await send(rewriter.rewrite($0)) }
                guard rewriter.isComplete else {
                    throw VolumeCopy.rejection("the archive has changed during the restore")
                }
                try await send(ArchiveRewriter.endMarker)
            }
        }
    }

    private func archive(of container: String) async throws(EngineError) -> EngineStream {
        try await engine.stream(.archive(.get, of: container, path: "/\(Self.directory)/."))
    }

    /// `labels` are those of a new volume, or `nil` to read the existing one.
    private func withContainer<Value>(
        labels: [String: String]?,
        _ body: (String) async throws -> Value
    ) async throws -> Value {
        let image = try await localImage()
        let config = VolumeCopy.config(
            mounting: [name],
            labels: labels.map { [$0] },
            image: image,
            owner: owner
        )
        let result: Result<Value, any Error>
        var container: String?
        do {
            let id = try await engine.createContainer(config)
            container = id
            result = .success(try await body(id))
        } catch {
            result = .failure(error)
        }
        if let container { await engine.removeContainer(container) }
        if image == Self.emptyImage {
            await Task { _ = try? await engine.send(EngineRequest(.delete, "/images/\(image)")) }
                .value
        }
        return try result.get()
    }

    /// A container needs an image, but never runs it, so nothing is pulled.
    private func localImage() async throws -> String {
        for case let image? in [service?.spec.task.container.image, Self.emptyImage]
        where ImageReference(image) != nil {
            if try await engine.jsonIfFound(EngineRequest(.get, "/images/\(image)/json")) != nil {
                return image
            }
        }
        let request = EngineRequest(
            .post,
            "/images/create",
            query: [("fromSrc", "-"), ("repo", Self.emptyImage)]
        )
        try await engine.upload(request) { send in try await send(ArchiveRewriter.endMarker) }
        return Self.emptyImage
    }
}

extension JSONValue {
    fileprivate var serviceID: String? { self["Labels"]?["com.docker.swarm.service.id"]?.text }

    func isTask(of services: [ServiceID]) -> Bool {
        services.contains { $0.description == serviceID }
    }
}
