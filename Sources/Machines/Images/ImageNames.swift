import Basics
import SwarmModel

/// Names of images without what goes without saying, as the engine shows them.
package enum FamiliarName {
    package static func text(of reference: String) -> String {
        var name = reference[...]
        for prefix in ["docker.io/", "index.docker.io/"] where name.hasPrefix(prefix) {
            name = name.dropFirst(prefix.count)
        }
        return String(name.hasPrefix("library/") ? name.dropFirst("library/".count) : name)
    }

    /// With its tag, `latest` when none is named.
    package static func tagged(_ reference: String) -> String {
        text(of: ImageReference(reference)?.tagged ?? reference)
    }

    /// `REPOSITORY` and `TAG` of a query as one name; `nil` for what is no name.
    package static func joined(_ repository: String, _ tag: String) -> String? {
        guard !repository.isEmpty else { return nil }
        let name = tag.isEmpty ? repository : "\(repository):\(tag)"
        return ImageReference(name).map { text(of: $0.tagged) }
    }
}

/// The id of an image of the catalogue: made of its name, as there is nothing else to it.
package enum ImageID {
    package static func text(of reference: String) -> String {
        "sha256:" + StableDigits.text(of: "image " + FamiliarName.tagged(reference))
    }
}
