/// Identifies the registry credentials of a service without storing them.
package struct RegistryAuthRevision: Hashable, Codable, Sendable {
    package let checksum: UInt16
    /// The first spec version that has these credentials.
    package let specVersion: UInt64

    package init(checksum: UInt16, specVersion: UInt64) {
        self.checksum = checksum
        self.specVersion = specVersion
    }

    /// Returns a 16-bit checksum, which is saved to disk and so must be too short to help guess a
    /// password.
    package static func checksum(of credentials: String) -> UInt16 {
        credentials.utf8.reduce(0) { $0 &* 31 &+ UInt16($1) }
    }
}

extension Service {
    /// Selects the credentials of the spec that a rollback has restored, of which they are a part.
    ///
    /// - Source: swarmkit `manager/controlapi/service.go`, `UpdateService`.
    package mutating func restoreRegistryAuth() {
        let version = specVersion ?? 0
        let known = [registryAuth, previousRegistryAuth].compactMap(\.self)
        let restored = known.filter { $0.specVersion <= version }.max {
            $0.specVersion < $1.specVersion
        }
        guard restored != registryAuth else { return }
        previousRegistryAuth = registryAuth
        registryAuth = restored
    }
}
