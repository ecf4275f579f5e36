/// A broken guarantee, as the test observed it from outside.
struct GuaranteeViolation: Error, Sendable {
    enum Check: String, CaseIterable, Sendable {
        case missingData = "missing-data"
        case secondWriter = "second-writer"
        case restartedTomorrow = "restarted-tomorrow"
        case rollbackToBadRelease = "rollback-to-bad-release"
        case rollbackTooFar = "rollback-too-far"
        case rollbackChangesDigest = "rollback-changes-digest"
        case partialUndo = "partial-undo"
        case canaryAdvanced = "canary-advanced"
        case spreadRelease = "spread-release"
        case falseSuccess = "false-success"
        case unpredictedRefusal = "unpredicted-refusal"
        case noProgress = "no-progress"
        case disturbedJob = "disturbed-job"
        case undoneChange = "undone-change"
        case brokenOperation = "broken-operation"
        case serviceLeftDown = "service-left-down"
        case leftoverChange = "leftover-change"
        case restoreFails = "restore-fails"
        case restoreDiffers = "restore-differs"
        case uselessFix = "useless-fix"
        case harmfulFix = "harmful-fix"
        case removedService = "removed-service"
        case revertedChange = "reverted-change"
        case wrongScreen = "wrong-screen"
        case falseProblem = "false-problem"
        case missedProblem = "missed-problem"
        case ownOperation = "own-operation"

        var guarantee: String {
            switch self {
            case .missingData, .secondWriter, .restartedTomorrow: "G1"
            case .rollbackToBadRelease, .rollbackTooFar, .rollbackChangesDigest, .partialUndo: "G2"
            case .canaryAdvanced, .spreadRelease: "G3"
            case .falseSuccess, .unpredictedRefusal, .noProgress: "G4"
            case .disturbedJob: "G5"
            case .undoneChange, .brokenOperation, .serviceLeftDown, .leftoverChange: "G6"
            case .restoreFails, .restoreDiffers: "G7"
            case .uselessFix, .harmfulFix: "G8"
            case .removedService, .revertedChange: "G9"
            case .wrongScreen, .falseProblem, .missedProblem, .ownOperation: "G10"
            }
        }
    }

    let check: Check
    /// The skep subcommand that caused it.
    let culprit: String
    let detail: String

    init(_ check: Check, by step: ShellStep, _ detail: String) {
        (self.check, self.detail) = (check, detail)
        culprit = step.subcommand ?? "docker"
    }

    /// Blames the steps that were running, which the test cannot tell apart if there are two.
    init(_ check: Check, during steps: [RunningStep], _ detail: String) {
        (self.check, self.detail) = (check, detail)
        culprit = steps.count > 1 ? "two commands" : steps.first?.step.subcommand ?? "docker"
    }

    /// Identifies the kind of violation in the list of expected failures.
    var signature: String { "\(check.guarantee) \(check.rawValue) by \(culprit)" }
}
