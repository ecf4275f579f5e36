import Synchronization

/// Counts how often each check has run in this process, and how often its harm was excused.
///
/// A check that never runs, or that is always excused, proves nothing.
package enum CheckTally {
    private struct Counts {
        var runs = 0
        var excuses: [String: Int] = [:]
    }

    private static let counts = Mutex<[GuaranteeViolation.Check: Counts]>([:])

    static func count(_ checks: GuaranteeViolation.Check...) {
        counts.withLock { counts in
            for check in checks { counts[check, default: Counts()].runs += 1 }
        }
    }

    static func excuse(_ check: GuaranteeViolation.Check, _ reason: String) {
        counts.withLock { $0[check, default: Counts()].excuses[reason, default: 0] += 1 }
    }

    package static var report: String {
        let counts = counts.withLock { $0 }
        let all = GuaranteeViolation.Check.allCases
        let lines = all.compactMap { check -> String? in
            guard let found = counts[check] else { return nil }
            let reasons = found.excuses.map { "\($0): \($1)" }.sorted().joined(separator: ", ")
            return "\(check.guarantee) \(check.rawValue): ran \(found.runs), "
                + "excused \(found.excuses.values.reduce(0, +))"
                + (reasons.isEmpty ? "" : " (\(reasons))")
        }
        let unused = all.filter { counts[$0] == nil }.map(\.rawValue)
        return (lines + ["Not run: \(unused.joined(separator: ", "))"]).joined(separator: "\n")
    }
}
