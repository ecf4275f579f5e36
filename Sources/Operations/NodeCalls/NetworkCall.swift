package import Basics
import SwarmModel

/// A request to check the overlay networks.
package struct NetworkCall: Hashable, Sendable {
    package static let defaultImage = "busybox:1.37"

    /// The network to check, or `nil` for all overlay networks.
    package var network: NetworkID?
    /// The image of the probe containers, or `nil` to change nothing.
    package var probeImage: String?
    /// A node to read even if only a sample of the nodes is read.
    package var focus: NodeID?

    package init(network: NetworkID? = nil, probeImage: String? = nil, focus: NodeID? = nil) {
        self.network = network
        self.probeImage = probeImage
        self.focus = focus
    }
}
