package import Basics
package import SwarmModel

extension Store {
    /// All named volumes, sorted by name and then by node.
    package var volumes: [Volume] { volumeList }

    package func volume(named name: String, on node: NodeID) -> Volume? {
        let index = position(of: name, on: node)
        guard index < volumeList.count, volumeList[index].name == name,
            volumeList[index].node == node
        else { return nil }
        return volumeList[index]
    }

    /// Adds a volume unless the node already has a volume with that name.
    package mutating func create(_ volume: Volume) {
        guard self.volume(named: volume.name, on: volume.node) == nil else { return }
        volumeList.insert(volume, at: position(of: volume.name, on: volume.node))
        changes.append(.volume(before: nil, after: volume))
    }

    package mutating func removeVolume(named name: String, on node: NodeID) {
        guard volume(named: name, on: node) != nil else { return }
        let volume = volumeList.remove(at: position(of: name, on: node))
        changes.append(.volume(before: volume, after: nil))
    }

    /// Returns the volume's index, or its insertion point, in the sorted list.
    ///
    /// O(log n).
    private func position(of name: String, on node: NodeID) -> Int {
        volumeList.partitioningIndex { ($0.name, $0.node) >= (name, node) }
    }
}
