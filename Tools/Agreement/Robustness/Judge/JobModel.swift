/// Knows which runs of a job have started, and checks that skep adds and stops none (G5).
struct JobModel {
    let job: ShopService
    private var known: Set<String> = []
    private var running: Set<String> = []
    /// The runs that the user has asked for and that have not started.
    private var requestedRuns = 0
    /// Whether the user has asked for a run in this round, which replaces the one in progress.
    private var isReplaced = false
    /// The run that was in progress when a deployment started, and the time until which it can
    /// fail before skep has read the cluster.
    private var ending: (run: String, deadline: ContinuousClock.Instant)?

    init(_ job: ShopService) { self.job = job }

    mutating func endRound() { (requestedRuns, isReplaced) = (0, false) }

    /// A deployment asks for a run if it changes the job, or if the last run did not succeed.
    mutating func begin(_ step: ShellStep, in cluster: ObservedCluster) {
        guard job != .cron, let file = step.file else { return }
        let script =
            job == .migrate
            ? "exit \(file.edits["MIGRATE_EXIT"] ?? "0")"
            : "sleep \(file.edits["SETUP_TIME"] ?? "0"); exit \(file.edits["SETUP_EXIT"] ?? "0")"
        let current = cluster[job]
        let isUnchanged =
            current?.container.runKey == [file["MIGRATION"], script]
            && current?.image.contains("@") == true
        let last = cluster.tasks(of: job).last
        ending = last.flatMap { $0.hasExited ? nil : ($0.id, .now + .seconds(3)) }
        guard !isUnchanged || last?.state != "complete" && last?.isDesired != true else { return }
        requestedRuns += 1
        isReplaced = true
    }

    mutating func observe(
        _ cluster: ObservedCluster,
        during steps: [RunningStep],
        hasLostNode: Bool
    ) throws(GuaranteeViolation) {
        let tasks = cluster.tasks(of: job)
        if let (run, deadline) = ending, .now < deadline,
            tasks.contains(where: { $0.id == run && $0.state == "failed" })
        {
            (requestedRuns, ending) = (requestedRuns + 1, nil)
        }
        let started = tasks.count { known.insert($0.id).inserted }
        let unasked = max(0, started - requestedRuns)
        requestedRuns -= started - unasked
        let wasStopped = running.contains { id in
            tasks.first { $0.id == id }.map { !$0.isDesired && !$0.hasExited } ?? true
        }
        running = Set(tasks.filter(\.isServing).map(\.id))

        guard !steps.isEmpty else { return }
        CheckTally.count(.disturbedJob)
        let isStopped = wasStopped && !isReplaced
        guard isStopped || unasked > 0, !steps.contains(where: { $0.step.has(.removesStack) })
        else { return }

        if hasLostNode {
            CheckTally.excuse(.disturbedJob, "lost node")
        } else if steps.contains(where: { $0.step.subcommand == nil }) {
            CheckTally.excuse(.disturbedJob, "another client")
        } else if steps.contains(where: { $0.hasWarned(of: .disturbedJob, to: job) }) {
            CheckTally.excuse(.disturbedJob, "typed warning")
        } else {
            let detail =
                isStopped ? "a run of \(job.name) was stopped" : "\(job.name) was started again"
            throw GuaranteeViolation(.disturbedJob, during: steps, detail)
        }
    }
}
