import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

/// The state of a service's latest update in a word or two.
struct RolloutStatus {
    let word: LocalizedText
    let role: StyleRole

    /// - Parameters:
    ///   - diagnosis: The service's diagnosis.
    ///   - hasFailedRelease: Whether a rollback that an operator requested undoes a failure.
    ///   - hasNewErrors: Whether the new release logs errors that the old one did not.
    init(_ diagnosis: ServiceDiagnosis, hasFailedRelease: Bool = false, hasNewErrors: Bool = false)
    {
        let (word, role) = Self.ofUpdate(
            diagnosis,
            hasFailed: hasFailedRelease || diagnosis.service.isRolledBackBySwarm
        )
        // The tasks of a crash loop are running at times, but they do not serve.
        let isCrashing = diagnosis.tasks == .restarting && diagnosis.taskHealth == .failing
        if diagnosis.taskHealth >= .degraded, diagnosis.counts.present == 0 || isCrashing {
            self.word = "\(word), SERVICE DOWN"
            self.role = .bad
        } else if diagnosis.hasProblem, [.ok, .off].contains(role) {
            self.word = "\(word), \(diagnosis.status.word.uppercased())"
            self.role = diagnosis.status.role
        } else if hasNewErrors, role != .bad {
            self.word = "\(word), NEW ERRORS"
            self.role = .warn
        } else {
            self.word = word
            self.role = role
        }
    }

    var span: Span {
        let cell = RowReader.status(word.localized, role)
        return Span(cell.text, role, .bold)
    }

    private static func ofUpdate(_ diagnosis: ServiceDiagnosis, hasFailed: Bool) -> (
        LocalizedText, StyleRole
    ) {
        let service = diagnosis.service
        let isRollback =
            service.updateStatus?.state.isRollback == true || service.latestMarker == .rollback
        switch diagnosis.update {
        case .updating: return ("UPDATING", .progress)
        case .rollingBack: return ("ROLLING BACK", hasFailed ? .bad : .progress)
        case .canary: return ("CANARY", .progress)
        case .pausedByOperator: return ("PAUSED", .warn)
        case .paused: return (isRollback ? "ROLLBACK PAUSED" : "PAUSED", .bad)
        case .stalled(let stallReason): return ("STALLED", stallReason == .blocked ? .bad : .warn)
        case .rolledBack, nil:
            if isRollback { return ("ROLLED BACK", hasFailed ? .bad : .ok) }
            return service.latestUpdateTime == nil ? ("NO UPDATE", .off) : ("UPDATED", .ok)
        }
    }
}

extension Service {
    /// The kind of skep's temporary change in the latest update.
    ///
    /// Removing that change afterward also clears Swarm's update status.
    fileprivate var latestMarker: ServiceMarker.Kind? {
        if let marker = spec.marker { return marker.kind }
        guard updateStatus == nil, let previousSpec, previousSpec.withoutMarker == spec else {
            return nil
        }
        return previousSpec.marker?.kind
    }

    /// When the latest update ended or else began, or `nil` if the service has no trace of one.
    var latestUpdateTime: Moment? {
        if let updateStatus { return updateStatus.completedAt ?? updateStatus.startedAt }
        return latestMarker?.isRollout == true ? meta.updatedAt : nil
    }
}
