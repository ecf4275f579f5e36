import Basics
import ClusterSession
package import Machines
import PureCalls
package import SwarmModel
import SwarmStore

// Responses for a machine's images, both those pulled from the simulated registry and those built
// locally.
extension EngineView {
    /// `GET /images/json`.
    package func imageList(
        _ query: QueryItems,
        _ containers: [ListedContainer]
    ) throws(EngineError) -> APIReply {
        let filters = try query.filters()
        try filters.check(
            accepted: ["reference", "label", "dangling", "before", "since", "until"]
        )
        var images = own.images.all
        for name in filters["before"] {
            let mark = try own.images.find(name)
            images = images.filter { $0.createdAt < mark.createdAt }
        }
        for name in filters["since"] {
            let mark = try own.images.find(name)
            images = images.filter { $0.createdAt > mark.createdAt }
        }
        // Older clients pass the repository in the `filter` parameter instead of `filters`.
        let requested = filters["reference"] + [query["filter"] ?? ""].filter { !$0.isEmpty }
        let showsAll = query.flag("all")
        let kept = images.compactMap { image -> EngineImage? in
            // Intermediate images are listed only with `all`.
            if image.isDangling, image.digests.isEmpty, !showsAll, own.images.hasChildren(image.id)
            {
                return nil
            }
            guard FilterRules.has(image.labels, all: FilterRules.labels(filters["label"])),
                filters["dangling"].isEmpty
                    || filters["dangling"].contains(where: {
                        ["1", "true"].contains($0) == image.isDangling
                    })
            else { return nil }
            return requested.isEmpty ? image : Self.image(image, namedLike: requested)
        }
        return try .json(kept.map { summary(of: $0, usedBy: containers) })
    }

    /// Returns the image with only its matching names, or `nil` if no name matches.
    private static func image(_ image: EngineImage, namedLike requested: [String]) -> EngineImage? {
        let tags = image.tags.filter { tag in requested.contains { isMeant(tag, by: $0) } }
        let digests = image.digests.filter { digest in
            requested.contains { isMeant(String(digest.prefix { $0 != "@" }), by: $0) }
        }
        guard !tags.isEmpty || !digests.isEmpty else { return nil }
        return image.showing(tags, digests)
    }

    /// Whether an image name matches a pattern, with or without its tag.
    private static func isMeant(_ name: String, by requested: String) -> Bool {
        let requested = FamiliarName.text(of: requested)
        let repository = ImageReference(name)?.repository ?? name
        return Glob.matches(name, requested) || Glob.matches(repository, requested)
    }

    /// An entry of `GET /images/json`.
    ///
    /// The container count is reported since API 1.51.
    func summary(of image: EngineImage, usedBy containers: [ListedContainer]) -> JSONValue {
        let users = containers.count { $0.imageID == image.id }
        let hasOldNames = form.keeps(until: 43)
        let names = image.tags.isEmpty && hasOldNames ? ["<none>:<none>"] : image.tags
        let digests =
            image.tags.isEmpty && image.digests.isEmpty && hasOldNames
            ? ["<none>@<none>"] : image.digests
        let whole: JSONValue = [
            "Containers": JSONValue(form.has(51) ? users : -1),
            "Created": JSONValue(image.createdAt.nanoseconds / 1_000_000_000),
            "Id": .string(image.id),
            "Labels": image.labels.isEmpty ? .null : JSONValue(image.labels),
            "ParentId": .string(image.parent),
            "RepoDigests": JSONValue(digests),
            "RepoTags": JSONValue(names),
            "SharedSize": -1,
            "Size": JSONValue(image.size),
        ]
        return form.keeps(until: 44) ? whole.adding("VirtualSize", JSONValue(image.size)) : whole
    }

    /// `GET /images/NAME/history`, with one row per build step, newest first.
    package func imageHistory(_ image: EngineImage) throws(EngineError) -> APIReply {
        let rows = image.layers.reversed().map { layer -> JSONValue in
            let own = own.images[layer.image]
            return [
                "Comment": .string(layer.comment),
                "Created": JSONValue(layer.createdAt.nanoseconds / 1_000_000_000),
                "CreatedBy": .string(layer.createdBy),
                "Id": .string(own == nil ? "<missing>" : layer.image),
                "Size": JSONValue(layer.size),
                "Tags": (own?.tags ?? []).isEmpty ? .null : JSONValue(own?.tags ?? []),
            ]
        }
        return try .json(rows)
    }

    /// `GET /images/NAME/json`.
    package func imageReply(_ image: EngineImage) throws(EngineError) -> APIReply {
        let reply = inspection(of: image)
        guard !form.keeps(until: 52) else { return try .json(reply) }
        return try .json(
            reply.withoutEmpty("Parent", "Comment", "DockerVersion", "Author")
                .changing("Config") { $0.withoutEmpty("Env", "Volumes", "Labels") }
        )
    }

    private func inspection(of image: EngineImage) -> JSONValue {
        let layers = image.layers.filter(\.hasFiles).map {
            "sha256:" + StableDigits.text(of: "layer " + $0.image)
        }
        let whole: JSONValue = [
            "Id": .string(image.id),
            "RepoTags": JSONValue(image.tags),
            "RepoDigests": JSONValue(image.digests),
            "Parent": .string(image.parent), "Comment": .string(image.comment),
            "Created": .string(image.createdAt.rfc3339),
            "DockerVersion": "", "Author": .string(image.author),
            "Config": image.config.value,
            "Architecture": "amd64", "Os": "linux",
            "Size": JSONValue(image.size),
            "GraphDriver": ["Data": .null, "Name": "simulated"],
            "RootFS": ["Type": "layers", "Layers": JSONValue(layers)],
            "Metadata": ["LastTagTime": .string(image.taggedAt?.rfc3339 ?? WallTime.zeroText)],
        ]
        return form.keeps(until: 44) ? whole.adding("VirtualSize", JSONValue(image.size)) : whole
    }
}
