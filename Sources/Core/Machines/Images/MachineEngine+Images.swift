package import Basics
package import ClusterSession
package import ContainerShell
package import SwarmModel

// Image operations. No image is downloaded, but locally created images are stored.
extension MachineEngine {
    /// One `Untagged` or `Deleted` line of `docker rmi` output.
    package enum Removal: Hashable, Sendable {
        case untagged(String)
        case deleted(String)
    }

    /// Adds an image from the simulated registry that is preinstalled or was pulled.
    ///
    /// - Parameters:
    ///   - info: the image.
    ///   - digest: the digest that the image was requested by, or an empty string for none.
    ///   - isPull: whether to emit a pull event.
    ///   - now: the current time.
    package mutating func adopt(
        _ info: ImageInfo,
        digest: String = "",
        isPull: Bool = false,
        at now: WallTime
    ) {
        var image = EngineImage(info, at: now)
        let name = image.tags.first ?? info.reference
        if !digest.isEmpty {
            let repository = ImageReference(name)?.repository ?? name
            image.digests = ["\(repository)@\(digest)"]
            // An image pulled by digest has no tag.
            image.tags = []
        }
        if let known = images[image.id] {
            // Pulling an image again keeps the existing image.
            for tag in image.tags where !known.tags.contains(tag) {
                images.tag(known.id, tag, at: now)
            }
            if !image.digests.isEmpty { images.add(image, at: now) }
        } else {
            images.add(image, at: now)
        }
        if isPull { report("pull", name, name, at: now) }
    }

    private mutating func report(_ action: String, _ id: String, _ name: String, at now: WallTime) {
        let labels = images[id]?.labels ?? [:]
        report(
            EngineEvent(
                type: "image",
                action: action,
                id: id,
                attributes: labels.merging(["name": name]) { $1 },
                time: now
            )
        )
    }

    package mutating func tag(
        _ reference: String,
        as name: String,
        at now: WallTime
    ) throws(EngineError) {
        let image = try images.find(reference)
        images.tag(image.id, name, at: now)
        report("tag", image.id, name, at: now)
    }

    /// Removes a tag, and removes the image along with its last tag.
    ///
    /// - Source: moby daemon/images/image_delete.go.
    package mutating func removeImage(
        _ reference: String,
        isForced: Bool,
        keepsParents: Bool,
        at now: WallTime
    ) throws(EngineError) -> [Removal] {
        let image = try images.find(reference)
        let tagged = FamiliarName.tagged(reference)
        let isByName = image.tags.contains(tagged)
        let short = image.id.dropFirst(7).prefix(12)
        let users = listed.filter { $0.imageID == image.id }
        var removals: [Removal] = []
        if isByName {
            if image.tags.count > 1 {
                untag(tagged, of: image, &removals, at: now)
                return removals
            }
            if !isForced, let user = users.first {
                throw .conflict(
                    "conflict: unable to remove repository reference \"\(reference)\" (must force) - "
                        + "container \(user.id.short) is using its referenced image \(short)"
                )
            }
        } else if image.tags.count > 1, !isForced {
            throw .conflict(
                "conflict: unable to delete \(short) (must be forced) - image is referenced in "
                    + "multiple repositories"
            )
        }
        if let user = users.first(where: \.isRunning), !isByName {
            throw .conflict(
                "conflict: unable to delete \(short) (cannot be forced) - image is being used by "
                    + "running container \(user.id.short)"
            )
        }
        if !isByName, !isForced, let user = users.first {
            throw .conflict(
                "conflict: unable to delete \(short) (must be forced) - image is being used by "
                    + "stopped container \(user.id.short)"
            )
        }
        if images.hasChildren(image.id), !isByName {
            throw .conflict(
                "conflict: unable to delete \(short) (cannot be forced) - image has dependent child "
                    + "images"
            )
        }
        for tag in image.tags { untag(tag, of: image, &removals, at: now) }
        for digest in image.digests { removals.append(.untagged(digest)) }
        images.clearDigests(image.id)
        // An image that is still needed remains, untagged.
        guard !images.hasChildren(image.id), !users.contains(where: \.isRunning) else {
            return removals
        }
        delete(image, keepsParents: keepsParents, &removals, at: now)
        return removals
    }

    private mutating func untag(
        _ name: String,
        of image: EngineImage,
        _ removals: inout [Removal],
        at now: WallTime
    ) {
        images.untag(name)
        images.hide(name)
        removals.append(.untagged(name))
        report("untag", image.id, image.id, at: now)
    }

    private mutating func delete(
        _ image: EngineImage,
        keepsParents: Bool,
        _ removals: inout [Removal],
        at now: WallTime
    ) {
        images.delete(image.id)
        removals.append(.deleted(image.id))
        report("delete", image.id, image.id, at: now)
        guard !keepsParents, let parent = images[image.parent], parent.isDangling,
            parent.digests.isEmpty, !images.hasChildren(parent.id),
            !containers.values.contains(where: { $0.imageID == parent.id })
        else { return }
        delete(parent, keepsParents: false, &removals, at: now)
    }

