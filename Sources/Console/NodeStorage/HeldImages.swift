import Basics
import SwarmModel

/// Which nodes have which image, and how full their disks are, as far as their engines were asked.
struct HeldImages: Sendable {
    /// Another number after each answer.
    private(set) var edition = 0
    /// Nodes that have told, and what they said.
    private(set) var nodes: [NodeID: NodeHoldings] = [:]
    private var holders: [String: Set<NodeID>] = [:]
    private var sizes: [String: Int64] = [:]

    /// O(images of the node).
    mutating func note(_ holdings: NodeHoldings?, of node: NodeID) {
        edition += 1
        for name in Self.names(nodes[node]) { holders[name]?.remove(node) }
        nodes[node] = holdings
        for name in Self.names(holdings) { holders[name, default: []].insert(node) }
        for image in holdings?.images ?? [] {
            for name in image.tags + image.digests { sizes[name] = image.size }
        }
    }

    private static func names(_ holdings: NodeHoldings?) -> [String] {
        (holdings?.images ?? []).flatMap { $0.tags + $0.digests }
    }

    /// The nodes that have an image, as services name it.
    func holders(of image: String) -> Set<NodeID> {
        ImageReference(image).flatMap { holders[$0.listedName] } ?? []
    }

    /// What an image takes on a disk; `nil` where none of the nodes has it.
    func size(of image: String) -> Int64? {
        guard !holders(of: image).isEmpty else { return nil }
        return ImageReference(image).flatMap { sizes[$0.listedName] }
    }

    /// Nodes that have too little room for an image that they do not have yet.
    ///
    /// - Parameters:
    ///   - image: the new image.
    ///   - old: one that is taken to be as large where nobody has the new one.
    /// - Returns: each with what is free there, and the size that was reckoned with.
    func shortages(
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
