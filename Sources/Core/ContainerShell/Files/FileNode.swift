import Basics

/// A file, link or directory in a ``FileTree``, with its children.
///
/// Copies of a tree share their unchanged nodes.
struct FileNode: Hashable, Sendable {
    var entry: FileTree.Entry
    /// The sorted names of the nodes in ``children``.
    private(set) var names: [String] = []
    private(set) var children: [FileNode] = []

    /// The bytes that each entry counts toward ``FileTree/capacity``, so that the number of empty
    /// files is also limited.
    private static let nameWeight = 64

    init(_ entry: FileTree.Entry) { self.entry = entry }

    /// The bytes that this node and its descendants count toward ``FileTree/capacity``.
    var weight: Int {
        let own = if case .file(let bytes) = entry.kind { bytes.count } else { 0 }
        return own + Self.nameWeight + children.reduce(0) { $0 + $1.weight }
    }

    /// Returns the index of a name, or the index at which to insert it.
    private func index(of name: String) -> (index: Int, isThere: Bool) {
        let index = names.partitioningIndex { $0 >= name }
        return (index, index < names.count && names[index] == name)
    }

    func child(_ name: String) -> FileNode? {
        let (index, isThere) = index(of: name)
        return isThere ? children[index] : nil
    }

    mutating func insert(_ node: FileNode, _ name: String) {
        let (index, isThere) = index(of: name)
        if isThere {
            children[index] = node
        } else {
            names.insert(name, at: index)
            children.insert(node, at: index)
        }
    }

    mutating func remove(_ name: String) {
        let (index, isThere) = index(of: name)
        guard isThere else { return }
        names.remove(at: index)
        children.remove(at: index)
    }

    /// Modifies a descendant, copying only the nodes on the path to it.
    mutating func change(
        _ path: ArraySlice<String>,
        _ change: (inout FileNode) throws(FileError) -> Void
    ) throws(FileError) {
        guard let name = path.first else { return try change(&self) }
        let (index, isThere) = index(of: name)
        guard isThere else { throw .notFound }
        try children[index].change(path.dropFirst(), change)
    }

    /// Appends to a file in place.
    mutating func append(_ bytes: [UInt8]) {
        guard case .file(var old) = entry.kind else { return }
        entry.kind = .file([])
        old += bytes
        entry.kind = .file(old)
    }

    /// Sets the owner of this node and all its descendants.
    mutating func belong(to actor: FileTree.Actor, at now: WallTime) {
        entry.user = actor.user
        entry.group = actor.group
        entry.modified = now
        for index in children.indices { children[index].belong(to: actor, at: now) }
    }
}
