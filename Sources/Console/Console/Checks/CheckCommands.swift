import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The command that checks the whole swarm.
enum CheckCommands {
    static let all: [Command] = [
        Command("checks", "check the swarm for problems, with reasons and fixes") {
            model,
            _ throws(PromptError) in
            model.openText(.checks)
        }
    ]
}

/// The keys that open the cluster checks.
///
/// In tables, Ctrl-Z filters for problem rows instead.
enum CheckActions {
    static let all: [Action] = [
        Action(
            "checks",
            "Check the swarm for problems",
            keys: [.control("z")],
            in: [.text, .map, .events, .logPane, .rollout, .logs]
        ) { $0.openText(.checks) },
        Action(
            "checks.anywhere",
            "Check the swarm for problems, from any screen",
            keys: [.function(12)],
            in: [.global]
        ) { $0.openText(.checks) },
        Action(
            "problem.fix",
            "Open the dialog of the fix, or the details if skep cannot send a fix",
            hint: "fix",
            keys: [.enter],
            in: [.problems],
            rejection: {
                $0.problem?.fix == nil && $0.problem?.object == nil
                    ? "skep cannot send a fix for this problem" : nil
            },
            perform: { $0.openSelectedProblem() }
        ),
    ]
}

/// Caches the check results so that the checks do not run on every frame.
struct CheckCache: Sendable {
    /// The minimum interval between runs.
    ///
    /// Checking 1,000 nodes takes tens of milliseconds.
    private static let rest = Duration.seconds(2)

    /// The parts of the cluster state that are compared to decide whether cached results are stale.
    struct Context: Equatable {
        let version: UInt64
        let era: UInt64
        let lostContact: LostContact?
        let managers: ManagersSummary
        let caution: String?
        let unreadable: [UnreadableObject]
        let outages: NodeOutages

        init(_ cluster: ClusterState) {
            let snapshot = cluster.snapshot
            version = cluster.revision
            era = snapshot.era
            lostContact = snapshot.lostContact
            managers = snapshot.managers
            caution = snapshot.storageFailure ?? snapshot.caution
            unreadable = snapshot.unreadable
            outages = cluster.outages
        }
    }

    private var last: (checks: Findings, context: Context, at: WallTime)?

    /// Returns check results that are at most two seconds out of date.
    mutating func look(at cluster: ClusterState, now: WallTime) -> Findings {
        if let last, last.context.era == cluster.snapshot.era, now - last.at < Self.rest {
            return last.checks
        }
        if let last, !isOld(in: cluster) { return last.checks }
        let checks = Findings(cluster, withRisks: true)
        last = (checks, Context(cluster), now)
        return checks
    }

    /// Returns when to run the checks again, or `nil` if the cluster has not changed.
    func next(in cluster: ClusterState) -> WallTime? {
        isOld(in: cluster) ? last.map { $0.at + Self.rest } : nil
    }

    private func isOld(in cluster: ClusterState) -> Bool {
        last?.context != Context(cluster)
    }
}

extension ConsoleModel {
    var selectedProblem: ProblemList.Row? {
        guard case .text(let page) = pages.top.body else { return nil }
        return page.problems.first { $0.line == page.cursor }
    }

    fileprivate mutating func openSelectedProblem() -> [ConsoleEffect] {
        guard let problem = selectedProblem, let cluster else { return [] }
        if let command = problem.fix?.command, situation.stallReason == nil {
            return runOrWarn(String(command.text.trimmingPrefix("skep ")))
        }
        if let service = problem.object?.service {
            return openWhy(cluster.openQuestion(about: service))
        }
        return problem.object.map { openText(.describe($0)) } ?? []
    }

    /// The time of the next refresh of the checks page, or `nil` if the page is not visible.
    var nextCheck: WallTime? {
        guard case .text(let page) = pages.top.body, page.content == .checks, let cluster else {
            return nil
        }
        return checks.next(in: cluster)
    }
}