    /// Removes unused images, either only the dangling ones or all of them.
    ///
    /// - Returns: the removals and the number of bytes reclaimed.
    package mutating func pruneImages(
        dangling: Bool,
        _ isDesired: (EngineImage) -> Bool,
        at now: WallTime
    ) -> (removals: [Removal], size: Int64) {
        let used = Set(containers.values.map(\.imageID))
        var removals: [Removal] = []
        var size: Int64 = 0
        for image in images.all where isDesired(image) && !used.contains(image.id) {
            guard images[image.id] != nil, !images.hasChildren(image.id),
                !dangling || image.isDangling
            else { continue }
            let gone = try? removeImage(image.id, isForced: true, keepsParents: false, at: now)
            size += image.layers.last?.size ?? 0
            removals += gone ?? []
        }
        return (removals, size)
    }

    // MARK: - Creating images

    /// The options of `docker commit`.
    package struct Commit: Sendable {
        package var name: String?
        package var comment = ""
        package var author = ""
        /// Configuration that overrides the container's.
        package var config: JSONValue?
        /// Dockerfile instructions to apply.
        package var changes: [String] = []
        /// The build step, used as the cache key.
        ///
        /// `createdBy` is the command shown in the history.
        package var step = ""
        package var createdBy = ""

        package init() {}
    }

    /// Creates an image from a container's current state.
    package mutating func commit(
        _ id: ContainerID,
        _ request: Commit,
        at now: WallTime
    ) throws(EngineError) -> String {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        var config = container.config.value
        for key in ["Hostname", "Domainname", "MacAddress"] where config[key] != nil {
            config[key] = ""
        }
        if let own = request.config, !own.members.isEmpty {
            config = ContainerForms.merged(own, into: config)
        }
        config = try ImageSettings.applying(request.changes, to: config)
        let image = addImage(
            parent: container.imageID,
            config: config,
            files: container.imageFiles,
            request,
            at: now
        )
        note(
            "commit",
            of: id,
            ["comment": request.comment, "imageID": image, "imageRef": request.name ?? ""],
            at: now
        )
        return image
    }

    /// Creates an image from files and a configuration.
    package mutating func addImage(
        parent: String,
        config: JSONValue,
        files: FileTree,
        _ request: Commit,
        at now: WallTime
    ) -> String {
        let old = images[parent]
        let grown = Int64(files.contentSize) - Int64(old?.files.contentSize ?? 0)
        let id = "sha256:" + ContainerID(using: &random).description
        let hasFiles = old.map { $0.files != files } ?? true
        var image = EngineImage(
            id: id,
            createdAt: now,
            config: config,
            layers: (old?.layers ?? []) + [
                EngineImage.Layer(
                    image: id,
                    createdBy: request.createdBy,
                    createdAt: now,
                    size: hasFiles ? max(0, grown) : 0,
                    comment: request.comment,
                    hasFiles: hasFiles
                )
            ],
            files: files
        )
        image.parent = parent
        image.comment = request.comment
        image.author = request.author
        image.origin = old?.origin ?? ""
        image.step = request.step
        image.tags = request.name.map { [$0] } ?? []
        images.add(image, at: now)
        if let name = request.name { report("tag", id, name, at: now) }
        return id
    }

    /// Looks up the cached result of a build step.
    ///
    /// - Parameters:
    ///   - parent: the parent image.
    ///   - step: the step applied to the parent.
    ///   - sources: the images to use as cache sources, or an empty array for all images.
    /// - Returns: the ID of the cached image.
    package func cached(after parent: String, _ step: String, from sources: [String]) -> String? {
        let made = images.made(of: parent, by: step)
        guard !sources.isEmpty else { return made.max { $0.createdAt < $1.createdAt }?.id }
        let lines = Set(
            sources.compactMap { images.lookUp($0) }.flatMap { images.line(of: $0.id).map(\.id) }
        )
        return made.first { lines.contains($0.id) }?.id
    }
}

extension StandaloneContainer {
    /// The container's files as an image stores them, without volume contents or generated files
    /// such as `/etc/hosts`.
    package var imageFiles: FileTree {
        var files = files.unmounted
        for mount in mounts {
            let bare = FileTree.Branch(FileTree.Entry(.directory, modified: createdAt))
            try? files.graft(base.branch(at: mount.destination) ?? bare, at: mount.destination)
        }
        for path in Self.engineFiles {
            if let old = base.branch(at: path) {
                try? files.graft(old, at: path)
            } else if files.entry(at: path) != nil {
                try? files.remove(path, at: createdAt)
            }
        }
        return files
    }
}
