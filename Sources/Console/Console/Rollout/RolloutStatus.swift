import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The state of a service's latest update in a word or two.
struct RolloutStatus {
    static let waiting = Self("WAITING", .off)

    private(set) var word: LocalizedText
    private(set) var role: StyleRole
    private(set) var isFinished = false
    private(set) var hasProblem = false

    private init(_ word: LocalizedText, _ role: StyleRole, isFinished: Bool = false) {
        self.word = word
        self.role = role
        self.isFinished = isFinished
        hasProblem = role == .bad
    }

    /// - Parameters:
    ///   - diagnosis: The service's diagnosis.
    ///   - kind: The kind of the latest update, if there is one.
    ///   - hasNewErrors: Whether the new release logs errors that the old one did not.
    init(_ diagnosis: ServiceDiagnosis, kind: LatestUpdate.Kind?, hasNewErrors: Bool) {
        if let status = Self.ofRun(diagnosis) ?? Self.ofFirstStart(diagnosis, kind) {
            self = status
            return
        }
        self = Self.ofUpdate(diagnosis, kind)
        hasProblem = hasProblem || diagnosis.hasProblem || hasNewErrors
        if kind == .creation, diagnosis.hasProblem { isFinished = false }
        // The tasks of a crash loop are running at times, but they do not serve.
        let isCrashing = diagnosis.tasks == .restarting && diagnosis.taskHealth == .failing
        if diagnosis.taskHealth >= .degraded, diagnosis.counts.present == 0 || isCrashing {
            word =
                isCrashing ? "\(word), \(diagnosis.taskWord.uppercased())" : "\(word), SERVICE DOWN"
            role = .bad
        } else if diagnosis.hasProblem, role != .bad, isFinished || kind == .creation {
            word = "\(word), \(diagnosis.status.word.uppercased())"
            role = diagnosis.status.role
        } else if hasNewErrors, role != .bad {
            word = "\(word), NEW ERRORS"
            role = .warn
        }
    }

    var span: Span {
        let cell = RowReader.status(word.localized, role)
        return Span(cell.text, role, .bold)
    }

    /// The result of a job or a migration is that of its run.
    private static func ofRun(_ diagnosis: ServiceDiagnosis) -> Self? {
        guard diagnosis.workload.exits, !diagnosis.mayBeStoppedServer else { return nil }
        switch diagnosis.tasks {
        case .notRestarted, .restarting, .jobFailing: return Self("FAILED", .bad)
        case _ where diagnosis.hasUnfinishedUpdate: return nil
        case .complete: return Self("COMPLETED", .ok, isFinished: true)
        case .jobRunning, .jobStarting:
            // The runs of a cron job are not part of a deployment.
            return Self("RUNNING", .progress, isFinished: diagnosis.workload.kind == .scheduled)
        default: return diagnosis.hasProblem ? Self("STALLED", .bad) : nil
        }
    }

    private static func ofFirstStart(_ diagnosis: ServiceDiagnosis, _ kind: LatestUpdate.Kind?)
        -> Self?
    {
        let tally = diagnosis.counts.tally
        guard kind == .creation, diagnosis.counts.isMissing, tally.total == tally.desired,
            diagnosis.isSmallEnoughToExplain, diagnosis.reasons.allSatisfy(\.isProgress)
        else { return nil }
        return Self("STARTING", .progress)
    }

    private static func ofUpdate(_ diagnosis: ServiceDiagnosis, _ kind: LatestUpdate.Kind?) -> Self
    {
        let hasFailed = [.rollback(.automatic), .rollback(.afterFailure)].contains(kind)
        switch (diagnosis.update, kind) {
        case (.updating, _): return Self("UPDATING", .progress)
        case (.rollingBack, _): return Self("ROLLING BACK", hasFailed ? .bad : .progress)
        case (.canary, _): return Self("CANARY", .progress)
        case (.pausedByOperator, _): return Self("PAUSED", .warn)
        case (.paused, .rollback): return Self("ROLLBACK PAUSED", .bad)
        case (.paused, _): return Self("PAUSED", .bad)
        case (.stalled(let reason), _): return Self("STALLED", reason == .blocked ? .bad : .warn)
        case (.rolledBack, _), (nil, .rollback):
            // A manual rollback shows that the user already knows of the failure.
            let handled: StyleRole = hasFailed ? .warn : .ok
            return Self(
                "ROLLED BACK",
                kind == .rollback(.automatic) ? .bad : handled,
                isFinished: true
            )
        case (nil, .update): return Self("UPDATED", .ok, isFinished: true)
        case (nil, .creation): return Self("CREATED", .ok, isFinished: true)
        case (nil, nil): return Self("NO UPDATE", .off, isFinished: true)
        }
    }
}

extension ConsoleModel {
    /// Diagnoses a service at the displayed time, including whether its update has stalled.
    func diagnosis(of service: Service, in cluster: ClusterState) -> ServiceDiagnosis {
        cluster.diagnosis(of: service, rollouts: shownRollouts, now: clusterNow)
    }

    /// Returns the verdict that every screen shows for a service's latest update.
    func rolloutStatus(_ diagnosis: ServiceDiagnosis) -> RolloutStatus {
        let id = diagnosis.service.id
        return RolloutStatus(
            diagnosis,
            kind: updates[id]?.kind,
            hasNewErrors: errorSample.errors[id]?.isWarning == true
        )
    }
}
