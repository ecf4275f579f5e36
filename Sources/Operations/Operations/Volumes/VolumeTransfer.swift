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

    package init(of volume: String, _ stage: Stage) {
        self.volume = volume
        self.stage = stage
    }

    /// The subcommand of `skep volume`.
    package var verb: String { stage == .backup ? "backup" : "restore" }
    var title: String { "\(verb) of \(volume)" }
}
