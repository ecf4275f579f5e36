import Foundation

/// What this machine has.
package enum Installed {
    /// Where a program is; those of the system's own folders count, too.
    package static func path(of name: String) -> String? {
        let places = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
        return (places.map(String.init) + ["/usr/sbin", "/sbin"]).map { "\($0)/\(name)" }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// skep: `SKEP_BINARY`, else the one that was built together with the tests.
    package static let skep =
        ProcessInfo.processInfo.environment["SKEP_BINARY"] ?? built("skep")

    /// Where a program is that was built together with the tests.
    package static func built(_ name: String) -> String {
        let products = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent()
        let beside = products.appending(path: name).path
        if FileManager.default.isExecutableFile(atPath: beside) { return beside }
        return URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../.build/debug/\(name)").standardized.path
    }

    /// Whether python3 finds docker-py.
    package static let hasDockerPy =
        (try? Command(["python3", "-c", "import docker"]).runHere())?.code == 0
}
