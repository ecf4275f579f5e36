import Basics
import SwarmWorld

/// Checks that managers that have applied the same number of entries have the same state.
///
/// - Source: RFT-1, RFT-4.
struct AgreementWatch {
    /// For each entry count, the state of the first manager that reached it.
    private var states: [UInt64: UInt64] = [:]
    private var seen: [NodeID: UInt64] = [:]

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        for report in sight.executed where seen[report.manager] != report.entries {
            seen[report.manager] = report.entries
            let state = states[report.entries] ?? report.state
            states[report.entries] = state
            findings.expect(
                state == report.state,
                .managersAgree,
                """
                the state of \(report.manager) after \(report.entries) entries differs from one \
                seen earlier
                """
            )
        }
    }
}
