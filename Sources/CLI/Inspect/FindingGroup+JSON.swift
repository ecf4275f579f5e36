import Basics
import Localization
import Operations
import Reports
import SwarmModel

extension FindingGroup {
    /// The one shape of a finding in JSON output.
    var json: JSONValue {
        let only = findings.count == 1 ? first : nil
        return [
            "Severity": .string(first.severity.rawValue), "Kind": .string(first.kind.name),
            "Check": .string(first.checkName), "ID": .string(only?.id ?? ""),
            "Name": .string(only?.name ?? ""),
            "Message": .string(only?.message ?? message.english),
            "Reason": .string(first.reason), "Fix": .string(fixes.text.english),
            "LikelyCause": .string(only?.origin?.root.name ?? ""),
            "Change": .string(only?.change?.text.english ?? ""),
            "Log": .string(only?.logLine ?? ""),
            "Objects": .array(findings.flatMap(Self.objects)),
        ]
    }

    private static func objects(of finding: Finding) -> [JSONValue] {
        // Scripts run this command, so it is docker's, and only one that needs no decision.
        let isRoutine = finding.kind.title != nil && finding.kind.scope != .swarm
        let command = isRoutine ? finding.dialogFix?.dockerCommand : nil
        return finding.objects.compactMap { object in
            object.reference.map { reference in
                [
                    "Kind": .string(ClusterState.kindWord(of: reference)),
                    "ID": .string(reference.fullID), "Name": .string(object.name),
                    "Detail": .string(object.detail.english),
                    "Command": .string(command?.text ?? ""),
                ]
            }
        }
    }
}
