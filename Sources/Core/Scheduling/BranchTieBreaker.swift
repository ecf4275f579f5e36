package import Basics

/// Randomizes which branch of a ``SpreadTree`` (the nodes with one label value) gets tasks first.
///
/// SwarmKit ranges over a Go map (scheduler.go: `scheduleNTasksOnSubtree`), and iteration of a
/// small map starts at a random one of its eight slots. The order matters because the first branch
/// gets the remainder, and a branch with no eligible nodes returns its share for redistribution.
/// For example, with two zones plus unlabeled nodes that a constraint excludes, four tasks split 3
/// and 1 in three out of four runs, and 2 and 2 otherwise.
package struct BranchTieBreaker: Sendable {
    private static let capacity = 8

    /// The generator, or `nil` to always start with the first branch.
    private var random: SeededGenerator?

    /// Seeds the generator from the ID of the first task to schedule, so that no other random
    /// values are affected.
    package init(of task: TaskID?) { random = task.map { SeededGenerator(seed: $0.seed) } }

    /// Returns the first of `count` branches to visit.
    ///
    /// The rest follow in cyclic order.
    package mutating func next(of count: Int) -> Int {
        guard let draw = random?.next() else { return 0 }
        let index = Int(draw % UInt64(max(Self.capacity, count)))
        return index < count ? index : 0
    }
}
