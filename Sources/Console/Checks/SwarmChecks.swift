package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// All that stands out in a swarm at one moment: the troubles of ``ClusterFindings`` and what each
/// ``SwarmCheck`` finds, the worst first.
package struct SwarmChecks: Sendable {
    package let all: [CheckFinding]

    /// - Parameters:
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
    package init(_ snapshot: ClusterSnapshot, at now: WallTime) {
        self.init(ClusterState(snapshot, receivedAt: now))
    }

    init(_ cluster: ClusterState) {
        let ground = CheckGround(cluster)
        let found = SwarmCheck.all.compactMap { $0.look(ground) }
        // What a check says with more reason is not said twice.
        let forgotten = found.first { $0.check == SwarmCheck.forgottenNodes.name }
        let ids = Set((forgotten?.subjects ?? []).map(\.id))
        let troubles = ClusterFindings(cluster).all
            .filter { $0.kind != .availability || !ids.contains($0.id) }
            .map { CheckFinding($0) }
        all = (troubles + found).enumerated()
            .sorted { ($1.element.severity, $0.offset) < ($0.element.severity, $1.offset) }
            .map(\.element)
    }

    /// How bad it is altogether; `nil` where nothing stands out.
    package var severity: ClusterFinding.Severity? { all.first?.severity }

    /// What it comes to, in one sentence.
    package var answer: LocalizedText {
        let failures = all.count { $0.severity == .failure }
        let warnings = all.count { $0.severity == .warning }
        guard let worst = all.first, failures + warnings > 0 else {
            return all.isEmpty
                ? "Nothing stands out in this swarm"
                : "Nothing is wrong; some things are worth a look"
        }
        let name = worst.subjects.count == 1 ? "\(worst.subjects[0].name): " : ""
        return failures == 0
            ? "\(Amount.count(warnings, "thing")) to mind, first: \(name)\(worst.words)"
            : "\(Amount.count(failures, "thing")) wrong, \(warnings) to mind; first: \(name)\(worst.words)"
    }

    /// The page about it.
    package func page(width: Int) -> [PageLine] {
        ChecksText(checks: self, width: width).lines().map { PageLine($0) }
    }
}

extension CheckFinding {
    /// A trouble of the moment, with what helps against its kind.
    fileprivate init(_ finding: ClusterFinding) {
        var reference: ObjectReference?
        if finding.kind.isAboutNode { reference = NodeID(finding.id).map { .node($0) } }
        if finding.kind.isAboutService { reference = ServiceID(finding.id).map { .service($0) } }
        check = finding.kind.rawValue
        severity = finding.severity
        words = finding.text
        reason = LocalizedText(named: finding.reason)
        wayOut = finding.severity == .note ? "" : finding.kind.wayOut
        subjects = reference.map { [Subject($0, finding.name)] } ?? []
    }
}

extension ClusterFinding.Kind {
    fileprivate var isAboutNode: Bool {
        [.node, .availability, .drain, .maintenance].contains(self)
    }
    fileprivate var isAboutService: Bool {
        [.replicas, .rollout, .rebalance, .marker].contains(self)
    }

    fileprivate var wayOut: LocalizedText {
        switch self {
        case .contact: "look at the way to the cluster, and at the engine there"
        case .quorum:
            "bring managers back; if they are lost for good, docker swarm init --force-new-cluster on one "
                + "that is left"
        case .managers: "bring the others back, or promote a node: docker node promote NODE"
        case .node: "look at the machine; one that never comes back goes with docker node rm NODE"
        case .replicas: "docker service ps --no-trunc SERVICE has the errors of its tasks"
        case .rollout: "run skep rollout undo SERVICE, or deploy a fixed release"
        case .availability, .drain, .rebalance, .marker, .maintenance, .caution: ""
        }
    }
}
