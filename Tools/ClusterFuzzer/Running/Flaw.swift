/// A bug that the fuzzer imitates, to prove that its invariants detect such bugs.
///
/// skep has no code for them. The fuzzer corrupts the commands that it sends or the state that it reads.
package enum Flaw: String, Hashable, CaseIterable, Sendable {
    /// The scheduler assigns a task that no node can take.
    case ignoresConstraints = "ignores-constraints"
    /// The task reaper deletes a running task.
    case reapsLiveTasks = "reaps-live-tasks"
    /// A replacement task starts without the restart delay.
    case noRestartDelay = "no-restart-delay"
    /// A task's desired state moves backward.
    case lowersDesiredState = "lowers-desired-state"
    /// A running task moves to another node.
    case movesTasks = "moves-tasks"
    /// An address is allocated twice.
    case givesAddressTwice = "gives-address-twice"
    /// An update with an old version is accepted.
    case acceptsStaleVersion = "accepts-stale-version"
    /// A manager serves reads from its own, possibly stale, state.
    case readsOwnState = "reads-own-state"

    // Bugs in skep's own operations, which the fuzzer puts into their commands.

    /// A rollback returns to Swarm's previous spec, whatever it contains.
    case rollsBackToPreviousSpec = "rolls-back-to-previous-spec"
    /// Swarm's automatic rollback stays enabled after a pause overwrote the previous spec.
    case keepsAutomaticRollback = "keeps-automatic-rollback"
    /// Resuming an update resets its update config to the default.
    case resumeResetsUpdateConfig = "resume-resets-update-config"
    /// When skep moves a task with writable data to another node, the new task starts before the
    /// old task stops.
    case movesDataStartFirst = "moves-data-start-first"
    /// After moving tasks off a node, skep also removes the user's own constraint against that
    /// node.
    case removesUserConstraint = "removes-user-constraint"
    /// Maintenance lets a service with local data start on another node.
    case abandonsLocalData = "abandons-local-data"
}
