/// Compares a swarm that was restored from a backup with the swarm that was backed up (G7).
struct RestoredBackup {
    let step: ShellStep
    /// What the backup and the restore printed, where they can name what they leave out.
    let output: String
    /// The swarm before the backup began.
    let saved: ObservedCluster
    let restored: ObservedCluster

    func check(against judge: GuaranteeJudge) throws(GuaranteeViolation) {
        CheckTally.count(.restoreDiffers)
        for service in ShopService.allCases where service != .migrate {
            guard saved[service] != nil, let difference = difference(of: service, judge)
            else { continue }
            throw GuaranteeViolation(.restoreDiffers, by: step, "\(service.name) \(difference)")
        }
    }

    private func difference(of service: ShopService, _ judge: GuaranteeJudge) -> String? {
        guard let copy = restored[service] else {
            return output.contains(service.name) ? nil : "is missing, and neither command says so"
        }
        if let original = judge.originals?[service] {
            if let change = copy.temporaryChange(comparedTo: original) { return "has \(change)" }
            // A service must not start on a volume that an interrupted restore has half written.
            let mayStayStopped =
                judge.conditions.restoresVolume && service == judge.conditions.subject
                && saved[service]?.replicas == 0 && output.contains(service.name)
            if copy.replicas == 0, original.replicas != 0, !judge.conditions.hasStoppedStack,
                !mayStayStopped
            {
                return "has no replicas"
            }
        }
        let model = judge.releases.first { $0.service == service }
        guard model?.isCanary(copy.release) == true else { return nil }
        return "runs release \(copy.release), which was only a canary"
    }
}
