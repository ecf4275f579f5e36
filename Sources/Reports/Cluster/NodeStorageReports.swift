package import Basics
package import NodeCalls
import SwarmModel

/// The images and disk usage of the nodes whose engines have responded.
package struct NodeStorageReports: Sendable {
    /// A version number that increases with each response.
    package private(set) var version = 0
    package private(set) var nodes: [NodeID: NodeDiskUsage] = [:]
    private var holders: [String: Set<NodeID>] = [:]
    private var sizes: [String: Int64] = [:]

    package init() {}

    /// Records a node's response in O(number of images on the node).
    package mutating func note(_ diskUsage: NodeDiskUsage?, of node: NodeID) {
        version += 1
        for name in Self.names(nodes[node]) { holders[name]?.remove(node) }
        nodes[node] = diskUsage
        for name in Self.names(diskUsage) { holders[name, default: []].insert(node) }
        for image in diskUsage?.images ?? [] {
            for name in image.tags + image.digests { sizes[name] = image.size }
        }
    }

    private static func names(_ diskUsage: NodeDiskUsage?) -> [String] {
        (diskUsage?.images ?? []).flatMap { $0.tags + $0.digests }
    }

    /// Returns the nodes that have an image, given its reference in a service spec.
    package func holders(of image: String) -> Set<NodeID> {
        ImageReference(image).flatMap { holders[$0.listedName] } ?? []
    }

    /// Returns the size of an image on disk, or `nil` if no node has it.
    package func size(of image: String) -> Int64? {
        guard !holders(of: image).isEmpty else { return nil }
        return ImageReference(image).flatMap { sizes[$0.listedName] }
    }

    /// Returns the nodes that lack both the image and the space to pull it.
    ///
    /// - Parameters:
    ///   - image: The new image.
    ///   - old: The image whose size is used as an estimate if no node has the new image.
    /// - Returns: Each node with its free space and the assumed image size.
    package func shortages(
        for image: String,
        sizedLike old: String
    ) -> [(node: NodeID, free: Int64, size: Int64)] {
        guard let size = size(of: image) ?? size(of: old) else { return [] }
        let holders = holders(of: image)
        return nodes.keys.sorted().compactMap { node in
            guard !holders.contains(node), let disk = nodes[node]?.disk, disk.free < size else {
                return nil
            }
            return (node, disk.free, size)
        }
    }
}
