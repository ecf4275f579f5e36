import Foundation

/// A temporary home directory that holds one test's settings and clusters.
final class Home: Sendable {
    let directory: URL

    init() throws {
        directory = FileManager.default.temporaryDirectory
            .appending(path: "skep-home-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(at: directory) }

    /// The state directory that a test passes to `--state`.
    var state: String { directory.appending(path: "cluster").path }

    var holdsCluster: Bool { FileManager.default.fileExists(atPath: state) }

    /// Writes a file and returns its path.
    @discardableResult
    func write(_ text: String, to name: String) throws -> String {
        let file = directory.appending(path: name)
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
            "HOME": directory.path,
            "PATH": "/usr/local/bin:/usr/bin:/bin",
            "TERM": "xterm-256color",
            "LANG": "C.UTF-8",
            "PS1": "ready> ",
            "XDG_STATE_HOME": directory.appending(path: "state").path,
            "XDG_CONFIG_HOME": directory.appending(path: "config").path,
            // A crash must be visible immediately, without seconds spent on a backtrace.
            "SWIFT_BACKTRACE": "enable=no",
        ]
    }
}
