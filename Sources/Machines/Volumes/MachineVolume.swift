package import Basics
package import SwarmModel

/// A volume of a machine's own.
package struct MachineVolume: Codable, Hashable, Sendable {
    package let name: String
    package var labels: [String: String] = [:]
    package var options: [String: String] = [:]
    package let createdAt: WallTime

    /// Marks volumes that were given no name; the engine's own word.
    package static let anonymousLabel = "com.docker.volume.anonymous"

    /// Where its files are on the machine's disk.
    package static func folder(of name: String) -> String {
        "/var/lib/docker/volumes/\(name)/_data"
    }
}

/// What a volume may be called, and of which drivers there are some.
package enum VolumeRules {
    /// - Throws: 400 for names that no folder may have.
    package static func check(name: String) throws(EngineError) {
        if name.utf8.count < 2 {
            throw .wrong(
                "create \(name): volume name is too short, names should be at least two "
                    + "alphanumeric characters"
            )
        }
        if ContainerNames.isName(name), name.utf8.count <= 255 { return }
        throw .wrong(
            "create \(name): \"\(name)\" includes invalid characters for a local volume "
                + "name, only \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed. If you intended to pass a "
                + "host directory, use absolute path"
        )
    }

    /// - Throws: 404 for drivers that there are not.
    package static func check(driver: String, of name: String) throws(EngineError) {
        if ["", "local"].contains(driver) { return }
        throw EngineError(
            status: 404,
            message: "create \(name): error looking up volume plugin \(driver): plugin "
                + "\"\(driver)\" not found"
        )
    }
}
