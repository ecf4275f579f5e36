import Basics
import ClusterSession
import EngineClient
import Localization
import Operations
import Procedures
import Reports
import SwarmModel

extension QuorumReport {
    /// The report as the output of `skep status`.
    var status: CommandReport {
        let unreachable = managers(.unreachable).map {
            $0.finding(.failure, "manager is unreachable")
        }
        let unknown = managers(.unknown).map { $0.finding(.warning, "manager may be unreachable") }
        let cause =
            isQuorumLost
            ? "\(name) reaches \(summary.reachable) of \(summary.total) managers, \(summary.quorum) required"
            : "\(name) has had no leader for over 10s"
        let swarm = Finding(
            .quorum,
            .failure,
            .cluster,
            isQuorumLost ? "no quorum" : "no leader",
            cause: LocalizedText(named: cause),
            fixes: [Fix(LocalizedText(named: fixes.joined(separator: " ")))]
        )
        let all = [swarm] + unreachable + unknown
        var response = StatusCommand.response(
            all,
            listed: all,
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

    /// Prints the report in place of a command's result.
    func printAsFailure(_ progress: ProgressLine) throws {
        warn(progress)
        // Only this format has a schema, by which a script can tell the report from a result.
        if let output = progress.output, output.format == "json" {
            try output.print(status, after: progress)
        }
    }

    /// Prints the report to stderr.
    func warn(_ progress: ProgressLine) {
        for line in ["skep: \(headline)"] + steps { progress.warn(line) }
    }
}

extension QuorumReport.Member {
    fileprivate func finding(_ severity: Finding.Severity, _ text: LocalizedText) -> Finding {
        let subject = Finding.Subject(NodeID(id).map { .node($0) }, name)
        return Finding(.node, severity, subject, text, cause: LocalizedText(named: reason))
    }
}
