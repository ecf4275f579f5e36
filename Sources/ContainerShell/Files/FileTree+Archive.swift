extension FileTree {
    /// What is at a path as a tar archive, its names beginning with the last part of the path; of
    /// the root, all files as `docker export` has them.
    ///
    /// A secret has no content in it. Nothing for a path where there is nothing.
    package func archive(of path: String) -> [UInt8] {
        var writer = TarWriter()
        guard let place = try? place(path, followsLast: path.hasSuffix("/")), let node = place.node
        else { return writer.finished() }
        if let last = place.names.last {
            // Who asks for `FOLDER/.` means what is in it.
            let name = path.hasSuffix("/.") ? "." : last
            Self.add(node, name, &writer)
        } else {
            for (name, child) in zip(node.names, node.children) { Self.add(child, name, &writer) }
        }
        return writer.finished()
    }

    private static func add(_ node: FileNode, _ name: String, _ writer: inout TarWriter) {
        writer.add(node.entry, name)
        for (part, child) in zip(node.names, node.children) {
            add(child, name + "/" + part, &writer)
        }
    }

    /// Unpacks a tar archive into a directory.
    ///
    /// Names never lead out of the directory; parents that are missing are made.
    ///
    /// - Throws: for a path that is no directory, and an archive that cannot be read; what came
    ///   before the fault is unpacked.
    package mutating func extract(_ archive: [UInt8], into path: String) throws(FileError) {
        guard let folder = try place(path).node else { throw .notFound }
        guard folder.entry.isDirectory else { throw .notDirectory }
        let home = realPath(path) ?? "/"
        var reader = TarReader(archive)
        while let item = try reader.next() {
            let name = ContainerPath.plain("/" + item.name)
            if name == "/" { continue }
            let target = ContainerPath.absolute(String(name.dropFirst()), from: home)
            let parent = ContainerPath.parent(of: target)
            if entry(at: parent) == nil {
                try makeDirectory(parent, withParents: true, at: item.entry.modified)
            }
            var new = item.entry
            if let link = item.hardLink {
                let source = ContainerPath.absolute(
                    String(ContainerPath.plain("/" + link).dropFirst()),
                    from: home
                )
                guard let shared = entry(at: source) else { throw .notFound }
                new.kind = shared.kind
            }
            // A file takes the place of a directory's entry, and the other way round.
            if let old = entry(at: target, followingLinks: false),
                old.isDirectory != new.isDirectory
            {
                if new.isDirectory, entry(at: target)?.isDirectory ?? false { continue }
                try remove(target, recursively: true, at: new.modified)
            }
            try put(new, at: target)
        }
    }
}
