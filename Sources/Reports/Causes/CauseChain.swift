import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Orders the findings so that each likely cause comes before the problems that follow from it.
///
/// A link only orders and explains. It never removes a problem or changes a severity.
struct CauseChain {
    /// Clocks differ, and a client can notice an outage before Swarm does.
    private static let tolerance = Duration.seconds(30)

    private var findings: [Finding]
    private let cluster: ClusterState
    private var parents: [Int: (index: Int, source: String?)] = [:]
    /// The finding that explains why an object does not work, by the object's ID.
    private var outages: [String: Int] = [:]
    private var fullDisks: [NodeID: Int] = [:]
    private lazy var links = ServiceLinks(cluster.store)

    private var store: Store { cluster.store }

    /// `findings` must be sorted by severity.
    static func ordered(_ findings: [Finding], in cluster: ClusterState) -> [Finding] {
        guard findings.contains(where: \.isProblem) else { return findings }
        var chain = CauseChain(findings: findings, cluster: cluster)
        chain.link()
        return chain.flattened
    }

    private init(findings: [Finding], cluster: ClusterState) {
        self.findings = findings
        self.cluster = cluster
        let kinds: [Finding.Kind] = [
            .node, .replicas, .rollout, .marker, SwarmCheck.fullNetworks.kind,
        ]
        for (index, finding) in findings.enumerated()
        where finding.isProblem && kinds.contains(finding.kind) {
            outages[finding.id] = outages[finding.id] ?? index
        }
        for (index, finding) in findings.enumerated()
        where finding.kind == .disk && finding.severity == .failure {
            if let node = NodeID(finding.id) { fullDisks[node] = index }
        }
    }

    private mutating func link() {
        // In a cycle, the service that has failed first stays the cause.
        let latestFirst = findings.indices.filter { findings[$0].isProblem }.sorted {
            (findings[$1].since ?? .zero, $0) < (findings[$0].since ?? .zero, $1)
        }
        for index in latestFirst {
            let finding = findings[index]
            // A lost quorum stays first, because it blocks every other fix.
            if finding.kind == .managers {
                let lost = store.nodes { $0.manager != nil }.compactMap {
                    outages[$0.id.description]
                }
                if let first = lost.min() { parents[index] = (first, nil) }
            }
            guard [.replicas, .rollout].contains(finding.kind),
                let service = finding.service.flatMap({ store.service($0) })
            else { continue }
            if let cause = fullDisk(under: service) {
                parents[index] = (cause, nil)
            } else if finding.failedTask != nil {
                linkToService(index, service)
            } else if !hasOwnCause(finding, service), let cause = infrastructure(of: service) {
                parents[index] = (cause, nil)
            }
        }
    }

    /// Whether an update has failed on an error that a working node reported, whatever failed later.
    private func hasOwnCause(_ finding: Finding, _ service: Service) -> Bool {
        finding.kind == .rollout
            && ServiceDiagnosis.failedTask(ofUpdate: service, in: store)?.hasFailed == true
    }

    /// Returns the finding of the full disk on which the service's latest failure occurred.
    private func fullDisk(under service: Service) -> Int? {
        guard !fullDisks.isEmpty else { return nil }
        let failed = store.tasks(of: service.id).filter(\.hasFailed)
        let latest = failed.max { $0.meta.createdAt < $1.meta.createdAt }
        return latest?.nodeID.flatMap { fullDisks[$0] }
    }

    /// Returns the finding of a node or network that keeps the service's tasks from running.
    private func infrastructure(of service: Service) -> Int? {
        guard cluster.diagnosis(of: service).isSmallEnoughToExplain else { return nil }
        let live = store.tasks(of: service.id).filter(\.isLive)
        let waitedFor = PlacementAdvice.unavailableNode(for: service, in: store)?.id
        let nodes = [waitedFor].compactMap(\.self) + live.compactMap(\.nodeID)
        let down = nodes.filter { store.node($0)?.status.state != .ready }
        if let node = down.lazy.compactMap({ outages[$0.description] }).first { return node }
        let unallocated = live.first { $0.state == .new }
        return unallocated.flatMap(cluster.fullNetwork).flatMap { outages[$0.id.description] }
    }

