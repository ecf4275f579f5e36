package import SwarmModel

/// The available images and the behavior of their containers.
///
/// This type does no file I/O. `ImageCatalogFile` reads a catalog from YAML.
package struct ImageCatalog: Hashable, Codable, Sendable {
    /// The entries in file order.
    ///
    /// A later entry for the same repository replaces the earlier entry.
    package private(set) var entries: [ImageEntry] = []
    private var positions: [String: Int] = [:]

    package init(entries: [ImageEntry] = []) {
        for entry in entries { add(entry) }
    }

    private mutating func add(_ entry: ImageEntry) {
        if let known = positions[entry.repository], entries[known].repository == entry.repository {
            entries[known] = entry
        } else {
            entries.append(entry)
        }
        let position = entries.lastIndex { $0.repository == entry.repository } ?? 0
        for name in [entry.repository] + entry.aliases { positions[name] = position }
    }

    /// Returns the entry for a repository name or alias.
    package func entry(for repository: String) -> ImageEntry? {
        positions[repository].map { entries[$0] }
    }

    /// Returns the profile of an image, or `nil` if the image does not exist.
    ///
    /// A known repository has only the tags in its entry. An unknown repository has every tag that
    /// ``UnknownImage`` does not treat as missing.
    package func profile(of image: String) -> ImageProfile? {
        guard let reference = ImageReference(image) else { return nil }
        let repository = Self.shortName(of: reference.repository)
        let tag = reference.tag ?? "latest"
        if let entry = entry(for: repository) { return entry.profile(tag: tag) }
        return UnknownImage.profile(repository: repository, tag: tag)
    }

    /// Whether a container runs until it is stopped, because neither its image nor its command ends it.
    package func runsForever(_ spec: ContainerSpec) -> Bool {
        guard let profile = profile(of: spec.image) else { return false }
        return profile.exit(of: spec) == nil && !Agents.isCommandKnown(spec)
    }

    /// Strips the implicit `docker.io/` and `library/` prefixes.
    private static func shortName(of repository: String) -> String {
        var name = repository[...]
        for prefix in ["docker.io/", "index.docker.io/", "library/"] where name.hasPrefix(prefix) {
            name = name.dropFirst(prefix.count)
        }
        return String(name)
    }

    /// The engine's error message for a missing image.
    package static func missingImageText(_ image: String) -> String {
        "No such image: " + (ImageReference(image)?.tagged ?? image)
    }
}

/// An image repository in the catalog, with the simulated behavior of each of its tags.
package struct ImageEntry: Hashable, Codable, Sendable {
    package var repository: String
    /// Other repository names that resolve to this entry.
    package var aliases: [String]
    /// A human-readable description.
    package var note: String
    package var tags: [TaggedImage]

    package init(repository: String, aliases: [String] = [], note: String = "", tags: [TaggedImage])
    {
        self.repository = repository
        self.aliases = aliases
        self.note = note
        self.tags = tags
    }

    /// Returns the profile of the first matching tag pattern, or `nil` if no pattern matches.
    func profile(tag: String) -> ImageProfile? {
        guard let found = tags.first(where: { $0.matches(tag) }) else { return nil }
        var profile = found.profile
        profile.tag = tag
        return profile
    }
}

/// An image tag or tag pattern, and the simulated behavior of the images that match it.
///
/// In a pattern, `*` matches any sequence of characters.
package struct TaggedImage: Hashable, Codable, Sendable {
    package var pattern: String
    package var profile: ImageProfile

    package init(pattern: String, profile: ImageProfile) {
        self.pattern = pattern
        self.profile = profile
    }

    /// The pattern of a public image, whose registry keeps getting new tags.
    private static let any = "<any>"

    func matches(_ tag: String) -> Bool {
        if pattern == Self.any { return !UnknownImage.isMissing(tag) }
        let parts = pattern.split(separator: "*", omittingEmptySubsequences: false)
        guard parts.count > 1 else { return pattern == tag }
        guard tag.hasPrefix(parts[0]), tag.hasSuffix(parts[parts.count - 1]) else { return false }
        var rest = tag[...].dropFirst(parts[0].count)
        for part in parts.dropFirst() {
            if part.isEmpty { continue }
            while !rest.isEmpty, !rest.hasPrefix(part) { rest = rest.dropFirst() }
            guard !rest.isEmpty else { return false }
            rest = rest.dropFirst(part.count)
        }
        return pattern.hasSuffix("*") || rest.isEmpty
    }
}
