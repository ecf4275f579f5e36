import Basics
package import ClusterSession
import Overlay
import PureCalls
import SwarmModel
import SwarmStore

/// Evaluates conditions against the current cluster and its state at the start of the step.
///
/// The cost depends on the objects that the conditions refer to.
package struct LessonJudge: Sendable {
    package private(set) var began: ClusterSnapshot
    /// The time at which the parts of each `once` or `never` condition were first true.
    private var seen: [LessonCondition: Moment] = [:]

    package init(from snapshot: ClusterSnapshot) { began = snapshot }

    /// - Parameters:
    ///   - conditions: the conditions to evaluate.
    ///   - snapshot: the current state of the cluster.
    ///   - rejection: the error message of the learner's last command, if it was rejected.
    /// - Returns: whether all conditions are true, and the result for each.
    package mutating func judge(
        _ conditions: [LessonCondition],
        in snapshot: ClusterSnapshot,
        rejection: String? = nil
    ) -> LessonVerdict {
        // After the simulated cluster is rewound, forget conditions that first became true later
        // than the current time.
        seen = seen.filter { $0.value <= snapshot.now }
        let scene = LessonScene(now: snapshot, began: began, rejection: rejection)
        return all(conditions, in: scene)
    }

    private mutating func all(
        _ conditions: [LessonCondition],
        in scene: LessonScene
    ) -> LessonVerdict {
        var verdict = LessonVerdict()
        for condition in conditions { verdict.add(judge(condition, in: scene)) }
        return verdict
    }

    private mutating func judge(
        _ condition: LessonCondition,
        in scene: LessonScene
    ) -> LessonVerdict {
        var verdict = LessonVerdict()
        switch condition {
        case .object(let pattern): return scene.verdict(on: pattern)
        case .name(let name, let service, let isKnown):
            verdict.add(scene.finding(of: name, from: service, isKnown: isKnown))
        case .page(let node, let port, let responds):
            verdict.add(scene.finding(of: port, on: node, responds: responds))
        case .passed(let duration):
            let left = duration - (scene.now.now - began.now)
            let desired = GoDuration.format(duration)
            var finding = LessonFinding(true, "%@ have passed", desired)
            if left > .zero {
                finding = finding.unmet(LessonFinding(false, "wait until %@ have passed", desired))
            }
            verdict.add(finding)
            if left > .zero { verdict.note(left) }
        case .refused(let pattern):
            let holds = scene.rejection.map { Glob.matches($0, stars: pattern) } ?? false
            let claim = LessonFinding(true, "a command was rejected with %@", pattern)
            let demand = LessonFinding(false, "a command must be rejected with %@", pattern)
            verdict.add(holds ? claim : claim.unmet(demand))
        case .worded(let text, let inner):
            let inner = judge(inner, in: scene)
            verdict.note(inner.pause)
            var finding = LessonFinding(inner.holds, "%@", text.text(in: "en"))
            finding.text = text
            verdict.add(finding)
        case .all(let parts): return all(parts, in: scene)
        case .any(let parts):
            // Evaluate every part, so that a nested `once` does not miss a brief match.
            let verdicts = parts.map { judge($0, in: scene) }
            let best = verdicts.first(where: \.holds) ?? verdicts.min { $0.missing < $1.missing }
            verdict = best ?? verdict
            for other in verdicts { verdict.note(other.pause) }
        case .not(let parts):
            let inner = all(parts, in: scene)
            verdict.note(inner.pause)
            let message = inner.holds ? "must not be true: %@" : "not true, as required: %@"
            verdict.add(LessonFinding(!inner.holds, message, parts: inner.claims))
        case .once(let parts):
            let inner = all(parts, in: scene)
            if inner.holds, seen[condition] == nil { seen[condition] = scene.now.now }
            guard seen[condition] != nil else { return inner }
            verdict.findings = inner.findings.map {
                var finding = $0
                finding.holds = true
                return finding
            }
            if !inner.holds {
                verdict.findings = [
                    LessonFinding(true, "was true earlier: %@", parts: inner.claims)
                ]
            }
        case .never(let parts):
            let inner = all(parts, in: scene)
            if inner.holds, seen[condition] == nil { seen[condition] = scene.now.now }
            verdict.note(inner.pause)
            let holds = seen[condition] == nil
            let message = holds ? "has not happened: %@" : "must not happen, but did: %@"
            verdict.add(LessonFinding(holds, message, parts: inner.claims))
        }
        return verdict
    }
}

/// The cluster's current state and its state at the start of the step.
struct LessonScene {
    let now: ClusterSnapshot
    let began: ClusterSnapshot
    let rejection: String?

    var store: Store { now.store }

    /// Resolves a name as the containers of a service would.
    func finding(of name: String, from service: String, isKnown: Bool) -> LessonFinding {
        let context = SnapshotContext(now)
        let client = store.service(named: service).flatMap { service in
            store.tasks(of: service.id).first { context.serves($0.id) }
        }
        let state = isKnown ? "%@ can resolve %@" : "%@ cannot resolve %@"
        let claim = LessonFinding(true, state, service, name)
        guard let client else {
            return claim.unmet(LessonFinding(false, "%@ must have a running task", service))
        }
        let answer = try? EmbeddedDNS(context).answer(NameQuery(name, from: client.id))
        let isFound = answer.map { $0.kind != .unknown } ?? false
        let demand = isKnown ? "%@ must be able to resolve %@" : "%@ must not be able to resolve %@"
        return isFound == isKnown ? claim : claim.unmet(LessonFinding(false, demand, service, name))
    }

    /// Connects to a published port as a client outside the swarm would.
    func finding(of port: UInt32, on name: String, responds: Bool) -> LessonFinding {
        let address = "\(name):\(port)"
        let state = responds ? "%@ responds to requests" : "%@ does not respond to requests"
        let claim = LessonFinding(true, state, address)
        guard let node = store.nodes.first(where: { $0.displayName == name }) else {
            return claim.unmet(absence(of: .node, named: name))
        }
        let entry = try? Connections(SnapshotContext(now)).entry(
            to: .published(node: node.id, port: port)
        )
        var isAnswered = false
        if case .success? = entry?.route { isAnswered = true }
        let demand = responds ? "%@ must respond to requests" : "%@ must not respond to requests"
        return isAnswered == responds ? claim : claim.unmet(LessonFinding(false, demand, address))
    }
}

/// The overlay network state derived from a snapshot.
private struct SnapshotContext: OverlayState {
    let snapshot: ClusterSnapshot

    init(_ snapshot: ClusterSnapshot) { self.snapshot = snapshot }

    var store: Store { snapshot.store }

    func isUp(_ node: NodeID) -> Bool { store.node(node)?.status.state == .ready }

    func reaches(_ node: NodeID, from other: NodeID) -> Bool {
        snapshot.topology.gossips(between: node, and: other)
    }

    func serves(_ task: TaskID) -> Bool {
        guard let task = store.task(task), let node = task.nodeID else { return false }
        return task.state == .running && task.desiredState <= .running && isUp(node)
    }

    func loadBalancer(of node: NodeID, on network: NetworkID) -> String? {
        snapshot.loadBalancers[node, network]
    }
}
