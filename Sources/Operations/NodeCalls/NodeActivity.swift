package import Basics

/// A login or a command that skep has repeated on one node since it started.
package struct NodeActivity: Hashable, Sendable {
    package let address: String
    /// The command without credentials, or `nil` for an SSH login.
    package var command: String?
    /// The service or the ID of the container in which the command ran.
    package var container: String?
    package var isRejected = false
    package let count: Int
    package let last: WallTime

    package init(address: String, count: Int, last: WallTime) {
        self.address = address
        self.count = count
        self.last = last
    }
}
