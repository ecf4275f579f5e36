import Basics
package import ClusterSession
import Overlay
import SwarmModel
import SwarmStore

/// Decides conditions on a cluster, as it was when a step began and as it is now.
///
/// What it costs depends on the objects that the conditions name.
package struct LessonJudge: Sendable {
    package private(set) var began: ClusterSnapshot
    /// Conditions of `once` that have held, and when first.
    private var seen: [LessonCondition: Moment] = [:]

    package init(from snapshot: ClusterSnapshot) { began = snapshot }

    /// - Parameters:
    ///   - conditions: what is asked.
    ///   - snapshot: the cluster as it is now.
    ///   - refusal: what the learner's last command was refused with.
    /// - Returns: whether all conditions hold, and how the cluster stands to each.
    package mutating func judge(
        _ conditions: [LessonCondition],
        in snapshot: ClusterSnapshot,
        refusal: String? = nil
    ) -> LessonVerdict {
        // What was seen in a time that was taken back has not happened.
        seen = seen.filter { $0.value <= snapshot.now }
        let scene = LessonScene(now: snapshot, began: began, refusal: refusal)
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
        case .page(let node, let port, let answers):
            verdict.add(scene.finding(of: port, on: node, answers: answers))
        case .passed(let duration):
            let left = duration - (scene.now.now - began.now)
            let wanted = GoDuration.format(duration)
            verdict.add(LessonFinding(left <= .zero, "%@ have passed", wanted))
            if left > .zero { verdict.note(left) }
        case .refused(let pattern):
            let holds = scene.refusal.map { LessonName.matches($0, pattern) } ?? false
            verdict.add(LessonFinding(holds, "refused: %@", pattern))
        case .worded(let text, let inner):
            let inner = judge(inner, in: scene)
            verdict.note(inner.pause)
            var finding = LessonFinding(inner.holds, "%@", text.text(in: "en"))
            finding.text = text
            verdict.add(finding)
        case .all(let parts): return all(parts, in: scene)
        case .any(let parts):
            // Each is looked at: `once` must not miss its moment.
            let verdicts = parts.map { judge($0, in: scene) }
            let best = verdicts.first(where: \.holds) ?? verdicts.min { $0.missing < $1.missing }
            verdict = best ?? verdict
            for other in verdicts { verdict.note(other.pause) }
        case .not(let parts):
            let inner = all(parts, in: scene)
            verdict.note(inner.pause)
            verdict.add(
                LessonFinding(
                    !inner.holds,
                    inner.holds ? "still so: %@" : "not so: %@",
                    parts: inner.findings
                )
            )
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
                verdict.findings = [LessonFinding(true, "seen: %@", parts: inner.findings)]
            }
        case .never(let parts):
            let inner = all(parts, in: scene)
            if inner.holds, seen[condition] == nil { seen[condition] = scene.now.now }
            verdict.note(inner.pause)
            let holds = seen[condition] == nil
            let words = holds ? "never so far: %@" : "has happened: %@"
            verdict.add(LessonFinding(holds, words, parts: inner.findings))
        }
        return verdict
    }
}

/// A cluster at two moments.
struct LessonScene {
    let now: ClusterSnapshot
    let began: ClusterSnapshot
    let refusal: String?

    var store: Store { now.store }

    /// Finds a name out as the containers of a service would.
    func finding(of name: String, from service: String, isKnown: Bool) -> LessonFinding {
        let ground = SnapshotGround(now)
        let asker = store.service(named: service).flatMap { service in
            store.tasks(of: service.id).first { ground.serves($0.id) }
        }
        guard let asker else { return LessonFinding(false, "%@ has no running task yet", service) }
        let answer = try? EmbeddedDNS(ground).answer(NameQuery(name, from: asker.id))
        let isFound = answer.map { $0.kind != .unknown } ?? false
        return isFound
            ? LessonFinding(isKnown, "%@ knows the name %@", service, name)
            : LessonFinding(!isKnown, "%@ does not know the name %@", service, name)
    }

    /// Asks for a page as a browser outside of the swarm would.
    func finding(of port: UInt32, on name: String, answers: Bool) -> LessonFinding {
        guard let node = store.nodes.first(where: { $0.displayName == name }) else {
            return LessonFinding(false, "there is no %@ %@", "node", name)
        }
        let entry = try? Connections(SnapshotGround(now)).entry(
            to: .published(node: node.id, port: port)
        )
        var isAnswered = false
        if case .success? = entry?.route { isAnswered = true }
        return isAnswered
            ? LessonFinding(answers, "%@ answers", "\(name):\(port)")
            : LessonFinding(!answers, "%@ does not answer", "\(name):\(port)")
    }
}

/// The overlay networks as a snapshot lets them be known.
private struct SnapshotGround: OverlayState {
    let snapshot: ClusterSnapshot

    init(_ snapshot: ClusterSnapshot) { self.snapshot = snapshot }

    var store: Store { snapshot.store }

    func isUp(_ node: NodeID) -> Bool { store.node(node)?.status.state == .ready }

    func reaches(_ node: NodeID, from other: NodeID) -> Bool {
        if node == other { return true }
        let topology = snapshot.topology
        if topology.isolated.contains(node) || topology.isolated.contains(other) { return false }
        let ends = [node, other].map { id in
            [LinkEnd.node(id)] + (topology.zone(of: id).map { [.zone($0)] } ?? [])
        }
        return !topology.troubled.contains { link in
            link.quality.isCut
                && (ends[0].contains(link.one) && ends[1].contains(link.other)
                    || ends[1].contains(link.one) && ends[0].contains(link.other))
        }
    }

    func serves(_ task: TaskID) -> Bool {
        guard let task = store.task(task), let node = task.nodeID else { return false }
        return task.state == .running && task.desiredState <= .running && isUp(node)
    }

    func loadBalancer(of node: NodeID, on network: NetworkID) -> String? {
        snapshot.loadBalancers[node, network]
    }
}
