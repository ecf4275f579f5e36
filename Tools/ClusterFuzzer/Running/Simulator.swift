import Basics
import SwarmModel
import SwarmStore
package import SwarmWorld

/// Runs a scenario on a simulated cluster, and checks the invariants at every instant, that is,
/// after each request or timer.
package struct Simulator {
    /// The cluster time allowed for convergence after the scenario ends.
    private static let healingMaximum = Duration.seconds(2_400)
    private static let healingStep = Duration.seconds(20)
    /// The number of requests and timers between checks that the store's indexes and the
    /// controllers' caches match the store.
    private static let auditInterval = 40

    package let scenario: Scenario
    package private(set) var world: World
    /// A readable log of the run.
    ///
    /// It is empty unless tracing is enabled.
    package private(set) var trace: [String] = []
    /// The number of requests and timers processed so far.
    package private(set) var instants = 0
    let isTracing: Bool
    let flaw: Flaw?
    private var cast = NameBindings()
    private var watches: Watches
    private var outstanding: [RequestNumber: SentRequest] = [:]
    private var uncertain: [SentRequest] = []
    var requestCount: RequestNumber = 0
    var stepCount = 0
    private var readCount = 0
    var violation: Violation?

    package init(_ scenario: Scenario, flaw: Flaw? = nil, isTracing: Bool = false) {
        self.scenario = scenario
        self.isTracing = isTracing
        world = World(
            seed: scenario.seed,
            catalog: SimulatedImages.catalog,
            name: "simulated",
            links: .ordinary
        )
        self.flaw = flaw
        watches = Watches()
    }

    /// Runs the whole scenario, heals the cluster and waits for it to converge.
    ///
    /// - Parameter restoredAfter: The number of steps after which the `World` is saved and
    ///   restored, or `nil` for never.
    /// - Returns: The first invariant violation, or `nil` if there was none.
    package mutating func run(restoredAfter: Int? = nil) -> Violation? {
        for machine in scenario.nodes { take(.addNode(machine.newNode)) }
        pass(.seconds(5))
        for step in scenario.steps {
            if violation != nil { return violation }
            pass(.milliseconds(step.after))
            stepCount += 1
            if case .deploy(let stack, let text) = step.action {
                deploy(text, as: stack)
            } else if let zone = step.action.powerCutZone {
                cutPower(of: zone, isBack: step.action.isPowerBack)
            } else {
                if isTracing { record("step \(stepCount): \(step.action)") }
                let via = step.via.flatMap { NameBindings.node($0, in: world.store)?.id }
                if !takeStep(step.action, via: via), isTracing {
                    record("step \(stepCount) names an object that does not exist")
                }
            }
            if stepCount == restoredAfter { saveAndRestore() }
        }
        heal()
        return violation
    }

    // MARK: - Steps

    /// Sends the request for a scenario action.
    ///
    /// Returns `false` if the action names an object that does not exist.
    mutating func takeStep(_ action: ScenarioAction, via node: NodeID? = nil) -> Bool {
        guard let command = cast.request(for: action, in: world.store) else { return false }
        take(command, via: node)
        return true
    }

    mutating func take(_ command: ClusterCommand, via node: NodeID? = nil) {
        guard violation == nil else { return }
        requestCount += 1
        let request = SentRequest(id: requestCount, command: command)
        outstanding[request.id] = request
        let executed = flaw?.misread(command, in: world.store) ?? command
        instant(.request(request.id, executed, via: node), at: world.now, request: request)
    }

    /// Powers all machines in a zone off or on at the same instant.
    private mutating func cutPower(of zone: String, isBack: Bool) {
        if isTracing { record("step \(stepCount): power of zone \(zone) \(isBack ? "on" : "off")") }
        for node in world.store.nodes where world.topology.zone(of: node.id) == zone {
            take(.fault(isBack ? .powerOn(node.id) : .powerOff(node.id)))
        }
    }

    /// Creates the stack's networks, secrets and configs first, and then its services.
    private mutating func deploy(_ text: String, as stack: String) {
        if isTracing { record("step \(stepCount): stack \(stack)\n\(text)") }
        for _ in 0..<2 {
            for command in StackPart.requests(for: text, as: stack, in: world.store) {
                take(command)
            }
            pass(.milliseconds(300))
        }
    }

    /// Advances simulated time, and checks the invariants after each timer.
    mutating func pass(_ time: Duration) {
        let end = world.now + time
        while violation == nil, let next = world.nextDeadline, next <= end {
            instant(.timePassed, at: max(next, world.now), request: nil)
        }
        if violation == nil { _ = world.apply(.timePassed, at: end) }
    }

    private mutating func instant(_ input: Input, at moment: Moment, request: SentRequest?) {
        let before = world.store
        let reign = world.reign
        let couldCommit = world.canCommitByCount
        let effects = world.apply(input, at: moment)
        instants += 1
        let after = flaw?.corrupt(world.store) ?? world.store
        let sight = StepChanges(
            before: before,
            after: after,
            differences: after.differences(from: before),
            now: world.now,
            request: request,
            responses: effects.compactMap { take($0, since: request) },
            leadership: Leadership(
                before: reign,
                after: world.reign,
                canCommit: couldCommit && world.canCommitByCount,
                mayHaveCommitted: couldCommit || world.canCommitByCount
            ),
            executed: world.executed
        )
        describe(sight)
        var findings = Findings()
        let read = request == nil && sight.responses.isEmpty ? nil : readFromSomeManager()
        let unanswered = Array(outstanding.values) + uncertain
        watches.check(sight, outstanding: unanswered, read: read, &findings)
        if request == nil, let next = world.nextDeadline {
            findings.expect(next > world.now, .timeGoesOn, "the next deadline is not in the future")
        }
        if instants.isMultiple(of: Self.auditInterval) { audit(&findings) }
        keep(findings)
    }

    /// Reads the store from each manager in turn.
    ///
    /// Returns `nil` if the manager does not respond.
    private mutating func readFromSomeManager() -> Store? {
        let voters = world.managers.voters
        guard !voters.isEmpty else { return nil }
        readCount += 1
        let node = voters[readCount % voters.count]
        guard case .success(let store) = world.servedStore(by: node) else { return nil }
        return flaw == .readsOwnState ? world.store(seenBy: node) : store
    }

    private mutating func take(_ effect: Effect, since sent: SentRequest?) -> Answered? {
        guard case .response(let id, let result) = effect,
            let request = outstanding.removeValue(forKey: id)
        else { return nil }
        // A request that failed after a delay may still have been committed.
        if case .failure = result, request.id != sent?.id { uncertain.append(request) }
        return Answered(request: request, result: result)
    }

    mutating func keep(_ findings: Findings) {
        guard violation == nil, let first = findings.list.first else { return }
        violation = Violation(
            rule: first.rule,
            moment: world.now,
            step: stepCount,
            text: first.text
        )
        if isTracing { record("VIOLATION \(first.rule.rawValue): \(first.text)") }
    }

    // MARK: - Healing and final checks

    /// Clears all recoverable faults and waits until the cluster converges.
    private mutating func heal() {
        if isTracing { record("healing") }
        take(.fault(.heal))
        for node in world.store.nodes where violation == nil {
            take(.fault(.slowDisk(node.id, .zero)))
            take(.fault(.skewClock(node.id, permille: 0, offset: .zero)))
        }
        for node in world.store.nodes where violation == nil { take(.fault(.powerOn(node.id))) }
        var waited = Duration.zero
        while violation == nil {
            pass(Self.healingStep)
            waited += Self.healingStep
            var findings = Findings()
            RestCheck().look(at: world, watches, &findings)
            FileCheck.look(at: world, isAtRest: true, &findings)
            if findings.list.isEmpty { break }
            if waited >= Self.healingMaximum { keep(findings) }
        }
        var findings = Findings()
        findings.expect(
            outstanding.isEmpty,
            .everyRequestIsAnswered,
            "\(outstanding.count) requests never got a response"
        )
        audit(&findings)
        compareSaved(&findings)
        keep(findings)
    }

    private func audit(_ findings: inout Findings) {
        FileCheck.look(at: world, isAtRest: false, &findings)
        for text in world.store.audit() { findings.record(.indexesAgree, text) }
        // The controllers are ahead of the store while a write waits for consensus.
        guard world.canWrite else { return }
        for text in world.auditMirrors() { findings.record(.mirrorsAgree, text) }
    }

    private func compareSaved(_ findings: inout Findings) {
        guard let bytes = bytes, let restored = try? BinaryCoder.decode(World.self, from: bytes),
            let again = try? BinaryCoder.encode(restored)
        else { return findings.record(.savedIsSame, "the World cannot be saved") }
        findings.expect(
            bytes == again,
            .savedIsSame,
            "saving the restored World produces different bytes"
        )
    }

    private mutating func saveAndRestore() {
        guard let bytes, let restored = try? BinaryCoder.decode(World.self, from: bytes) else {
            return
        }
        world = restored
    }

    /// The encoded `World`, or `nil` if it cannot be saved.
    package var bytes: [UInt8]? { try? BinaryCoder.encode(world) }
}

