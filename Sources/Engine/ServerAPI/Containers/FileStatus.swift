import Basics
package import ContainerShell
import SwarmModel

/// The file status that `docker cp` receives before a file, as base64-encoded JSON in a header.
package enum FileStatus {
    package static let header = "X-Docker-Container-Path-Stat"

    package static func text(of entry: FileTree.Entry, at path: String) -> String {
        // The file type bits follow Go's `os.FileMode`.
        var mode = UInt32(entry.mode & 0o777)
        var target = ""
        switch entry.kind {
        case .directory: mode |= 1 << 31
        case .link(let text):
            mode |= 1 << 27
            target = ContainerPath.plain(
                ContainerPath.absolute(text, from: ContainerPath.parent(of: path))
            )
        case .device: mode |= 1 << 26 | 1 << 21
        case .file, .secret: break
        }
        let form: JSONValue = [
            "name": .string(ContainerPath.name(of: path)),
            "size": JSONValue(entry.size),
            "mode": JSONValue(mode),
            "mtime": .string(entry.modified.rfc3339),
            "linkTarget": .string(target),
        ]
        return Base64.encode(Array(((try? OrderedJSON.compact(form)) ?? "").utf8))
    }
}
