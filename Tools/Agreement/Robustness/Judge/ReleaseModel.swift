/// Knows which releases of a service are good, and checks rollbacks (G2) and canaries (G3).
///
/// A release that was replaced before the test saw it idle is neither good nor bad. A rollback may
/// choose it or skip it.
struct ReleaseModel {
    let service: ShopService
    /// The images that ran on all replicas, oldest first.
    private var good: [String] = []
    /// The releases that failed, were never promoted or were rolled back.
    private var bad: Set<String> = ["crash"]
    /// The releases that were replaced while they were canaries.
    private(set) var abandoned: Set<String> = []
    private var current = ""
    /// The step that sent the current release.
    private var sender: RunningStep?
    /// The step that started the current release, while that release is a canary.
    private var canary: RunningStep?
    /// Whether the canary has a gate that it cannot pass.
    private var isGated = false
    /// Whether only the gated step can replace tasks.
    ///
    /// Swarm adds to a canary whenever anything else updates or moves the service.
    private var isUndisturbed = false

    init(_ service: ShopService) { self.service = service }

    func isCanary(_ release: String) -> Bool { canary != nil && release == current }
    private func isBad(_ release: String) -> Bool { bad.contains(release) || isCanary(release) }

    mutating func begin(_ step: ShellStep, in cluster: ObservedCluster, isAlone: Bool) {
        if step.has(.deletesHistory) { good = good.suffix(1) }
        if step.has(.approves) { isGated = false }
        let addsGate = step.has(.isGated) && !step.has(.startsCanary) && isAlone
        let isConverged = cluster.isConverged(service)
        if addsGate, canary != nil, !isConverged { isGated = true }
        let startsCanary = step.has(.startsCanary) && canary == nil && isConverged
        isUndisturbed = isAlone && (startsCanary || addsGate && isUndisturbed)
    }

    mutating func observe(
        _ cluster: ObservedCluster,
        during steps: [RunningStep],
        hasFault: Bool
    ) throws(GuaranteeViolation) {
        guard let observed = cluster[service] else { return }
        if observed.release != current { change(to: observed.release, during: steps) }
        guard let canary else { return }
        if isGated { CheckTally.count(.canaryAdvanced) }
        let count = cluster.tasks(of: service).count { $0.isServing && $0.release == current }
        let share = "\(count) tasks of \(service.name) run release \(current) without approval"
        // Swarm replaces a global service's task whenever its node changes.
        let isGlobal = service == .agent
        if isGated, count > 1, isGlobal ? count == cluster.nodes.count : isUndisturbed && !hasFault
        {
            isGated = false
            throw GuaranteeViolation(.canaryAdvanced, during: isGlobal ? [canary] : steps, share)
        }
        // After an election, Swarm completes a held update that has no old task left.
        // The end of a canary clears that status, which the test can miss while a command blocks it.
        let isOver = observed.update == "completed" || !isGated && observed.hasFinishedUpdating
        guard isOver, !observed.isHeld, cluster.isConverged(service) else { return }
        let wasGated = isGated
        (self.canary, isGated) = (nil, false)
        if wasGated, steps.allSatisfy({ $0.step.subcommand != nil }) {
            bad.insert(current)
            throw GuaranteeViolation(.canaryAdvanced, during: steps, share)
        }
    }

    private mutating func change(to release: String, during steps: [RunningStep]) {
        if canary != nil {
            bad.insert(current)
            abandoned.insert(current)
        }
        abandoned.remove(release)
        let senders = steps.filter { $0.step.file?[service.variable] == release }
        let isRequested = !senders.isEmpty || steps.contains { $0.step.subcommand == nil }
        if isRequested, release != "crash" { bad.remove(release) }
        // If a plain deployment sent the same release, there may never have been a canary.
        canary = senders.allSatisfy { $0.step.has(.startsCanary) } ? senders.first : nil
        isGated = canary?.step.has(.isGated) == true
        (current, sender) = (release, senders.first)
        // Returning to an earlier release leaves the later ones in doubt, even if it does not finish.
        if let index = good.firstIndex(where: { $0.imageTag == release }) {
            good.removeSubrange((index + 1)...)
        }
    }

    /// Records the current release as good if it runs everywhere.
    ///
    /// A wave of an unfinished deployment stays in doubt, because an abort undoes all of its waves.
    mutating func recordIdle(_ cluster: ObservedCluster) {
        if let sender, sender.step.command.contains("--ordered"), sender.exitCode != 0 { return }
        guard let observed = cluster[service], cluster.isConverged(service),
            observed.hasFinishedUpdating, !isBad(current),
            current != "errors", good.last != observed.image
        else { return }
        good.removeAll { $0.imageTag == current }
        good.append(observed.image)
    }

    /// The good releases, to compare with after a rollback.
    var history: [String] { good.filter { !bad.contains($0.imageTag) } }

    /// Checks the image that a rollback ended on, given the image and the history before it.
    mutating func checkRollback(
        by step: ShellStep,
        from before: String,
        history: [String],
        to after: String
    ) throws(GuaranteeViolation) {
        let release = after.imageTag
        let result = "\(service.name) went from release \(before.imageTag) to \(release)"
        if isBad(release) {
            throw GuaranteeViolation(
                .rollbackToBadRelease,
                by: step,
                result + ", which is not good"
            )
        }
        guard release != before.imageTag else { return }
        bad.insert(before.imageTag)
        guard let restored = history.last(where: { $0.imageTag == release }),
            let expected = history.last(where: { $0.imageTag != before.imageTag })
        else { return }
        CheckTally.count(.rollbackTooFar, .rollbackChangesDigest)
        if restored != expected {
            let detail = "\(result), but the last good release is \(expected.imageTag)"
            throw GuaranteeViolation(.rollbackTooFar, by: step, detail)
        }
        if expected.contains("@"), after != expected {
            let detail = "\(service.name) runs \(after) instead of \(expected)"
            throw GuaranteeViolation(.rollbackChangesDigest, by: step, detail)
        }
    }
}
