package import Basics

/// The files that a container sees: a value that is cheap to copy, since copies share what is the same.
package struct FileTree: Hashable, Sendable {
    package struct Entry: Codable, Hashable, Sendable {
        package enum Kind: Codable, Hashable, Sendable {
            case file([UInt8])
            case directory
            /// A symbolic link.
            case link(String)
            /// A file whose content is sealed; whoever reads it asks the cluster.
            case secret(SecretID)
            /// A character device, such as `/dev/null`.
            case device(major: UInt8, minor: UInt8)
        }

        package var kind: Kind
        /// Permissions, without the kind.
        package var mode: UInt16
        package var user: UInt32
        package var group: UInt32
        package var modified: WallTime

        package init(
            _ kind: Kind,
            mode: UInt16? = nil,
            user: UInt32 = 0,
            group: UInt32 = 0,
            modified: WallTime
        ) {
            self.kind = kind
            self.mode = mode ?? Self.usualMode(kind)
            self.user = user
            self.group = group
            self.modified = modified
        }

        private static func usualMode(_ kind: Kind) -> UInt16 {
            switch kind {
            case .file: 0o644
            case .directory: 0o755
            case .link: 0o777
            case .secret: 0o444
            case .device: 0o666
            }
        }

        package var isDirectory: Bool { kind == .directory }

        package var size: Int {
            switch kind {
            case .file(let bytes): bytes.count
            case .link(let target): target.utf8.count
            case .directory: 4_096
            case .secret, .device: 0
            }
        }
    }

    /// Who acts on the files; permissions are looked at for everybody but root.
    package struct Actor: Codable, Hashable, Sendable {
        package var user: UInt32 = 0
        package var group: UInt32 = 0

        package init(user: UInt32 = 0, group: UInt32 = 0) {
            self.user = user
            self.group = group
        }

        static let root = Actor()

        func may(_ right: UInt16, _ entry: Entry) -> Bool {
            if user == 0 { return right != 1 || entry.isDirectory || entry.mode & 0o111 != 0 }
            let shift: UInt16 = entry.user == user ? 6 : entry.group == group ? 3 : 0
            return entry.mode >> shift & right != 0
        }
    }

    /// As many bytes as all files may have together.
    package static let capacity = 64 * 1_048_576
    private static let linksMaximum = 40
    /// As long as Linux takes a path: what is deeper would be walked for ever.
    private static let pathMaximum = 4_096

    var root: FileNode
    let base: BaseImage
    /// Where something is mounted, and whether it may be written to; the nearest one decides.
    private(set) var mounts: [String: Bool] = [:]
    private(set) var size: Int
    /// Who acts next; whoever lends the tree to a process sets it back to root.
    package var actor = Actor.root

    init(root: FileNode, base: BaseImage) {
        self.root = root
        self.base = base
        size = root.weight
    }

    /// After it was read: its size is counted anew.
    mutating func restore(mounts: [String: Bool]) {
        self.mounts = mounts
        size = root.weight
    }

    package static func == (lhs: Self, rhs: Self) -> Bool {
        lhs.base == rhs.base && lhs.mounts == rhs.mounts && lhs.root == rhs.root
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(base)
        hasher.combine(size)
        hasher.combine(root.names)
    }
}

// MARK: - Looking

extension FileTree {
    /// What a path leads to: names from the root without links among them, and what is there.
    struct Place {
        var names: [String]
        /// `nil` = nothing yet, in a directory that there is.
        var node: FileNode?
    }

    func place(_ path: String, followsLast: Bool = true) throws(FileError) -> Place {
        guard path.utf8.count < Self.pathMaximum else { throw .nameTooLong }
        var left = path.split(separator: "/").reversed().map(String.init)
        var names: [String] = []
        var trail = [root]
        var links = 0
        while let name = left.popLast() {
            let folder = trail[trail.count - 1]
            guard folder.entry.isDirectory else { throw .notDirectory }
            guard may(1, folder.entry) else { throw .permissionDenied }
            if name == "." { continue }
            if name == ".." {
                if trail.count > 1 {
                    trail.removeLast()
                    names.removeLast()
                }
                continue
            }
            guard let node = folder.child(name) else {
                guard left.isEmpty else { throw .notFound }
                return Place(names: names + [name], node: nil)
            }
            if case .link(let target) = node.entry.kind, followsLast || !left.isEmpty {
                links += 1
                guard links <= Self.linksMaximum else { throw .tooManyLinks }
                if target.hasPrefix("/") {
                    names = []
                    trail = [root]
                }
                left += target.split(separator: "/").reversed().map(String.init)
            } else {
                names.append(name)
                trail.append(node)
            }
        }
        // `file/` is a directory or nothing.
        let last = trail[trail.count - 1]
        if path.hasSuffix("/"), !last.entry.isDirectory { throw .notDirectory }
        return Place(names: names, node: last)
    }

