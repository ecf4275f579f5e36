import Glibc

/// Why a replica cannot be made, in words for the user.
package struct ReplicaRefusal: Error, CustomStringConvertible {
    package let words: String
    package var description: String { words }

    package init(_ words: String) { self.words = words }

    /// What the system has said last, and of what.
    package static func last(_ subject: String) -> ReplicaRefusal {
        ReplicaRefusal("\(subject): \(String(cString: strerror(errno)))")
    }
}
