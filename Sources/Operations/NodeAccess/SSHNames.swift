import EngineClient
import FoundationEssentials

import Glibc

/// The hosts in the user's SSH configuration.
struct SSHNames {
    /// The host names, excluding patterns.
    private(set) var hosts: Set<String> = []

    /// The path of the user's SSH configuration, which `ssh` finds without using `HOME`.
    static let usualFile = home + "/.ssh/config"

    private static let home = getpwuid(getuid()).map { String(cString: $0.pointee.pw_dir) } ?? ""
    private static let deepest = 4

    init(file: String = usualFile) { read(file, depth: 0) }

    private mutating func read(_ path: String, depth: Int) {
        guard depth < Self.deepest, let data = FileManager.default.contents(atPath: path) else {
            return
        }
        for line in String(decoding: data, as: UTF8.self).split(whereSeparator: \.isNewline) {
            let fields = line.split { $0 == " " || $0 == "\t" || $0 == "=" }
                .map { $0.filter { $0 != "\"" } }
            switch fields.first?.lowercased() {
            case "host":
                for name in fields.dropFirst() where !name.contains(where: { "*?!".contains($0) }) {
                    hosts.insert(name)
                }
            case "include":
                for pattern in fields.dropFirst() {
                    for file in Self.files(pattern, beside: path) { read(file, depth: depth + 1) }
                }
            default: break
            }
        }
    }

    /// Returns the files that an `Include` matches, relative to the configuration file's directory.
    private static func files(_ pattern: String, beside path: String) -> [String] {
        var pattern = pattern
        if pattern.hasPrefix("~/") { pattern = home + pattern.dropFirst() }
        if !pattern.hasPrefix("/") {
            let directory = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
            pattern = directory + pattern
        }
        var found = glob_t()
        defer { globfree(&found) }
        guard glob(pattern, 0, nil, &found) == 0 else { return [] }
        return (0..<Int(found.gl_pathc)).compactMap { index in
            found.gl_pathv[index].map { String(cString: $0) }
        }
    }
}
