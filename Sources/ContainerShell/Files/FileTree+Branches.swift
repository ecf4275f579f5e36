package import Basics

extension FileTree {
    /// A file or a directory with all that is in it, taken out of its tree.
    package struct Branch: Hashable, Sendable {
        fileprivate let node: FileNode

        fileprivate init(node: FileNode) { self.node = node }

        /// A file by itself.
        package init(_ entry: Entry) { node = FileNode(entry) }

        package var isDirectory: Bool { node.entry.isDirectory }
        /// Whether it is a directory without anything in it.
        package var isBare: Bool { isDirectory && node.names.isEmpty }
        /// The bytes of all files in it.
        package var size: Int {
            let own = if case .file(let bytes) = node.entry.kind { bytes.count } else { 0 }
            return node.children.reduce(own) { $0 + Branch(node: $1).size }
        }

        /// The same with another owner, also of all that is in it.
        package func owned(by actor: Actor, at now: WallTime) -> Branch {
            var node = node
            node.belong(to: actor, at: now)
            return Branch(node: node)
        }
    }

    /// A tree with nothing in it.
    package static let empty = FileTree(
        root: FileNode(Entry(.directory, modified: made)),
        base: .plain
    )

    /// The bytes of all files.
    package var contentSize: Int { Branch(node: root).size }

    /// What is at a path, links followed; `nil` for nothing.
    package func branch(at path: String) -> Branch? {
        (try? place(path))?.node.map { Branch(node: $0) }
    }

    /// The same, but a link is itself.
    package func branchItself(at path: String) -> Branch? {
        (try? place(path, followsLast: false))?.node.map { Branch(node: $0) }
    }

    /// What is at a path as bytes that hang on names and contents alone.
    package func archiveWithoutTimes(of path: String) -> [UInt8] {
        guard var branch = branch(at: path) else { return [] }
        branch = branch.owned(by: Actor(), at: Self.made)
        var tree = FileTree.empty
        try? tree.graft(branch, at: "/x")
        return tree.archive(of: "/x")
    }

    /// Puts a branch in the place of what is at a path, whatever is mounted there.
    ///
    /// - Throws: for a path whose directory there is not.
    package mutating func graft(_ branch: Branch, at path: String) throws(FileError) {
        let place = try place(path)
        if place.node == branch.node { return }
        if let name = place.names.last {
            try root.change(place.names.dropLast()) { $0.insert(branch.node, name) }
        } else {
            root = branch.node
        }
        restore(mounts: mounts)
    }

    /// The same files with nothing mounted, all writable.
    package var unmounted: FileTree {
        var tree = self
        tree.restore(mounts: [:])
        return tree
    }
}
