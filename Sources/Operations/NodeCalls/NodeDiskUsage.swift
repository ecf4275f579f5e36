package import Basics
package import SwarmModel
package import SwarmStore

/// The disk usage of one node's engine.
package struct NodeDiskUsage: Hashable, Sendable {
    package struct Image: Hashable, Sendable {
        package var id: String
        /// The tags, as `REPOSITORY:TAG`.
        package var tags: [String]
        /// The digests that the image was pulled by, as `REPOSITORY@sha256:…`.
        package var digests: [String]
        package var size: Int64
        /// The size of the layers that no other image shares, which removing the image frees.
        package var ownSize: Int64

        package init(
            id: String,
            tags: [String] = [],
            digests: [String] = [],
            size: Int64 = 0,
            ownSize: Int64? = nil
        ) {
            self.id = id
            self.tags = tags
            self.digests = digests
            self.size = size
            self.ownSize = ownSize ?? size
        }

        /// The display name, which falls back to the short ID for an untagged image.
        package var name: String {
            if let tag = tags.first { return tag }
            let digits = id.split(separator: ":").last.map { String($0.prefix(12)) } ?? ""
            guard let digest = digests.first else { return digits }
            return "\(digest.prefix { $0 != "@" }) (\(digits))"
        }
    }

    package struct Container: Hashable, Sendable {
        package var id: String
        package var name: String
        /// The image ID.
        package var image: String
        /// The state as the engine reports it, such as `running` or `exited`.
        package var state: String
        /// The size of the writable layer, excluding volumes.
        package var size: Int64
        /// The swarm task that the container belongs or belonged to.
        package var task: TaskID?
        package var service: ServiceID?
        /// The named volumes that the container mounts.
        package var volumes: [String]
        /// The references of the images that the container uses as image mounts.
        package var mountedImages: [String] = []

        package init(
            id: String,
            name: String,
            image: String,
            state: String,
            size: Int64 = 0,
            task: TaskID? = nil,
            volumes: [String] = []
        ) {
            self.id = id
            self.name = name
            self.image = image
            self.state = state
            self.size = size
            self.task = task
            self.volumes = volumes
        }

        /// Whether the container is stopped, so that `docker container prune` would remove it.
        package var isStopped: Bool { ["created", "exited", "dead"].contains(state) }

        /// On a full disk, an engine keeps listing the container of an ended task as running.
        package func hasEnded(in store: Store) -> Bool {
            guard let task = task.flatMap({ store.task($0) }) else { return isStopped }
            return !task.isLive && (isStopped || task.state != .orphaned)
        }
    }

    package struct Volume: Hashable, Sendable {
        package var name: String
        /// The size, or `nil` if it was not measured.
        package var size: Int64?

        package init(name: String, size: Int64? = nil) {
            self.name = name
            self.size = size
        }
    }

    package var images: [Image]
    /// The total size of all images, with shared layers counted once.
    package var imageSize: Int64
    package var containers: [Container]
    package var volumes: [Volume]
    /// The size of the unused build cache.
    package var cacheSize: Int64
    /// The space on the disk of the images, or `nil` if it is unknown.
    package var disk: DiskSpace?

    package init(
        images: [Image] = [],
        imageSize: Int64? = nil,
        containers: [Container] = [],
        volumes: [Volume] = [],
        cacheSize: Int64 = 0,
        disk: DiskSpace? = nil
    ) {
        self.images = images
        self.imageSize = imageSize ?? images.reduce(0) { $0 + $1.size }
        self.containers = containers
        self.volumes = volumes
        self.cacheSize = cacheSize
        self.disk = disk
    }

    package var volumeSize: Int64 { volumes.reduce(0) { $0 + ($1.size ?? 0) } }

    /// Counts the logs in the sizes of their containers, which an engine does not do.
    package mutating func add(_ logs: [ContainerLogSize]) {
        for log in logs {
            guard let index = containers.firstIndex(where: { $0.id == log.container.id }) else {
                continue
            }
            containers[index].size += log.bytes
        }
    }

    /// Returns the names of the running and stopped containers that mount a volume.
    package func users(ofVolume name: String) -> [String] {
        containers.filter { $0.volumes.contains(name) }.map(\.name)
    }
}

extension ImageReference {
    /// The name under which an engine lists the image: the digest if it is pinned, or else the tag.
    package var listedName: String {
        guard let digest else { return familiar }
        return "\(familiarRepository)@\(digest)"
    }

    /// The repository without the tag, the digest and Docker Hub's default prefixes.
    package var familiarRepository: String {
        var name = familiar[...]
        if let digest { name = name.dropLast(digest.count + 1) }
        if tag != nil || digest == nil { name = name.dropLast((tag ?? "latest").count + 1) }
        return String(name)
    }
}
