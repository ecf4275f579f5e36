/// A deliberately injected bug, used to prove that the simulator detects such bugs.
///
/// ``Store/flaw`` is `nil` except in the simulator's own tests, and is not saved. Each component
/// checks that property at the point where the bug would be.
package enum Flaw: String, Hashable, CaseIterable, Sendable {
    /// The scheduler ignores resource reservations.
    case ignoresReservations = "ignores-reservations"
    /// The scheduler ignores constraints.
    case ignoresConstraints = "ignores-constraints"
    /// The scheduler ignores host-mode ports.
    case ignoresHostPorts = "ignores-host-ports"
    /// The scheduler ignores the limit of replicas per node.
    case ignoresReplicaLimit = "ignores-replica-limit"
    /// The updater updates all slots at once.
    case ignoresParallelism = "ignores-parallelism"
    /// The updater counts one failure too few.
    case failureRatioOffByOne = "failure-ratio-off-by-one"
    /// A start-first update stops the old task before the new task is running.
    case stopsOldTaskEarly = "stops-old-task-early"
    /// The task reaper keeps one more finished task than the history limit allows.
    case historyOffByOne = "history-off-by-one"
    /// The task reaper treats unfinished tasks as history that it may delete.
    case reapsLiveTasks = "reaps-live-tasks"
    /// A replacement task starts without the restart delay.
    case noRestartDelay = "no-restart-delay"
    /// The maximum number of restart attempts is ignored.
    case ignoresAttempts = "ignores-attempts"
    /// The end of a restart delay moves a task's desired state backward.
    case lowersDesiredState = "lowers-desired-state"
    /// New tasks get slot numbers that are already in use.
    case reusesSlots = "reuses-slots"
    /// A drained node keeps its replicated tasks.
    case forgetsDrain = "forgets-drain"
    /// Global services do not notice new nodes.
    case forgetsNewNodes = "forgets-new-nodes"
    /// The constraint enforcer does not run.
    case enforcerSleeps = "enforcer-sleeps"
    /// The tasks of a removed service are stopped but never deleted.
    case keepsTasksOfRemoved = "keeps-tasks-of-removed"
    /// A job runs one task too many at once.
    case jobOverruns = "job-overruns"
    /// An automatically assigned port is allocated twice.
    case givesPortTwice = "gives-port-twice"
    /// An address is allocated twice.
    case givesAddressTwice = "gives-address-twice"
    /// The ports and addresses of a removed service are never released.
    case leaksEndpoints = "leaks-endpoints"
    /// The final status report of a container is lost.
    case losesReports = "loses-reports"
    /// An update with an old version is accepted.
    case acceptsStaleVersion = "accepts-stale-version"
    /// A leader without a quorum continues to commit writes.
    case commitsWithoutQuorum = "commits-without-quorum"
    /// The store's index of tasks by node is not updated when a task is assigned.
    case staleIndex = "stale-index"
    /// The scheduler ignores generic resources.
    case ignoresGenerics = "ignores-generics"
    /// A node that runs any task receives all secrets.
    case sendsAllSecrets = "sends-all-secrets"
    /// Tasks are ordered by the timestamps that their nodes report.
    case trustsNodeClocks = "trusts-node-clocks"
    /// A manager serves reads from its own, possibly stale, state.
    case readsOwnState = "reads-own-state"
    /// A client gets its response before a majority has stored the write.
    case answersEarly = "answers-early"
    /// A manager sends and applies entries before they are synced to its disk.
    case actsBeforeSync = "acts-before-sync"
    /// A Raft peer votes twice in one term.
    case votesTwice = "votes-twice"
    /// A Raft peer does not persist its vote.
    case forgetsVotes = "forgets-votes"
    /// A Raft peer votes for candidates whose logs are older than its own.
    case votesForOlderLogs = "votes-for-older-logs"
    /// A Raft peer appends entries without checking the preceding entry.
    case appendsWithoutCheck = "appends-without-check"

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
