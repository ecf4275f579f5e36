package import Basics

extension FileTree {
    /// Copies a directory.
    ///
    /// An existing target directory keeps its other entries, as with `cp -r`.
    package mutating func merge(
        _ path: String,
        into target: String,
        keepingOwner: Bool = false,
        at now: WallTime
    ) throws(FileError) {
        guard entry(at: target)?.isDirectory ?? false,
            entry(at: path, followingLinks: false)?.isDirectory ?? false
        else { return try copy(path, to: target, keepingOwner: keepingOwner, at: now) }
        for name in names(in: path) {
            try merge(
                path + "/" + name,
                into: target + "/" + name,
                keepingOwner: keepingOwner,
                at: now
            )
        }
    }
}
