/// The names in the root directory of an archive, by which two copies of a volume are compared.
package struct TopLevelNames: Sendable {
    private static let limit = 10_000

    package private(set) var names: Set<String> = []

    package init() {}

    mutating func add(_ entry: TarEntry) {
        guard names.count < Self.limit, let first = entry.name.pathComponents.first else { return }
        let name = String(decoding: first, as: UTF8.self)
        // A file system and macOS add these, so they show nothing about the data.
        if name != "lost+found", name != ".DS_Store", !name.hasPrefix("._") { names.insert(name) }
    }
}
