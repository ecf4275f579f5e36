import Foundation

/// Finds the programs that are installed on this machine.
package enum Installed {
    /// Returns the path of a program on the `PATH` or in the system's `sbin` directories.
    package static func path(of name: String) -> String? {
        let locations = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
        return (locations.map(String.init) + ["/usr/sbin", "/sbin"]).map { "\($0)/\(name)" }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// The path of skep: `SKEP_BINARY` if set, otherwise the binary built with the tests.
    package static let skep =
        ProcessInfo.processInfo.environment["SKEP_BINARY"] ?? built("skep")

    /// Returns the path of a program that was built with the tests.
    package static func built(_ name: String) -> String {
        let products = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent()
        let beside = products.appending(path: name).path
        if FileManager.default.isExecutableFile(atPath: beside) { return beside }
        return URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../.build/release/\(name)").standardized.path
    }

    /// Whether python3 can import docker-py.
    package static let hasDockerPy =
        (try? Command(["python3", "-c", "import docker"]).runHere())?.code == 0
}
