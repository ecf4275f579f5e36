import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

extension Finding {
    /// With `isBrief`, it omits the causes and fixes that would examine every task.
    static func about(_ diagnosis: ServiceDiagnosis, in cluster: ClusterState, isBrief: Bool)
        -> [Finding]
    {
        let service = diagnosis.service
        var found = [aboutUpdate(diagnosis, in: cluster, isBrief: isBrief)].compactMap(\.self)
        found += aboutOperations(on: service, in: cluster.store, now: cluster.snapshot.now)
        found += [
            aboutTasks(diagnosis, in: cluster, isBrief: isBrief), aboutHiddenRestarts(diagnosis),
            aboutNewErrors(diagnosis, in: cluster, isBrief: isBrief),
        ]
        .compactMap(\.self)
        return found
            + ReservedPort.all(in: service.spec).map { $0.finding(for: service, in: cluster.store) }
    }

    private static func aboutUpdate(
        _ diagnosis: ServiceDiagnosis,
        in cluster: ClusterState,
        isBrief: Bool
    ) -> Finding? {
        let service = diagnosis.service
        guard var text = updateText(diagnosis) else { return nil }
        if let (updated, expected) = diagnosis.spread {
            text = "\(text); the release has spread to \(updated) tasks instead of \(expected)"
        }
        var finding = Finding(.rollout, Severity(diagnosis.updateHealth), .of(service), text)
        finding.rowStatus = diagnosis.statusWord
        if service.isRolledBackBySwarm, let start = service.updateStatus?.startedAt {
            finding.rolledBackUpdate = cluster.snapshot.wallTime(of: start)
        }
        if case .stalled = diagnosis.update {
            finding.cause = LocalizedText(named: diagnosis.stallText ?? "")
        } else if !isBrief, diagnosis.hasFailedUpdate {
            finding.cause = LocalizedText(named: diagnosis.updateCause)
        }
        if !isBrief { finding.fixes = diagnosis.fixes(for: diagnosis.updateRemedy) }
        if diagnosis.hasFailedUpdate || finding.severity == .failure {
            finding.addEvidence(diagnosis, in: cluster, isBrief: isBrief)
        }
        return finding
    }

    private static func updateText(_ diagnosis: ServiceDiagnosis) -> LocalizedText? {
        let service = diagnosis.service
        let isRollback = service.updateStatus?.state.isRollback == true
        switch diagnosis.update {
        case nil, .updating: return nil
        case .pausedByOperator: return "update is PAUSED"
        case .canary:
            let canary = Canary(of: service, in: diagnosis.store, now: diagnosis.now)
            return diagnosis.canaryText(of: canary) ?? ""
        case .stalled: return "\(word: isRollback ? "rollback" : "update") is stalled"
        case .paused: return isRollback ? "rollback is paused" : "update is paused"
        case .rollingBack: return service.isRolledBackBySwarm ? "update is being rolled back" : nil
        case .rolledBack: return "last update was rolled back"
        }
    }

    private static func aboutTasks(
        _ diagnosis: ServiceDiagnosis,
        in cluster: ClusterState,
        isBrief: Bool
    ) -> Finding? {
        let counts = diagnosis.counts
        let isShort = counts.isMissing && !diagnosis.workload.exits
        let needsFix = diagnosis.taskHealth >= .degraded || diagnosis.mayHaveFailedHealthCheck
        guard needsFix || isShort else { return nil }
        let isHeldUpdate = diagnosis.tasks == .running && diagnosis.update == .updating
        let showsUpdate = diagnosis.tasks == .missing || isHeldUpdate
        let word = showsUpdate ? diagnosis.statusWord : diagnosis.taskWord
        var finding = Finding(
            .replicas,
            Severity(diagnosis.taskHealth),
            .of(diagnosis.service),
            "\(counts.presentText) running, \(word)"
        )
        finding.rowStatus = diagnosis.tasks == .running ? "" : diagnosis.taskWord
        if showsUpdate { finding.textAsPart = "\(counts.presentText) running" }
        if isBrief {
            if needsFix { finding.addEvidence(diagnosis, in: cluster, isBrief: true) }
            return finding
        }
        finding.cause = LocalizedText(named: diagnosis.reasonText)
        // A service that is changing as requested needs no advice, unless its tasks have failed.
        if needsFix || diagnosis.hasFailedTask {
            finding.fixes = diagnosis.fixes(for: diagnosis.taskRemedy)
        }
        finding.explainMissingAddress(diagnosis, in: cluster)
        if needsFix { finding.addEvidence(diagnosis, in: cluster, isBrief: false) }
        return finding
    }
}

extension ServiceDiagnosis {
    var hasFailedUpdate: Bool {
        update == .paused
            || [.rollingBack, .rolledBack].contains(update) && service.isRolledBackBySwarm
    }

    fileprivate var hasFailedTask: Bool {
        if case .taskError? = reasons.first { true } else { false }
    }
}

extension Finding.Severity {
    fileprivate init(_ health: ServiceDiagnosis.Health) {
        self =
            switch health {
            case .healthy, .converging: .note
            case .degraded: .warning
            case .failing: .failure
            }
    }
}
