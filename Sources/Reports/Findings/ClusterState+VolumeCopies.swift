package import Basics
import Cells
import ClusterSession
package import Localization
package import Operations
package import SwarmModel
import SwarmStore

extension ClusterState {
    /// The volumes of services that exist on more than one node.
    package var duplicatedVolumes: [Volume] {
        let mounted = volumes.filter {
            !usage.users(of: .volume(name: $0.name, node: $0.node)).isEmpty
        }
        return Dictionary(grouping: mounted, by: \.name).values.filter { $0.count > 1 }.flatMap(
            \.self
        )
    }

    package func copy(_ volume: Volume) -> DataLocation.Copy? {
        DataLocation.copy(of: volume.name, on: volume.node, in: store, now: snapshot.now)
    }

    /// One line for each node's copy of a volume, with its use, its age and its size.
    package func describe(_ copies: [Volume], sizes: [NodeID: [String: Int64]]) -> [String] {
        copies.map { volume in
            let use = (copy(volume) ?? .unknown).text.english
            let size = sizes[volume.node]?[volume.name].map { Amount.bytes($0) } ?? "size unknown"
            return
                "Volume \(volume.name) on \(nodeName(volume.node)): \(use), created \(Age.text(snapshot.now - volume.createdAt)) ago, \(size)"
        }.sorted()
    }
}

extension DataLocation.Copy {
    package var text: LocalizedText {
        switch self {
        case .inUse: "in use"
        case .leftBehind: "left behind"
        case .outdated: "outdated"
        case .partial: "partial"
        case .unknown: "unknown"
        }
    }
}
