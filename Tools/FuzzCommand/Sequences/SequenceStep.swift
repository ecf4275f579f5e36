import Operations
import SwarmModel

@testable import Agreement

/// The command line of an action or a fix, or the keys that replace it.
struct SequenceStep: Sendable {
    /// The name that a violation blames.
    let name: String
    let words: [String]
    var keys: ActionKeys?

    init(_ name: String, _ line: String) {
        self.init(name, words: line.split(separator: " ").map(String.init))
    }

    init(_ name: String, words: [String]) {
        self.name = name
        self.words = words
    }

    var isDocker: Bool { words.first == "docker" }

    /// Whether exit code 0 promises a result.
    ///
    /// A canary ends at its first step, and a pause at once.
    var waits: Bool {
        keys == nil && words.first == "skep"
            && !["-d", "--canary", "pause"].contains(where: words.contains)
    }

    /// Returns why the guarantees allow this step's harm to the data, or `nil` if they do not.
    func excuse(for check: GuaranteeViolation.Check, in swarm: SequenceSwarm) -> String? {
        if isDocker, name != "fix" { return "another client" }
        // Any write during an update can make Swarm start a slot on another slot's node.
        if swarm.hasLabeled, swarm.main?.spec.hasVolumePerSlot == true { return "another client" }
        // A drain that leaves the data behind still stops the old task first.
        if check == .missingData, words.joined(separator: " ").contains("--accept data") {
            return "--accept"
        }
        return swarm.writers?.isUnavoidable == true ? "Swarm restarted a crashed slot" : nil
    }
}

extension UserAction {
    /// Whether the user asks for another release, or for the rest of an unfinished one.
    var changesRelease: Bool {
        isUndo || crashes
            || [.release, .quickRelease, .canary, .promote, .resume, .deploy, .dockerUpdate]
                .contains(self)
    }

    /// Whether nothing justifies a failure on a healthy cluster.
    func mustSucceed(on stack: SequenceStack) -> Bool {
        // skep may be unable to keep each slot with its own volume, and Swarm pauses the update of a client whose database restarts.
        if stack == .client, self == .deploy { return false }
        if [.drain, .retire, .run].contains(self) { return stack == .web }
        let routine: [Self] = [
            .variable, .release, .restart, .canary, .deploy, .rotate, .scale, .stop, .volumeBackup,
        ]
        return stack != .slots && routine.contains(self)
    }
}
