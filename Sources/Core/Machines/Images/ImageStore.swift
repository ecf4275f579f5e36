import Basics
package import SwarmModel

/// The images of one machine.
package struct ImageStore: Codable, Sendable {
    private var images: [String: EngineImage] = [:]
    /// The names of preinstalled images that a user removed.
    package private(set) var hidden: Set<String> = []
    /// A version number that changes with every modification.
    private(set) var edition = 0

    /// All images, newest first.
    package var all: [EngineImage] {
        images.values.sorted { one, other in
            one.createdAt == other.createdAt
                ? (one.tags.first ?? "", one.id) < (other.tags.first ?? "", other.id)
                : one.createdAt > other.createdAt
        }
    }

    package subscript(id: String) -> EngineImage? { images[id] }

    /// Finds an image by name, ID or ID prefix.
    package func lookUp(_ reference: String) -> EngineImage? {
        let name = FamiliarName.text(of: reference)
        if let digest = ImageReference(name)?.digest {
            return images.values.first { image in
                image.digests.contains { $0.hasSuffix("@" + digest) }
            }
        }
        let tagged = FamiliarName.tagged(name)
        if let image = images.values.first(where: { $0.tags.contains(tagged) }) { return image }
        let digits = reference.hasPrefix("sha256:") ? String(reference.dropFirst(7)) : reference
        guard digits.count > 1, digits.allSatisfy(\.isHexDigit) else { return nil }
        let found = images.values.filter { $0.id.dropFirst(7).hasPrefix(digits) }
        return found.count == 1 ? found.first : nil
    }

    /// - Throws: 404 with Docker's message.
    package func find(_ reference: String) throws(EngineError) -> EngineImage {
        if let image = lookUp(reference) { return image }
        throw .noImage(reference)
    }

    /// Whether any image was built on this image.
    package func hasChildren(_ id: String) -> Bool { images.values.contains { $0.parent == id } }

    /// Returns the images that a step produced from a parent, for the build cache.
    func made(of parent: String, by step: String) -> [EngineImage] {
        images.values.filter { $0.parent == parent && $0.step == step && !step.isEmpty }
    }

    /// Returns an image and its ancestors, newest first.
    package func line(of id: String) -> [EngineImage] {
        var line: [EngineImage] = []
        var next = images[id]
        while let image = next, line.count < 1_000 {
            line.append(image)
            next = images[image.parent]
        }
        return line
    }

    /// Adds an image and removes its tags from other images.
    mutating func add(_ image: EngineImage, at now: WallTime) {
        edition += 1

        var image = image
        if let old = images[image.id] {
            image.tags = old.tags + image.tags.filter { !old.tags.contains($0) }
            image.digests = old.digests + image.digests.filter { !old.digests.contains($0) }
        }
        for tag in image.tags { untag(tag) }
        if !image.tags.isEmpty { image.taggedAt = now }
        hidden.subtract(image.tags)
        images[image.id] = image
    }

    mutating func tag(_ id: String, _ name: String, at now: WallTime) {
        edition += 1

        untag(name)
        hidden.remove(name)
        images[id]?.tags.append(name)
        images[id]?.taggedAt = now
    }

    /// Removes a tag from any image that has it.
    mutating func untag(_ name: String) {
        edition += 1

        for (id, image) in images where image.tags.contains(name) {
            images[id]?.tags.removeAll { $0 == name }
        }
    }

    /// Records that a user removed an image name, so that a preinstalled image is not added again.
    mutating func hide(_ name: String) {
        edition += 1
        hidden.insert(name)
    }

    mutating func clearDigests(_ id: String) {
        edition += 1
        images[id]?.digests = []
    }

    mutating func delete(_ id: String) {
        edition += 1
        images[id] = nil
    }
}

extension EngineError {
    package static func noImage(_ reference: String) -> EngineError {
        let isID = reference.hasPrefix("sha256:")
        let name = isID ? reference : ImageReference(reference)?.tagged ?? reference
        return EngineError(status: 404, message: "No such image: \(name)")
    }
}
