/// A statement by skep that differs from what happened.
struct Disagreement: Hashable, Sendable {
    enum Source: String, CaseIterable {
        case dialog
        case dryRun = "dry run"
        case exitCode = "exit code"
    }

    enum Fact: String {
        case rejection, replicas, downtime, update, managers, warning, volume, success
    }

    /// A reason why no forecast could have been right.
    ///
    /// These count against the agreement rate, but do not fail the test.
    enum Limit: String {
        case unseenDefect = "a release that has never run crashes or fails its health check"
        case slotOrder = "an update stalls, and Swarm chose the order of its slots at random"
        case jobDuration = "a task waits for CPUs that a job frees when it completes"
        case competition = "services compete for CPUs, and the scheduler's order decides"
    }

    let source: Source
    let fact: Fact
    let detail: String
    var limit: Limit?
}

extension Prediction {
    /// Returns each fact on which the prediction differs from the outcome.
    ///
    /// - Parameters:
    ///   - outcome: what happened.
    ///   - isExact: whether skep could know how each image behaves.
    /// - Returns: the disagreements.
    func disagreements(with outcome: ObservedOutcome, isExact: Bool) -> [Disagreement] {
        func wrong(_ fact: Disagreement.Fact, _ detail: String) -> Disagreement {
            Disagreement(source: source, fact: fact, detail: "\(name): \(detail)")
        }
        // `drain --safe` rejects a risky drain, whereas the console warns and lets you continue.
        if outcome.action.kind == .safeDrain, name != "drain", !outcome.isApplied, warns == true {
            return []
        }
        if needsConsent, !outcome.isApplied { return [] }
        guard isRejected != outcome.isApplied else {
            return [wrong(.rejection, "predicted \(isRejected ? "a" : "no") rejection")]
        }
        guard outcome.isApplied else { return [] }
        var found: [Disagreement] = []
        if let managers, managers != outcome.after.managers {
            found.append(
                wrong(.managers, "predicted \(managers), observed \(outcome.after.managers)")
            )
        }
        for service in outcome.after.services {
            for (fact, detail) in differences(from: outcome, in: service) {
                var disagreement = wrong(fact, "\(service.shortName): \(detail)")
                disagreement.limit = outcome.limit(on: fact, of: service, isExact: isExact)
                found.append(disagreement)
            }
        }
        return found
    }

    private func differences(
        from outcome: ObservedOutcome,
        in service: ObservedCluster.Service
    ) -> [(Disagreement.Fact, String)] {
        var found: [(Disagreement.Fact, String)] = []
        if warns == false, outcome.losesReplicas(service) {
            found.append((.warning, "no warning, but the service is left without its replicas"))
        }
        if warns != nil, outcome.startsWithEmptyVolume(service), !text.contains("volume") {
            found.append((.volume, "no warning, but a replica starts with an empty volume"))
        }
        if outcome.isSuccess == true, outcome.newUpdate(of: service) != nil,
            text.contains("update of \(service.name) does not complete")
        {
            found.append((.warning, "warned that the update does not complete, but it did"))
        }
        guard let services else { return found }
        let before = outcome.runningBefore(service).count
        let after = outcome.after.running(service).count
        // A service that is not listed is predicted to stay as it is.
        let expected =
            services[service.name]
            ?? Replicas(before: before, lowest: before, after: before, update: nil)
        // An estimate ends when a job's tasks run, because it cannot know how long they take.
        if service.isJob, expected.after == outcome.completions(of: service) { return found }
        guard expected.after == after else {
            return found + [(.replicas, "predicted \(expected.after) running, observed \(after)")]
        }
        func severity(_ lowest: Int) -> String {
            lowest >= min(before, after) ? "no drop" : lowest == 0 ? "an outage" : "a drop"
        }
        let observed = outcome.lowest(of: service).map(severity)
        // A replica in a restart loop may be running or not when the forecast starts.
        let wasLooping = outcome.before.service(named: service.name).map(
            outcome.before.isCrashLooping
        )
        if wasLooping != true, !observed.contains(severity(expected.lowest)) {
            found.append(
                (.downtime, "predicted \(severity(expected.lowest)), observed \(observed[0])")
            )
        }
        // Swarm does not record an update that replaces no task.
        let update = outcome.newUpdate(of: service) ?? "completed"
        if (expected.update ?? "completed") != update, expected.update != service.update {
            found.append((.update, "predicted \(expected.update ?? "none"), observed \(update)"))
        }
        return found
    }
}

extension ObservedOutcome {
    /// Returns the reason why a fact about a service could not be predicted, if there is one.
    fileprivate func limit(
        on fact: Disagreement.Fact,
        of service: ObservedCluster.Service,
        isExact: Bool
    ) -> Disagreement.Limit? {
        if !isExact, action.defectiveService == service.shortName { return .unseenDefect }
        guard fact != .volume else { return nil }
        if service.update == "updating", [.replicas, .downtime].contains(fact) {
            return .slotOrder
        }
        let rivals = after.services.filter(\.reservesCPUs)
        if !isExact, service.reservesCPUs,
            rivals.contains(where: { $0.isJob && completions(of: $0) > 0 })
        {
            return .jobDuration
        }
        let isCrowded = rivals.flatMap(after.tasks).contains { $0.isPending && $0.lacksResources }
        return service.reservesCPUs && rivals.count > 1 && isCrowded ? .competition : nil
    }
}