// MARK: - Trace

extension Simulator {
    mutating func record(_ text: String) {
        trace.append("\(world.now.nanoseconds / 1_000_000) ms  \(text)")
    }

    private mutating func describe(_ sight: StepChanges) {
        guard isTracing else { return }
        for response in sight.responses {
            switch response.result {
            case .success: break
            case .failure(let error): record("rejected: \(error.message)")
            }
        }
        for change in sight.differences.tasks { record(Self.text(change)) }
        for change in sight.differences.nodes { record(Self.text(change)) }
        for change in sight.differences.services { record(Self.text(change)) }
    }

    private static func text(_ change: Difference<SwarmTask>) -> String {
        guard let task = change.after ?? change.before else { return "" }
        let state = change.after.map { "\($0.state) desired \($0.desiredState)" } ?? "deleted"
        let error = change.after?.status.error ?? ""
        let version = task.specVersion.map { "\($0)" } ?? "-"
        let node = task.nodeID.map(\.short) ?? "-"
        return "task \(task.rowName) \(task.id.short) v\(version) on \(node): \(state) \(error)"
    }

    private static func text(_ change: Difference<Node>) -> String {
        guard let node = change.after ?? change.before else { return "" }
        let state = change.after.map { "\($0.status.state) \($0.spec.availability) \($0.role)" }
        return "node \(node.displayName) \(node.id.short): \(state ?? "removed")"
    }

    private static func text(_ change: Difference<Service>) -> String {
        guard let service = change.after ?? change.before else { return "" }
        let update = service.updateStatus.map { "\($0.state) (\($0.message))" } ?? "-"
        return "service \(service.name) v\(service.meta.version): "
            + (change.after == nil ? "removed" : "update \(update)")
    }
}
