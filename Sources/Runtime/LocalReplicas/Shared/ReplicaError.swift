import Glibc

/// The reason why a replica cannot be created, shown to the user.
package struct ReplicaError: Error, CustomStringConvertible {
    package let message: String
    package var description: String { message }

    package init(_ message: String) { self.message = message }

    /// Builds an error from `errno` and the subject that it refers to.
    package static func last(_ subject: String) -> ReplicaError {
        ReplicaError("\(subject): \(String(cString: strerror(errno)))")
    }
}
