package import Basics
import Localization
package import SwarmModel
import SwarmStore

/// Advances canary releases while their steps pass, and aborts them when a step fails.
package struct CanarySupervisor: Sendable {
    /// A command, and why it is sent.
    package struct Decision: Sendable {
        package let command: ClusterCommand
        /// The reason for aborting the canary, or `nil` if the command advances it.
        package let failure: String?
    }

    /// The canaries at the last check.
    package private(set) var canaries: [Canary] = []
    /// The decisions of the last check.
    package private(set) var decisions: [Decision] = []
    /// The conditions that this skep adds to the canaries.
    package var conditions: Set<CanaryCondition> = []
    /// Whether this skep checks each step although no condition requires that.
    package var checksEveryStep = false
    /// Why the abort of a service is impossible, at the last check.
    package private(set) var obstacles: [ServiceID: String] = [:]
    /// The services whose last step has passed in this skep, or that an operator has fully promoted.
    private var completed: Set<ServiceID> = []
    private var passedGates: Set<Canary.StepID> = []
    /// The services to abort, which stay here until their rollback is accepted.
    private var aborts: [ServiceID: (since: UInt64, reason: String)] = [:]

    /// The canaries whose gates must run now.
    package var dueGates: [Canary] {
        canaries.filter {
            needsCheck($0) && $0.phase == .baked && !isAborting($0)
        }
    }

    /// Whether every canary has reached its step, and has survived the monitor period.
    var isHolding: Bool {
        !canaries.isEmpty && decisions.isEmpty
            && canaries.allSatisfy { ($0.isMonitored || $0.isStopped) && !isAborting($0) }
    }

    /// Whether a canary waits for a promotion, or for conditions that this skep cannot check.
    var needsOperator: Bool {
        canaries.contains {
            $0.isManual || $0.isStopped
                || !$0.conditions.isSubset(of: conditions.union([.promotion]))
        }
    }

    /// Whether no canary is left, except those that can neither continue nor be aborted.
    var isOver: Bool { decisions.isEmpty && canaries.allSatisfy(isAborting) }

    /// Whether a service's canary would have had to pass this skep's checks, and has not.
    func hasUncheckedRelease(_ service: ServiceID) -> Bool {
        !conditions.isDisjoint(with: [.gates, .probe]) && !completed.contains(service)
            && aborts[service] == nil
    }

    package mutating func passGates(of step: Canary.StepID) { passedGates.insert(step) }

    /// Aborts a canary and the others of its deployment.
    package mutating func abort(_ canary: Canary, because reason: String) {
        for member in (canary.peers(among: canaries) + [canary]).flatMap(\.members)
        where failure(of: member) == nil {
            aborts[member.service.id] = (member.state.since, reason)
        }
    }

    mutating func check(_ services: [Service], in store: Store, now: Moment) {
        canaries = Canary.all(of: services, in: store, now: now)
        decisions = []
        obstacles = [:]
        for canary in canaries {
            if case .failed(let reason) = canary.phase { abort(canary, because: reason) }
            if canary.isFull { completed.formUnion(canary.members.map(\.service.id)) }
        }
        // The failed services come last, so that another skep still sees the failure after a crash.
        let aborting = canaries.filter(isAborting)
        let members = aborting.flatMap(\.members)
        for canary in aborting {
            let reason = canary.members.lazy.compactMap(failure).first
            send(canary.createdServices(in: store).map { .removeService($0.id) }, because: reason)
        }
        for member in members.filter({ $0.failure == nil }) + members.filter({ $0.failure != nil })
        {
            rollBack(member, in: store, now: now)
        }
        for canary in canaries where !isAborting(canary) { advance(canary, in: store, now: now) }
    }

    private mutating func send(_ commands: [ClusterCommand], because failure: String? = nil) {
        for command in commands where !decisions.contains(where: { $0.command == command }) {
            decisions.append(Decision(command: command, failure: failure))
        }
    }

    private func failure(of member: ServiceCanary) -> String? {
        aborts[member.service.id].flatMap { $0.since == member.state.since ? $0.reason : nil }
    }

    private func isAborting(_ canary: Canary) -> Bool {
        canary.members.contains { failure(of: $0) != nil }
    }

    private func needsCheck(_ canary: Canary) -> Bool {
        let isOwnCheck = checksEveryStep || !conditions.isSubset(of: [.promotion])
        return !passedGates.contains(canary.id)
            && (!canary.conditions.isSubset(of: [.promotion])
                || (isOwnCheck && canary.acceptsConditions))
    }

    private func hasPassed(_ canary: Canary) -> Bool {
        let isManual = canary.isManual || (conditions.contains(.promotion) && !canary.isAtLastStep)
        return canary.phase == .baked && !isManual && !needsCheck(canary)
    }

    private mutating func advance(_ canary: Canary, in store: Store, now: Moment) {
        if let command = canary.adding(conditions, in: store) { return send([command]) }
        guard hasPassed(canary) else { return send(canary.batches(now: now)) }
        guard canary.isAtLastStep else { return send(canary.promotion()) }
        // The markers stay until the whole deployment has passed, because an abort needs them.
        guard canary.peers(among: canaries).allSatisfy({ $0.isAtLastStep && hasPassed($0) }) else {
            return
        }
        completed.formUnion(canary.members.map(\.service.id))
        let pruned = canary.prunedServices(in: store)
        send(pruned.isEmpty ? canary.promotion() : pruned.map { .removeService($0.id) })
    }

    private mutating func rollBack(_ member: ServiceCanary, in store: Store, now: Moment) {
        guard let reason = failure(of: member) else { return }
        do {
            send([try member.rollback(in: store, now: now).command], because: reason)
        } catch {
            obstacles[member.service.id] =
                "\(reason); the canary stays at its step: \(error.text(service: member.service.name).english)"
        }
    }
}
