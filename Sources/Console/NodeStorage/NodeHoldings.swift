package import Basics
package import SwarmModel

/// What one node's engine keeps on its disk.
package struct NodeHoldings: Hashable, Sendable {
    package struct Image: Hashable, Sendable {
        package var id: String
        /// `REPOSITORY:TAG`, as the engine has them.
        package var tags: [String]
        /// `REPOSITORY@sha256:…`, as somebody pulled it.
        package var digests: [String]
        package var size: Int64
        /// What no other image has, too: so much is freed with it.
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

        /// What people know it by; the beginning of its id where it has no name.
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
        /// The id of its image.
        package var image: String
        /// In the engine's words: `running`, `exited`.
        package var state: String
        /// What it has written beside its volumes.
        package var size: Int64
        /// The task of the swarm that it is, or was.
        package var task: TaskID?
        /// The named volumes that it mounts.
        package var volumes: [String]
        /// Images that it mounts as it would a volume, by the names that it was given.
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

        /// Whether docker's own prune would take it: it does not run, and is in nobody's hands.
        package var isStopped: Bool { ["created", "exited", "dead"].contains(state) }
    }

    package struct Volume: Hashable, Sendable {
        package var name: String
        /// `nil` where it was not measured.
        package var size: Int64?

        package init(name: String, size: Int64? = nil) {
            self.name = name
            self.size = size
        }
    }

    package var images: [Image]
    /// What all images take together, layers that several have counted once.
    package var imageSize: Int64
    package var containers: [Container]
    package var volumes: [Volume]
    /// What the builder keeps, and no build uses.
    package var cacheSize: Int64
    /// The disk that all of it lies on; `nil` = nothing there tells.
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

    /// The names of the containers that mount a volume, running or not.
    package func users(ofVolume name: String) -> [String] {
        containers.filter { $0.volumes.contains(name) }.map(\.name)
    }
}

/// How full a disk is, in bytes.
package struct DiskSpace: Hashable, Sendable {
    package var total: Int64
    package var free: Int64

    package init(total: Int64, free: Int64) {
        self.total = total
        self.free = free
    }

    /// Whether less than a tenth is left.
    package var isScarce: Bool { free < total / 10 }
}

extension ImageReference {
    /// What an engine lists the image by: its digest where it is pinned, else its tag.
    package var listedName: String {
        guard let digest else { return familiar }
        return "\(familiarRepository)@\(digest)"
    }

    /// The repository alone, without what goes without saying.
    package var familiarRepository: String {
        var name = familiar[...]
        if let digest { name = name.dropLast(digest.count + 1) }
        if tag != nil || digest == nil { name = name.dropLast((tag ?? "latest").count + 1) }
        return String(name)
    }
}
