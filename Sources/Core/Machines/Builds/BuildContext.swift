package import Basics
package import ContainerShell
import PureCalls
package import SwarmModel

/// The files that a client sends with a Dockerfile.
package struct BuildContext: Sendable {
    package private(set) var files = FileTree.empty
    package let dockerfile: String

    /// Extracts a build context and finds its Dockerfile.
    ///
    /// - Parameters:
    ///   - archive: a tar archive, optionally compressed with gzip.
    ///   - path: the Dockerfile's path in the archive, or an empty string for `Dockerfile`.
    ///   - now: the current time.
    /// - Throws: 400 with Docker's message.
    package init(_ archive: [UInt8], dockerfile path: String, at now: WallTime) throws(EngineError)
    {
        let path = path.isEmpty ? "Dockerfile" : path
        do throws(FileError) {
            try files.extract(try Self.plain(archive), into: "/")
        } catch {
            throw .wrong("Error processing tar file: \(error.message)")
        }
        guard let entry = files.entry(at: "/" + path), case .file(let bytes) = entry.kind else {
            throw .wrong("Cannot locate specified Dockerfile: \(path)")
        }
        if bytes.isEmpty {
            throw .wrong("the Dockerfile (\(path)) cannot be empty")
        }
        dockerfile = String(decoding: bytes, as: UTF8.self)
        dropIgnored(path, at: now)
    }

    private static func plain(_ archive: [UInt8]) throws(FileError) -> [UInt8] {
        do throws(EngineError) {
            return try Gunzip.unpacked(archive)
        } catch {
            throw .archive(error.message)
        }
    }

    /// Removes the Dockerfile and `.dockerignore` if they are ignored, because clients always send
    /// both.
    private mutating func dropIgnored(_ dockerfile: String, at now: WallTime) {
        guard case .file(let bytes)? = files.entry(at: "/.dockerignore")?.kind else { return }
        let patterns = String(decoding: bytes, as: UTF8.self).split(separator: "\n")
            .map { String($0.drop(while: \.isWhitespace)) }.filter {
                !$0.isEmpty && $0.first != "#"
            }
        for name in [dockerfile, ".dockerignore"] {
            var isIgnored = false
            for pattern in patterns {
                let isException = pattern.first == "!"
                let text = pattern.drop { "!/".contains($0) || $0.isWhitespace }
                    .reversed().drop { $0 == "/" || $0.isWhitespace }.reversed()
                let plain = String(text)
                if plain == "**" || Glob.matches(name, plain) || name.hasPrefix(plain + "/") {
                    isIgnored = !isException
                }
            }
            if isIgnored { try? files.remove("/" + name, at: now) }
        }
    }

    /// Returns the paths that match a `COPY` source, which may contain wildcards.
    private static func found(
        _ source: String,
        in files: FileTree
    ) throws(EngineError) -> [String] {
        let plain = ContainerPath.plain("/" + source)
        guard plain.contains(where: { "*?".contains($0) }) else {
            if files.entry(at: plain) != nil { return [plain] }
            throw .wrong(
                "COPY failed: file not found in build context or excluded by .dockerignore: stat \(source): file does not exist"
            )
        }
        var paths = ["/"]
        for part in plain.split(separator: "/").map(String.init) {
            paths = paths.flatMap { path in
                files.names(in: path).filter { Glob.matches($0, part) }
                    .map { ContainerPath.absolute($0, from: path) }
            }
        }
        if paths.isEmpty { throw .wrong("COPY failed: no source files were specified") }
        return paths
    }

    /// A `COPY` or `ADD` operation.
    package struct Copy: Sendable {
        package var sources: [String]
        /// An absolute path, with a trailing slash for a directory.
        package var target: String
        package var owner = FileTree.Actor()
        package var mode: UInt16?
        /// Whether archives are extracted, as `ADD` does.
        package var unpacks = false

        package init(sources: [String], target: String) {
            self.sources = sources
            self.target = target
        }

        /// Returns a checksum that changes when any file to be copied changes.
        package func sum(of files: FileTree) throws(EngineError) -> UInt64 {
            var sum: UInt64 = 17
            for source in sources {
                for path in try BuildContext.found(source, in: files) {
                    let content = FNV.hash(files.archiveWithoutTimes(of: path))
                    sum = sum &* 31 &+ content
                }
            }
            return sum
        }

        /// Copies the sources from one tree into another.
        package func execute(
            from files: FileTree,
            into tree: inout FileTree,
            at now: WallTime
        ) throws(EngineError) {
            var paths: [String] = []
            for source in sources { paths += try BuildContext.found(source, in: files) }
            let isDirectory = target.hasSuffix("/") || tree.entry(at: target)?.isDirectory == true
            guard paths.count == 1 || isDirectory else {
                throw .wrong(
                    "When using COPY with more than one source file, the destination must be a "
                        + "directory and end with a /"
                )
            }
            do throws(FileError) {
                for path in paths { try copy(path, isDirectory, files, &tree, now) }
            } catch {
                throw .wrong("COPY failed: \(error.message)")
            }
        }

        private func copy(
            _ path: String,
            _ isDirectory: Bool,
            _ files: FileTree,
            _ tree: inout FileTree,
            _ now: WallTime
        ) throws(FileError) {
            guard let branch = files.branch(at: path) else { throw .notFound }
            let location = ContainerPath.plain(target)
            if branch.isDirectory {
                try tree.makeDirectory(location, withParents: true, at: now)
                try merge(path, files, location, &tree, now)
                return
            }
            if unpacks, case .file(let bytes)? = files.entry(at: path)?.kind,
                let archive = try? Gunzip.unpacked(bytes), Self.isArchive(archive)
            {
                try tree.makeDirectory(location, withParents: true, at: now)
                return try tree.extract(archive, into: location)
            }
            let name =
                isDirectory
                ? ContainerPath.absolute(ContainerPath.name(of: path), from: location) : location
            let parent = ContainerPath.parent(of: name)
            if tree.entry(at: parent) == nil {
                try tree.makeDirectory(parent, withParents: true, at: now)
            }
            try tree.graft(branch.owned(by: owner, at: now), at: name)
            if let mode { try tree.setMode(name, mode) }
        }

        /// Merges a directory's contents into the destination.
        private func merge(
            _ path: String,
            _ files: FileTree,
            _ location: String,
            _ tree: inout FileTree,
            _ now: WallTime
        ) throws(FileError) {
            for name in files.names(in: path) {
                let (from, to) = (
                    ContainerPath.absolute(name, from: path),
                    ContainerPath.absolute(name, from: location)
                )
                guard let branch = files.branchItself(at: from) else { continue }
                if branch.isDirectory, tree.entry(at: to)?.isDirectory == true {
                    try merge(from, files, to, &tree, now)
                } else {
                    try tree.graft(branch.owned(by: owner, at: now), at: to)
                }
            }
        }

        private static func isArchive(_ bytes: [UInt8]) -> Bool {
            bytes.count > 262 && bytes[257..<262].elementsEqual(Array("ustar".utf8))
        }
    }
}