    /// What is at a path; `nil` for nothing.
    ///
    /// - Parameters:
    ///   - path: where to look.
    ///   - follows: whether a link is what it leads to.
    /// - Returns: the entry.
    package func entry(at path: String, followingLinks follows: Bool = true) -> Entry? {
        (try? place(path, followsLast: follows))?.node?.entry
    }

    /// The names in a directory, in order; none for anything else.
    package func names(in directory: String) -> [String] {
        (try? place(directory))?.node?.names ?? []
    }

    /// The bytes of a file.
    ///
    /// - Returns: `nil` for a secret, whose content the cluster has.
    package func read(_ path: String) throws(FileError) -> [UInt8]? {
        guard let entry = try place(path).node?.entry else { throw .notFound }
        guard may(4, entry) else { throw .permissionDenied }
        switch entry.kind {
        case .file(let bytes): return bytes
        case .directory: throw .isDirectory
        case .secret: return nil
        case .link, .device: return []
        }
    }

    /// The path of an entry without links on the way to it.
    package func realPath(_ path: String) -> String? {
        guard let place = try? place(path), place.node != nil else { return nil }
        return "/" + place.names.joined(separator: "/")
    }

    /// Whether the actor has a right: 4 to read, 2 to write, 1 to run or pass.
    package func may(_ right: UInt16, _ entry: Entry) -> Bool { actor.may(right, entry) }

    private func isWritable(_ names: [String]) -> Bool {
        if mounts.isEmpty { return true }
        for length in stride(from: names.count, through: 0, by: -1) {
            let path = "/" + names.prefix(length).joined(separator: "/")
            if let isWritable = mounts[path] { return isWritable }
        }
        return true
    }
}

// MARK: - Changing

extension FileTree {
    /// Says that something is mounted at a path, or that the whole root may not be written to.
    package mutating func setMount(_ path: String, isWritable: Bool) {
        mounts[ContainerPath.plain(path)] = isWritable
    }

    /// Writes a file, new or old.
    package mutating func write(
        _ bytes: [UInt8],
        to path: String,
        appending: Bool = false,
        mode: UInt16? = nil,
        at now: WallTime
    ) throws(FileError) {
        guard let file = try prepareWriting(bytes.count, to: path, appending: appending) else {
            let new = FileNode(made(.file(bytes), mode: mode, now))
            return try add(new, try place(path).names, now)
        }
        guard file.takesBytes else { return }
        size += file.growth
        try root.change(file.names[...]) { file in
            if appending { file.append(bytes) } else { file.entry.kind = .file(bytes) }
            if let mode { file.entry.mode = mode }
            file.entry.modified = now
        }
    }

    /// Looks at a file that is to be written, and holds on to nothing of it, so that it need not be copied.
    ///
    /// - Returns: `nil` where there is none yet.
    private func prepareWriting(
        _ count: Int,
        to path: String,
        appending: Bool
    ) throws(FileError) -> (names: [String], takesBytes: Bool, growth: Int)? {
        let place = try place(path)
        guard let entry = place.node?.entry else { return nil }
        guard isWritable(place.names) else { throw .readOnly }
        guard may(2, entry) else { throw .permissionDenied }
        switch entry.kind {
        case .directory: throw .isDirectory
        case .device, .link: return (place.names, false, 0)
        case .secret: throw .readOnly
        case .file(let old):
            let growth = appending ? count : count - old.count
            guard size + growth <= Self.capacity else { throw .noSpace }
            return (place.names, true, growth)
        }
    }

    /// Makes a directory.
    ///
    /// - Parameters:
    ///   - path: where.
    ///   - withParents: make those before it, too, and mind none that is there.
    ///   - mode: its permissions.
    ///   - now: the time.
    /// - Throws: what stands in the way.
    package mutating func makeDirectory(
        _ path: String,
        withParents: Bool = false,
        mode: UInt16 = 0o755,
        at now: WallTime
    ) throws(FileError) {
        if withParents {
            let parts = path.split(separator: "/")
            for count in 1..<max(1, parts.count) {
                let parent = "/" + parts.prefix(count).joined(separator: "/")
                switch try place(parent).node?.entry.isDirectory {
                case true?: continue
                case false?: throw .notDirectory
                case nil: try makeDirectory(parent, at: now)
                }
            }
        }
        let place = try place(path)
        if let node = place.node {
            if withParents, node.entry.isDirectory { return }
            throw .exists
        }
        try add(FileNode(made(.directory, mode: mode, now)), place.names, now)
    }

    /// Makes a symbolic link.
    package mutating func link(
        _ path: String,
        to target: String,
        at now: WallTime
    ) throws(FileError) {
        let place = try place(path, followsLast: false)
        guard place.node == nil else { throw .exists }
        try add(FileNode(made(.link(target), mode: nil, now)), place.names, now)
    }

