/// How a node is reached, where the user's configuration says so.
package struct NodeSettings: Hashable, Sendable {
    /// The name that stands for all nodes without settings of their own.
    package static let everyNode = "*"

    /// A host, to be reached in the usual ways, or an engine's whole address.
    package var address: String?
    /// Whom `ssh` logs in as.
    package var user: String?
    /// Hosts on the way there, as `ssh -J` takes them.
    package var jump: String?
    /// A docker context that has the way.
    package var context: String?

    package init(
        address: String? = nil,
        user: String? = nil,
        jump: String? = nil,
        context: String? = nil
    ) {
        self.address = address
        self.user = user
        self.jump = jump
        self.context = context
    }
}
