/// Finds the directory of an archive that stands for the root of a volume.
package struct ArchiveLayout: Sendable {
    private typealias Path = [Substring]

    /// The number of starting directories to remember.
    private static let limit = 100

    /// The directory in which Docker keeps a volume's files, as `volumes/NAME/_data`.
    private static let dataName: Substring = "_data"
    /// The files that Docker keeps beside those directories (moby: daemon/volume/local, service/store.go).
    private static let engineFiles: Set<Substring> = [
        "metadata.db", "opts.json", "backingFsBlockDev",
    ]

    /// Whether the archive has the entry `./`, as skep's own backups do.
    private var hasRoot = false
    private var hasTopFile = false
    private var isAbsolute = false
    /// The directories that are inside no other, which were the arguments of tar.
    private var starts: [Path] = []
    /// The names in `/backup`, where offen/docker-volume-backup mounts its volumes.
    private var backups: [Substring] = []
    private var hasFileInBackup = false
    /// The outermost directories with the name `_data`.
    private var dataDirectories: [Path] = []
    private var hasFileOutsideData = false
    /// The size of the files in each directory that can be a volume, and of the others under `[]`.
    private var sizes: [Path: Int64] = [:]

    mutating func add(_ entry: TarEntry) {
        let name = entry.name
        if name.starts(with: "/".utf8) { isAbsolute = true }
        let path = Self.path(String(decoding: name, as: UTF8.self))
        // macOS stores the attributes of NAME in a file ._NAME.
        if path.last?.hasPrefix("._") == true { return }
        let isDirectory = entry.kind == .directory
        let directory = isDirectory ? path : path.dropLast()
        addToVolume(entry, at: path, in: directory)
        if hasRoot { return }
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

    private mutating func addToVolume(_ entry: TarEntry, at path: Path, in directory: Path) {
        var volume: Path = []
        if let index = directory.firstIndex(of: Self.dataName) {
            volume = Array(directory[...index])
            if sizes[volume] == nil { dataDirectories.append(volume) }
        } else {
            if directory.count > 1, directory[0] == "backup" { volume = Array(directory[..<2]) }
            let isEngines = path.last.map(Self.engineFiles.contains) == true
            if entry.kind != .directory, !isEngines { hasFileOutsideData = true }
        }
        sizes[volume] = min(1 << 61, sizes[volume, default: 0] + Int64(entry.size))
    }

    /// The size of all files so far, as their headers declare it.
    package var size: Int64 { sizes.values.reduce(0) { min(1 << 61, $0 + $1) } }

    /// The same size without the directories that are named after other volumes.
    package func size(ofVolume names: [String]) -> Int64 {
        sizes.filter { Self.mayBeVolume($0.key, named: names) }.values.max() ?? 0
    }

    private static func mayBeVolume(_ directory: Path, named names: [String]) -> Bool {
        let name = directory.last == dataName ? directory.dropLast().last : directory.last
        return name.map { names.contains(String($0)) } ?? true
    }

    /// The directories that could be the volume's root.
    package var candidates: [String] {
        if isFromNode { return dataDirectories.map { $0.joined(separator: "/") } }
        return hasSeveralVolumes
            ? backups.map { "backup/\($0)" } : starts.map { $0.joined(separator: "/") }
    }

    /// Returns an empty path for the archive's own root, and `nil` if the layout is unclear.
    ///
    /// - Parameters:
    ///   - names: The volume's name, with and without its stack.
    ///   - mountPaths: The paths at which services mount the volume.
    /// - Returns: A relative path.
    package func directory(ofVolume names: [String], mountedAt mountPaths: [String]) -> String? {
        let mounts = mountPaths.map(Self.path)
        // Docker's manual archives the mount path.
        let matches = starts.filter(mounts.contains)
        if isFromNode, matches.isEmpty {
            // The name with its stack comes first, because another volume can have the short name.
            let named = names.lazy.compactMap { name in
                dataDirectories.first { Self.mayBeVolume($0, named: [name]) }
            }
            return named.first?.joined(separator: "/")
        }
        if hasRoot || hasTopFile { return isAbsolute ? nil : "" }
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

    /// Whether tar has archived the directory of a volume, or of all volumes, on a node.
    private var isFromNode: Bool { !dataDirectories.isEmpty && !hasFileOutsideData }

    /// Whether the archive has the layout of a tool that can save several volumes.
    private var hasSeveralVolumes: Bool {
        starts.allSatisfy { $0.first == "backup" } && !backups.isEmpty && !hasFileInBackup
    }

    private static func path(_ text: String) -> Path {
        text.split(separator: "/").filter { $0 != "." }
    }
}
