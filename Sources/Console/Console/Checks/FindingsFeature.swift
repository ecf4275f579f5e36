import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The findings of `skep status` for the state on the screen.
struct FindingsFeature: ConsoleFeature {
    /// A cluster with more tasks and nodes is not examined for every snapshot.
    private static let smallCluster = 500
    /// A frame cannot afford to find the cause for many services with more tasks than this.
    private static let smallService = 100
    private static let interval = Duration.seconds(2)

    /// The findings, each likely cause before the problems that follow from it.
    private(set) var all: [Finding] = []
    /// How often the findings have been computed.
    private(set) var readings = 0
    /// What a service's log or the service that it needs reveals about its failure, or else the cause of a large service.
    private(set) var causes: [ServiceID: LocalizedText] = [:]
    private var context: CheckCache.Context?
    private var readAt = WallTime(nanoseconds: .min / 2)
    private var due: WallTime?

    /// The errors and warnings.
    var problems: [Finding] { all.filter(\.isProblem) }

    /// A likely cause, or else the worst problem of a service, or else any other problem, or else an operation in progress.
    var headline: Finding? {
        all.first { $0.kind == .quorum || $0.followers > 0 } ?? problems.first {
            $0.kind.scope == .service
        } ?? problems
            .first
            ?? all.first { $0.operation != nil }
    }

    static func isSmall(_ cluster: ClusterState) -> Bool {
        cluster.store.taskTally.desired + cluster.nodeOrder.count <= smallCluster
    }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .sync = event, let cluster = model.shownCluster else { return [] }
        let before = model.findings
        let context = CheckCache.Context(cluster)
        if context != before.context {
            model.findings.due = isSmall(cluster) ? model.now : before.readAt + interval
        }
        guard let due = model.findings.due, due <= model.now else { return [] }
        let rollouts = model.shownRollouts
        let findings = FindingList(cluster.at(model.clusterNow), trackers: rollouts)
        let all = findings.listed
        // A lease, a restart loop and the wait for a task all end without a change to any object.
        // The second test reads every task of a service, which is too slow during a large update.
        let canExpire =
            rollouts.trackers.values.contains { $0.state?.isActive == true }
            || findings.all.contains { $0.canExpire(in: cluster, at: model.clusterNow) }
        let isTimePassing = !cluster.snapshot.clock.isPaused && model.history.frozen == nil
        model.findings = Self(
            all: all,
            readings: before.readings + 1,
            causes: causes(in: all, with: cluster.crashes)
                .merging(causesOfLargeServices(in: all, model)) { revealed, _ in revealed },
            context: context,
            readAt: model.now,
            due: canExpire && isTimePassing ? model.now + interval * 2 : nil
        )
        guard all != before.all || context.crashes != before.context?.crashes else { return [] }
        if context == before.context || model.findings.problems.count != before.problems.count {
            model.checks = CheckCache()
        }
        if [.checks, .why, .maintenance].contains(model.surface) { model.refreshText() }
        return []
    }

    private static func causes(in findings: [Finding], with crashes: [ServiceID: Crash])
        -> [ServiceID: LocalizedText]
    {
        var causes: [ServiceID: LocalizedText] = [:]
        for finding in findings where finding.isProblem {
            guard let service = finding.service, causes[service] == nil else { continue }
            if let origin = finding.origin, origin.source != nil {
                causes[service] = "likely needs \(origin.through)"
            } else if let line = finding.logLine, crashes[service]?.endsWithError == true {
                causes[service] = LocalizedText(named: line)
            }
        }
        return causes
    }

    private static func causesOfLargeServices(in findings: [Finding], _ model: ConsoleModel)
        -> [(ServiceID, LocalizedText)]
    {
        guard let cluster = model.shownCluster else { return [] }
        return findings.filter(\.isProblem).compactMap(\.service).uniqued().compactMap { id in
            guard cluster.store.tally(of: id).live > smallService,
                let service = cluster.store.service(id)
            else { return nil }
            return model.diagnosis(of: service, in: cluster).briefCause.map { (id, $0) }
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.findings.due }
}

extension ConsoleModel {
    /// Returns the start of the first matching problem's chain, with its cause.
    func likelyCause(width: Int, where isMatch: (Finding) -> Bool) -> Line? {
        let match = findings.all.first {
            $0.needsAttention && $0.kind != .contact && isMatch($0)
        }
        guard let root = match?.origin?.root ?? match, let cluster else { return nil }
        let service = root.service.flatMap { cluster.store.service($0) }
        let cause =
            service.flatMap { diagnosis(of: $0, in: cluster).briefCause(among: findings.causes) }
            ?? root.cause
        let head = root.shownSeverity.symbol.safe + " " + root.brief
        let line = Line(cause.isEmpty ? head : head + ": " + cause.safe, root.shownSeverity.role)
        let affected = findings.all.filter { $0.origin?.root.subject == root.subject }.map(\.name)
            .filter { !$0.isEmpty }.uniqued()
        let whole = line + Line("; affects \(Amount.list(affected, limit: 3))", .dim)
        return affected.isEmpty || whole.width > width ? line.truncated(toWidth: width) : whole
    }
}

extension Finding {
    fileprivate func canExpire(in cluster: ClusterState, at now: Moment) -> Bool {
        if [.deployment, .heartbeat, .marker].contains(kind) || operation != nil { return true }
        if kind == .clock { return severity > .note }
        guard kind == .replicas, let service = ServiceID(id).flatMap({ cluster.store.service($0) })
        else { return false }
        let later = cluster.diagnosis(of: service, now: now + .seconds(3_600))
        let current = cluster.diagnosis(of: service, now: now)
        if current.tasks == .scalingUp { return true }
        let isStuck = current.stuckTask != nil
        let willStall = later.stalledTask != nil || (later.stuckTask != nil && !isStuck)
        return willStall || cluster.restarts.count(of: service.id, at: now) > 0
    }
}
