import Foundation

/// A temporary home directory that holds one test's settings and clusters.
final class Home: Sendable {
    let folder: URL

    init() throws {
        folder = FileManager.default.temporaryDirectory
            .appending(path: "skep-home-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(at: folder) }

    /// The state directory that a test passes to `--state`.
    var state: String { folder.appending(path: "cluster").path }

    var holdsCluster: Bool { FileManager.default.fileExists(atPath: state) }

    /// Writes a file and returns its path.
    @discardableResult
    func write(_ text: String, to name: String) throws -> String {
        let file = folder.appending(path: name)
        try FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(),
            withIntermediateDirectories: true
        )
        try text.write(to: file, atomically: true, encoding: .utf8)
        return file.path
    }

    /// The program's environment, which shares only the search path with the host.
    var environment: [String: String] {
        [
            "HOME": folder.path,
            "PATH": "/usr/local/bin:/usr/bin:/bin",
            "TERM": "xterm-256color",
            "LANG": "C.UTF-8",
            "PS1": "ready> ",
            "XDG_STATE_HOME": folder.appending(path: "state").path,
            "XDG_CONFIG_HOME": folder.appending(path: "config").path,
            // A crash must be visible immediately, without seconds spent on a backtrace.
            "SWIFT_BACKTRACE": "enable=no",
        ]
    }
}
