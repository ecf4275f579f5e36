import Basics
package import SwarmModel

/// The images of one machine.
package struct ImageStock: Codable, Sendable {
    private var images: [String: EngineImage] = [:]
    /// Names of images that were there from the start, and that somebody took away.
    package private(set) var hidden: Set<String> = []
    /// Another number after each change.
    private(set) var edition = 0

    /// The newest first.
    package var all: [EngineImage] {
        images.values.sorted { one, other in
            one.createdAt == other.createdAt
                ? (one.tags.first ?? "", one.id) < (other.tags.first ?? "", other.id)
                : one.createdAt > other.createdAt
        }
    }

    package subscript(id: String) -> EngineImage? { images[id] }

    /// The image of that name, id, or beginning of an id.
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

    /// - Throws: 404 in the engine's words.
    package func find(_ reference: String) throws(EngineError) -> EngineImage {
        if let image = lookUp(reference) { return image }
        throw .noImage(reference)
    }

    /// Whether another image was built on one.
    package func hasChildren(_ id: String) -> Bool { images.values.contains { $0.parent == id } }

    /// The images that were made of one by one step, as the builder's cache wants them.
    func made(of parent: String, by step: String) -> [EngineImage] {
        images.values.filter { $0.parent == parent && $0.step == step && !step.isEmpty }
    }

    /// An image with those that it was built on, the newest first.
    package func line(of id: String) -> [EngineImage] {
        var line: [EngineImage] = []
        var next = images[id]
        while let image = next, line.count < 1_000 {
            line.append(image)
            next = images[image.parent]
        }
        return line
    }

    /// Takes an image in; names that it has are no other's any more.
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

    /// Takes a name away from whatever has it.
    mutating func untag(_ name: String) {
        edition += 1

        for (id, image) in images where image.tags.contains(name) {
            images[id]?.tags.removeAll { $0 == name }
        }
    }

    /// Hides an image that the machine brought along.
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
