import ClusterSession
import EngineClient
import Localization
import Reports
import SwarmModel

extension QuorumReport {
    /// The report as the output of `skep status`.
    var status: CommandReport {
        let unreachable = managers(.unreachable).map {
            $0.finding(.failure, "manager is unreachable")
        }
        let unknown = managers(.unknown).map { $0.finding(.warning, "manager may be unreachable") }
        var swarm = ClusterFinding(
            .quorum,
            .failure,
            message: isQuorumLost ? "no quorum" : "no leader",
            reason: isQuorumLost
                ? "\(name) reaches \(summary.reachable) of \(summary.total) managers, "
                    + "\(summary.quorum) required"
                : "\(name) has had no leader for over 10s"
        )
        swarm.fix = LocalizedText(named: fixes.joined(separator: " "))
        var response = StatusCommand.response(
            [swarm] + unreachable + unknown,
            summary: ["nodes, services and tasks cannot be read without a leader"]
        )
        let list = managers.map { manager -> JSONValue in
            [
                "ID": .string(manager.id), "Name": .string(manager.name),
                "Address": .string(manager.address), "Status": .string(manager.status.rawValue),
            ]
        }
        response.facts += [
            .init(key: "Managers", value: .array(list)),
            .init(key: "Fixes", value: .strings(fixes)),
        ]
        response.remarks += steps.map { .init($0) }
        return response
    }

    /// The fixes as a numbered list.
    var steps: [String] { fixes.enumerated().map { "\($0 + 1). \($1)" } }

    /// Prints the report to stderr.
    func warn(_ progress: ProgressLine) {
        for line in ["skep: \(headline)"] + steps { progress.warn(line) }
    }
}

extension QuorumReport.Member {
    fileprivate func finding(_ severity: ClusterFinding.Severity, _ text: String) -> ClusterFinding
    {
        ClusterFinding(.node, severity, id: id, name: name, message: text, reason: reason)
    }
}