    private mutating func linkToService(_ index: Int, _ service: Service) {
        let crash = findings[index].failedTask.flatMap { store.task($0) }.flatMap(cluster.crash)
        // An indented line is a stack frame, whose function can have any name.
        let errors = crash?.line.map {
            [$0] + (crash?.errors.lines ?? []).filter { $0.first?.isWhitespace == false }
        }
        let line = errors?.filter(HostMention.isConnectionError).joined(separator: " ")
        // A service that ends with an error of its own has a problem of its own.
        guard line != "" else { return }
        let named = HostMention.all(inError: line ?? "").map(\.host)
        let all = links.links(of: service.spec, error: line)
        let confirmed = all.filter { named.contains($0.mention.host) }
        if confirmed.isEmpty, HostMention.namesOnlyHosts(line ?? "") { return }
        for link in confirmed.isEmpty ? all : confirmed {
            guard let used = store.service(named: link.used) else { continue }
            guard link.isConnected else {
                if line == nil || confirmed.contains(link) {
                    return explain(index, by: link, service)
                }
                continue
            }
            guard !hasFailed(index, before: used), let cause = outage(of: used),
                !follows(cause, from: index)
            else { continue }
            parents[index] = (cause, link.mention.source)
            return
        }
    }

    private mutating func explain(_ index: Int, by link: ServiceLinks.Link, _ service: Service) {
        let problem = NameProblems(links, store: store).unreachable(link)
        if !findings[index].hasFoundCause {
            findings[index].cause = "\(problem.text); \(findings[index].cause)"
        }
        findings[index].hasFoundCause = true
        let rollback = findings[index].fixes.filter(\.opensDialog)
        findings[index].fixes = problem.fixes.withRisks(for: service, in: store) + rollback
    }

    /// Whether a service was already failing when the other one was changed or stopped.
    private func hasFailed(_ index: Int, before used: Service) -> Bool {
        let start =
            used.spec.mode.replicas == 0
            ? used.meta.updatedAt
            : outages[used.id.description].flatMap { findings[$0].change?.start }
        guard let start, let since = findings[index].since, findings[index].logLine == nil else {
            return false
        }
        return since + Self.tolerance < start
    }

    /// Returns the finding of a service that serves no requests, and adds one for a stopped service.
    private mutating func outage(of service: Service) -> Int? {
        let diagnosis = cluster.diagnosis(of: service)
        guard !diagnosis.workload.exits else { return nil }
        if let index = outages[service.id.description] {
            return diagnosis.counts.serving == 0 || diagnosis.tasks == .restarting ? index : nil
        }
        guard diagnosis.tasks == .scaledToZero, service.spec.marker == nil else { return nil }
        let count = max(1, service.previousSpec?.mode.replicas ?? 1)
        var start = Fix.Step.scale(service: service.name, to: count)
        if service.stoppedCount != nil, let stack = service.stack {
            start = .start(stack: stack)
        }
        var finding = Finding(
            .stopped,
            .note,
            .of(service),
            "scaled to 0, but a failing service uses it",
            fixes: [Fix("start it", start)]
        )
        finding.since = service.meta.updatedAt
        findings.append(finding)
        outages[finding.id] = findings.count - 1
        return findings.count - 1
    }

    private func follows(_ index: Int, from cause: Int) -> Bool {
        sequence(first: index) { parents[$0]?.index }.contains(cause)
    }

    /// Each chain in turn, of which the most severe and then the longest comes first.
    private var flattened: [Finding] {
        let children = Dictionary(grouping: parents.keys.sorted()) { parents[$0]?.index }
        let chains = findings.indices.filter { parents[$0] == nil }.map { root in
            var chain: [Finding] = []
            var open = [(index: root, origin: Finding.Origin?.none)]
            while let (index, origin) = open.popLast() {
                var finding = findings[index]
                finding.follow(origin)
                chain.append(finding)
                open += (children[index] ?? []).reversed().map {
                    ($0, Finding.Origin(finding, source: parents[$0]?.source))
                }
            }
            chain[0].followers = chain.count - 1
            return (chain: chain, severity: chain.map(\.severity).max() ?? .note, position: root)
        }
        return chains.sorted {
            ($1.severity, $1.chain.count, $0.position) < ($0.severity, $0.chain.count, $1.position)
        }
        .flatMap(\.chain)
    }
}

extension Finding {
    mutating func follow(_ origin: Origin?) {
        self.origin = origin
        // A restart or a rollback of a client does not bring back the service that it needs.
        guard let origin, origin.source != nil else { return }
        let next = origin.root.service == nil ? origin.through : origin.root.name
        fixes =
            [Fix("start with the likely cause", .askWhy(service: next))]
            + fixes.filter { $0.opensDialog }
    }
}
