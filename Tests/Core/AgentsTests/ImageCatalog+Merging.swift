@testable import Agents

extension ImageCatalog {
    /// Returns this catalog overlaid with the entries of `other`, which replace whole repositories.
    func merging(_ other: ImageCatalog) -> ImageCatalog {
        ImageCatalog(entries: entries + other.entries)
    }
}
