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
    /// Whether the space is unknown because of the setting `manager-only`.
    package var isExcluded = false
    /// Whether the measurement has run a command in a container, which skep does rarely.
    package var hasEnteredContainer = false

    package init(space: DiskSpace?, logs: [ContainerLogSize]? = nil, at time: WallTime) {
        self.space = space
        self.logs = logs
        self.time = time
    }

    /// The longest time for which a measurement is used.
    package static let longestPause = Duration.seconds(15 * 60)

    /// The time until the next measurement, which must come before the disk can be full.
    package var pause: Duration {
        let longest =
            hasEnteredContainer && space?.isScarce != true ? Self.longestPause : .seconds(60)
        guard let space else { return longest }
        return space.isFull ? .seconds(15) : min(max(space.timeUntilFull, .seconds(5)), longest)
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
