import EmbeddedFiles
import YAMLText

/// Parses image catalogs from YAML.
///
/// The format is documented in `catalogs/images.md`.
package enum ImageCatalogFile {
    /// Parses a catalog.
    ///
    /// - Parameters:
    ///   - text: The YAML text.
    ///   - file: The file name to use in errors.
    /// - Returns: The catalog, which has no entries if the text is empty.
    /// - Throws: The first error, with its location.
    package static func parse(
        _ text: String,
        file: String
    ) throws(ImageCatalogError) -> ImageCatalog {
        let root = try compose(text, file: file)
        guard let root else { return ImageCatalog() }
        let fields = try CatalogFieldReader(root, path: "", file: file, keys: ["images"])
        guard let images = fields.take("images") else { return ImageCatalog() }
        let repositories = try CatalogFieldReader(
            images.node,
            path: "images",
            file: file,
            keys: nil
        )
        var entries: [ImageEntry] = []
        for repository in repositories.all {
            entries.append(try ImageEntryReader(repository).entry())
        }
        return ImageCatalog(entries: entries)
    }

    private static func compose(
        _ text: String,
        file: String
    ) throws(ImageCatalogError) -> YAMLElement? {
        do throws(YAMLError) { return try YAMLElement.settings(in: text.utf8) } catch {
            throw ImageCatalogError(
                file: file,
                line: error.location.line,
                path: "",
                problem: .notYAML(error.problem)
            )
        }
    }
}

extension ImageCatalog {
    /// The built-in catalog.
    package static let standard: ImageCatalog = {
        // The tests ensure that the built-in text parses.
        let path = "catalogs/images.yml"
        let catalog = try? ImageCatalogFile.parse(EmbeddedFiles.all[path] ?? "", file: path)
        return catalog ?? ImageCatalog()
    }()
}
