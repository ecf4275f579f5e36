/// The files in `catalogs`, `lessons`, `stacks` and `themes`.
///
/// The plugin in `Tools/EmbedFiles` generates `all`, which has each text by its path.
package enum EmbeddedFiles {
    /// Returns the files below a directory, sorted by path.
    package static func files(in directory: String) -> [(path: String, text: String)] {
        all.filter { $0.key.hasPrefix(directory + "/") }
            .sorted { $0.key < $1.key }
            .map { ($0.key, $0.value) }
    }
}
