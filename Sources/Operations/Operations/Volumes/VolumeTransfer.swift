import Basics
/// The part of a volume move's marker that says that its other end is a file.
///
/// The path is never stored, because any client can edit a marker.
package struct VolumeTransfer: Hashable, Codable, Sendable {
    package enum Stage: String, Codable, Sendable {
        case backup
        /// A restore has not touched the volume yet.
        case restore
        /// The volume is incomplete, so the service must not start.
        case overwriting
        /// The volume is complete again.
        case restored
    }

    package let volume: String
    package internal(set) var stage: Stage

    /// The volume on the same node that has the complete new data of a restore.
    package let staged: String?

    private static let stagingSuffix = ".skep-restore-"

    package init(of volume: String, _ stage: Stage, staged: String? = nil) {
        self.volume = volume
        self.stage = stage
        self.staged = staged
    }

    /// Each attempt has its own name, so that it cannot damage the copy of an interrupted one.
    package static func stagedName(of volume: String, by owner: OperationOwner) -> String {
        volume + stagingSuffix + String(owner.startedAt.nanoseconds, radix: 36)
    }

    /// Returns the volume for whose restore skep has created another one.
    package static func volume(stagedAs name: String) -> String? {
        name.ranges(of: stagingSuffix).last.map { String(name[..<$0.lowerBound]) }
    }

    /// The subcommand of `skep volume`.
    package var verb: String { stage == .backup ? "backup" : "restore" }
    /// The start of the name in `skep operations`.
    package var operation: String { "volume-" + verb }
    var title: String { "\(verb) of \(volume)" }
}
