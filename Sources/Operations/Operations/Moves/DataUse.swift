package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// What a service's ``DataMount``s mean for moving and overlapping its tasks.
package struct DataUse: Hashable, Sendable {
    /// The service label that controls whether a replacement may run alongside the old task.
    ///
    /// Its values `forbid` and `allow` override the default, which depends on the service's mounts.
    package static let overlapLabel = "skep.overlap"

    package let mounts: [DataMount]
    /// Whether a replacement may run while the old task is still running.
    package let allowsOverlap: Bool

    package var writtenMounts: [String] { mounts.filter(\.isWritable).map(\.name) }

    package init(of service: Service, on node: NodeID, in store: Store) {
        let spec = service.userSpec
        mounts = spec.dataMounts(on: node, in: store)
        allowsOverlap =
            switch spec.labels[Self.overlapLabel] {
            case nil: !mounts.contains(where: \.isWritable) || spec.update?.order == .startFirst
            // A misspelled value gets the safe behavior.
            case let value?: value == "allow"
            }
    }

    /// The volumes that only one task at a time may write to.
    package static func exclusiveVolumes(of spec: ServiceSpec) -> [String] {
        guard spec.hasVolumes, spec.labels[overlapLabel] != "allow", !spec.mode.isJob else {
            return []
        }
        return spec.dataMounts().protected.filter(\.isWritable).names(of: .named)
    }

    package static func sharingWarning(for spec: ServiceSpec) -> LocalizedText {
        "\(spec.name): several tasks on one node will write to volume \(Amount.list(exclusiveVolumes(of: spec)))"
    }

    /// The warning for a start-first update that runs two tasks on one volume, if the spec has one.
    package static func overlapWarning(for spec: ServiceSpec) -> LocalizedText? {
        let volumes = exclusiveVolumes(of: spec)
        guard spec.update?.order == .startFirst, !volumes.isEmpty else { return nil }
        return
            "\(spec.name): with start-first, the old and the new task can both write to volume \(Amount.list(volumes)). Use stop-first."
    }
}
