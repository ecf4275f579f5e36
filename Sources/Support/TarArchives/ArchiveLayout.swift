/// Finds the directory of an archive that stands for the root of a volume.
package struct ArchiveLayout: Sendable {
    private typealias Path = [Substring]

    /// The number of starting directories to remember.
    private static let limit = 100

    /// Whether the archive has the entry `./`, as skep's own backups do.
    private var hasRoot = false
    private var hasTopFile = false
    private var isAbsolute = false
    /// The directories that are inside no other, which were the arguments of tar.
    private var starts: [Path] = []
    /// The names in `/backup`, where offen/docker-volume-backup mounts its volumes.
    private var backups: [Substring] = []
    private var hasFileInBackup = false

    mutating func add(_ entry: TarEntry) {
        let name = entry.name
        if name.starts(with: "/".utf8) { isAbsolute = true }
        if hasRoot { return }
        let path = Self.path(String(decoding: name, as: UTF8.self))
        // macOS stores the attributes of NAME in a file ._NAME.
        if path.last?.hasPrefix("._") == true { return }
        let isDirectory = entry.kind == .directory
        let directory = isDirectory ? path : path.dropLast()
        guard !directory.isEmpty else {
            if isDirectory { hasRoot = true } else { hasTopFile = true }
            return
        }
        if starts.count < Self.limit, !starts.contains(where: directory.starts(with:)) {
            starts.removeAll { $0.starts(with: directory) }
            starts.append(directory)
        }
        guard directory[0] == "backup" else { return }
        if directory.count == 1, !isDirectory { hasFileInBackup = true }
        if directory.count > 1, backups.count < Self.limit, !backups.contains(directory[1]) {
            backups.append(directory[1])
        }
    }

    /// The directories that could be the volume's root.
    package var candidates: [String] {
        hasSeveralVolumes
            ? backups.map { "backup/\($0)" } : starts.map { $0.joined(separator: "/") }
    }

    /// Returns an empty path for the archive's own root, and `nil` if the layout is unclear.
    ///
    /// - Parameters:
    ///   - names: The volume's name, with and without its stack.
    ///   - mountPaths: The paths at which services mount the volume.
    /// - Returns: A relative path.
    package func directory(ofVolume names: [String], mountedAt mountPaths: [String]) -> String? {
        if hasRoot || hasTopFile { return isAbsolute ? nil : "" }
        let mounts = mountPaths.map(Self.path)
        // Docker's manual archives the mount path, and some people the volume's directory on the host.
        let matches = starts.filter { start in
            mounts.contains(start) || start == ["_data"]
                || names.contains { start.suffix(2) == [$0[...], "_data"] }
        }
        if starts.count == 1, let match = matches.first { return match.joined(separator: "/") }
        if hasSeveralVolumes {
            let named = names.first { backups.contains($0[...]) }
            return named.map { "backup/\($0)" }
                ?? (isAbsolute && backups.count == 1 ? candidates.first : nil)
        }
        // `tar cf x.tar *` names only the top directories of a volume.
        let isPlain = starts.count > 1 && matches.isEmpty && starts.allSatisfy { $0.count == 1 }
        let hasName = starts.contains { names.contains(String($0[0])) }
        return isPlain && !hasName && !isAbsolute ? "" : nil
    }

    /// Whether the archive has the layout of a tool that can save several volumes.
    private var hasSeveralVolumes: Bool {
        starts.allSatisfy { $0.first == "backup" } && !backups.isEmpty && !hasFileInBackup
    }

    private static func path(_ text: String) -> Path {
        text.split(separator: "/").filter { $0 != "." }
    }
}
