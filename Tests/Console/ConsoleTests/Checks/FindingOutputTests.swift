import Basics
import Foundation
import Procedures
import SwarmModel
import SwarmStore
import Testing

@testable import CLI
@testable import Console
@testable import Reports

/// Compares what scripts and receivers get for every kind of finding with a recording.
///
/// Only the sentences in a recording may change, because the other values are released.
struct FindingOutputTests {
    @Test(arguments: FindingCase.all)
    func `the JSON, the exit code and the alert match their recording`(row: FindingCase) throws {
        let live = try row.cluster()
        let cluster = try #require(live.driver.model.cluster)
        let network = try row.networkFindings(in: live)
        let findings = FindingList(cluster)
        let checks = FindingList(cluster, withRisks: true, adding: network)
        var tracker = AlertTracker()
        let timeout = AlertTracker.Timeout(shortage: .zero, gathering: .zero)
        let watched = FindingList(cluster, adding: network)
        let notice = tracker.read(watched.all, at: ClusterBuilder.epoch, timeout)
        let end = tracker.read([], at: ClusterBuilder.epoch, timeout)
        let output: JSONValue = [
            "status": StatusCommand.response(findings).document,
            "status fails": .bool((findings.severity ?? .note) > .note),
            "checks": StatusCommand.checksResponse(checks).document,
            "checks fail": .bool((checks.severity ?? .note) > .note),
            "alert": notice?.json(cluster: "test") ?? .null,
            "resolution": end?.json(cluster: "test")["Text"] ?? .null,
        ]
        let name = row.testDescription.split { !$0.isLetter }.joined(separator: "-")
        try Golden.check(text: try OrderedJSON.indented(output) + "\n", "Findings/\(name).json")
    }
}