    /// Puts an entry at a path, in the place of what is there; directories keep what they have.
    package mutating func put(_ entry: Entry, at path: String) throws(FileError) {
        let place = try place(path, followsLast: false)
        guard let old = place.node else {
            return try add(FileNode(entry), place.names, entry.modified)
        }
        guard isWritable(place.names) else { throw .readOnly }
        if !old.entry.isDirectory, entry.isDirectory { throw .notDirectory }
        if old.entry.isDirectory, !entry.isDirectory { throw .isDirectory }
        let added = FileNode(entry).weight - (entry.isDirectory ? 0 : old.weight)
        guard size + added <= Self.capacity else { throw .noSpace }
        size += added
        try root.change(place.names[...]) { $0.entry = entry }
    }

    /// Removes a file, a link, or a directory.
    ///
    /// - Parameters:
    ///   - path: what.
    ///   - recursively: also a directory that has something in it.
    ///   - now: the time.
    /// - Throws: what stands in the way.
    package mutating func remove(
        _ path: String,
        recursively: Bool = false,
        at now: WallTime
    ) throws(FileError) {
        let place = try place(path, followsLast: false)
        guard let node = place.node else { throw .notFound }
        if !recursively, !node.names.isEmpty { throw .notEmpty }
        try take(place.names, node, now)
    }

    /// Moves what is at a path to another one, in the place of what is there.
    package mutating func move(
        _ path: String,
        to target: String,
        at now: WallTime
    ) throws(FileError) {
        let from = try place(path, followsLast: false)
        guard let node = from.node else { throw .notFound }
        let into = try place(target, followsLast: false)
        if into.names == from.names { return }
        guard !into.names.starts(with: from.names) else { throw .invalid }
        // All or nothing: what has no place there stays where it is.
        var moved = self
        if let old = into.node {
            if old.entry.isDirectory, !node.entry.isDirectory { throw .isDirectory }
            if !old.entry.isDirectory, node.entry.isDirectory { throw .notDirectory }
            if !old.names.isEmpty { throw .notEmpty }
            try moved.take(into.names, old, now)
        }
        try moved.take(from.names, node, now)
        try moved.add(node, into.names, now)
        self = moved
    }

    /// Copies what is at a path, with all that is in it; links stay links.
    package mutating func copy(
        _ path: String,
        to target: String,
        keepingOwner: Bool = false,
        at now: WallTime
    ) throws(FileError) {
        guard var node = try place(path, followsLast: false).node else { throw .notFound }
        if !keepingOwner { node.belong(to: actor, at: now) }
        let into = try place(target, followsLast: false)
        var copied = self
        if let old = into.node { try copied.take(into.names, old, now) }
        try copied.add(node, into.names, now)
        self = copied
    }

    package mutating func setMode(_ path: String, _ mode: UInt16) throws(FileError) {
        try changeEntry(path) { $0.mode = mode & 0o7777 }
    }

    package mutating func setOwner(
        _ path: String,
        user: UInt32?,
        group: UInt32?
    ) throws(FileError) {
        guard actor.user == 0 else { throw .notPermitted }
        try changeEntry(path) {
            if let user { $0.user = user }
            if let group { $0.group = group }
        }
    }

    package mutating func setModified(_ path: String, _ time: WallTime) throws(FileError) {
        try changeEntry(path) { $0.modified = time }
    }

    private mutating func changeEntry(
        _ path: String,
        _ change: (inout Entry) -> Void
    ) throws(FileError) {
        let place = try place(path)
        guard let node = place.node else { throw .notFound }
        guard isWritable(place.names) else { throw .readOnly }
        guard actor.user == 0 || node.entry.user == actor.user else { throw .notPermitted }
        try root.change(place.names[...]) { change(&$0.entry) }
    }

    private func made(_ kind: Entry.Kind, mode: UInt16?, _ now: WallTime) -> Entry {
        Entry(kind, mode: mode, user: actor.user, group: actor.group, modified: now)
    }

    private mutating func add(
        _ node: FileNode,
        _ names: [String],
        _ now: WallTime
    ) throws(FileError) {
        guard let name = names.last else { throw .exists }
        guard name.utf8.count <= 255, !name.utf8.contains(0) else { throw .invalid }
        guard isWritable(names) else { throw .readOnly }
        let weight = node.weight
        guard size + weight <= Self.capacity else { throw .noSpace }
        let actor = actor
        try root.change(names.dropLast()) { (folder) throws(FileError) in
            guard folder.entry.isDirectory else { throw .notDirectory }
            guard actor.may(2, folder.entry) else { throw .permissionDenied }
            folder.insert(node, name)
            folder.entry.modified = now
        }
        size += weight
    }

    private mutating func take(
        _ names: [String],
        _ node: FileNode,
        _ now: WallTime
    ) throws(FileError) {
        guard let name = names.last else { throw .busy }
        guard mounts["/" + names.joined(separator: "/")] == nil else { throw .busy }
        guard isWritable(names) else { throw .readOnly }
        let actor = actor
        try root.change(names.dropLast()) { (folder) throws(FileError) in
            guard actor.may(2, folder.entry) else { throw .permissionDenied }
            folder.remove(name)
            folder.entry.modified = now
        }
        size -= node.weight
    }
}
