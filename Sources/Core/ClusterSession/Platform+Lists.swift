import Basics
package import SwarmModel

extension [Platform] {
    /// The unique platforms of an image, in the form that nodes report.
    ///
    /// ARM nodes report their variant as the architecture, which would not match `arm`. An
    /// `unknown` entry is an attestation, not an image.
    package var normalized: [Platform] {
        filter { $0.architecture != "unknown" && $0.os != "unknown" }.map {
            $0.architecture.lowercased() == "arm" ? Platform(os: $0.os) : $0
        }.uniqued()
    }

    /// The docker CLI before 29.7 also stores duplicates and attestations.
    ///
    /// - Source: moby `client/service_create.go`, `imageDigestAndPlatforms`.
    package func allowsSameNodes(as other: [Platform]) -> Bool {
        Set(normalized) == Set(other.normalized)
    }
}
