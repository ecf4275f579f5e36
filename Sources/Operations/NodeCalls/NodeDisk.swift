package import Basics
package import ClusterSession
import SwarmModel

/// A request to measure the disks that hold the nodes' Docker data.
package enum DiskCall: Hashable, Sendable {
    /// Measures every node from time to time.
    case watch
    /// Measures these nodes once, together with their container logs.
    case inspect([NodeID])

    /// The most nodes that skep measures without being asked for them.
    package static let mostNodes = 100
}

/// One measurement of the disk that holds a node's Docker data.
package struct NodeDisk: Hashable, Sendable {
    /// The space, or `nil` if it is unknown.
    package var space: DiskSpace?
    /// The logs, the largest first, or `nil` if they were not measured.
    package var logs: [ContainerLogSize]?
    package var time: WallTime

    package init(space: DiskSpace?, logs: [ContainerLogSize]? = nil, at time: WallTime) {
        self.space = space
        self.logs = logs
        self.time = time
    }
}

/// The space that the log of one container takes.
package struct ContainerLogSize: Hashable, Sendable {
    package let container: NodeDiskUsage.Container
    package var bytes: Int64
    /// Whether `bytes` is an estimate of the whole log, and not only a lower limit.
    package var isComplete: Bool
    /// Whether the engine deletes old lines.
    package let isRotated: Bool

    package init(
        of container: NodeDiskUsage.Container,
        bytes: Int64,
        isComplete: Bool = true,
        isRotated: Bool = false
    ) {
        self.container = container
        self.bytes = bytes
        self.isComplete = isComplete
        self.isRotated = isRotated
    }
}

extension ClusterSnapshot {
    /// Whether the nodes are real machines whose disks can be measured now.
    package var hasDisks: Bool { !source.isSimulated && replay == nil }
}
