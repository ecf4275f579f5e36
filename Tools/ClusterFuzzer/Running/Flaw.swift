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
}
