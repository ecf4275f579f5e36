import Basics
import SwarmModel
import SwarmWorld

/// The way back from a command that was tried on the World itself, and must not have happened.
///
/// A World that is kept has the next command copy all that it touches. So commands that follow each
/// other at once share one: those that were accepted since are carried out on it again.
struct Checkpoint {
    /// What going back may cost at most, in commands and in the time that they took.
    private static let mostInputs = 32
    private static let mostWork = Duration.milliseconds(4)

    private let base: World
    private var inputs: [JournalInput] = []
    private var work = Duration.zero

    init(_ world: World) { base = world }

    /// Whether the next command had better have another one.
    var isUsedUp: Bool { inputs.count >= Self.mostInputs || work >= Self.mostWork }

    mutating func record(_ input: JournalInput, took time: Duration) {
        inputs.append(input)
        work += time
    }

    /// The World after the last command that was accepted.
    var world: World {
        var world = base
        for input in inputs { _ = world.apply(input.request, at: input.moment) }
        return world
    }
}
