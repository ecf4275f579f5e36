import Basics

extension UserAction {
    /// The things that a team does to a stack over the months.
    static let ofHistories: [Self] = [
        .deploy, .staged, .atomic, .canary, .promote, .retry, .interrupt, .deployCrash,
        .stagedCrash, .atomicCrash, .addOrPrune, .scaleDuring, .dockerDeploy, .dockerDeployCrash,
        .dockerUpdate, .scale, .dockerRemove, .release, .dockerPruneConfigs, .dockerReplaceNode,
        .undoStack, .abort, .advice, .undo,
    ]

    private static let historyLength = 30
    private static let beginnings: [Self] = [
        .dockerDeploy, .dockerDeploy, .deploy, .stagedCrash, .stagedCrash, .deployCrash,
    ]
    private static let responses: [Self] = [
        .dockerUpdate, .dockerDeploy, .retry, .undoStack, .abort, .advice, .scale,
    ]
    private static let frequent: [Self] = [
        .undoStack, .undoStack, .undoStack, .deploy, .dockerDeploy, .atomicCrash, .atomicCrash,
    ]

    private var leavesWork: Bool {
        [.deployCrash, .stagedCrash, .dockerDeployCrash, .interrupt, .canary].contains(self)
    }

    static func history(using random: inout SeededGenerator) -> [Self] {
        var actions = [random.pick(beginnings)]
        while let last = actions.last, actions.count < historyLength {
            let responds = last.leavesWork && random.pick([true, true, false])
            actions.append(random.pick(responds ? responses : ofHistories + frequent))
        }
        return actions
    }
}

/// A command of a history, and what its user asks for.
struct HistoryStep {
    /// Which earlier changes the command may revert.
    enum Reverts: Equatable {
        case nothing
        /// Those of the failed deployments that no client has repaired.
        case unrepaired
        /// Those of any deployment that did not finish.
        case unfinished
        case lastDeployment
        case lastRelease(of: String)
    }

    var command: String
    var reverts = Reverts.nothing
    /// The requested releases, by the service's name in the file.
    var releases: [String: String] = [:]
    var removes: Set<String> = []
    /// The replica counts that someone sets with a scale.
    var scales: [String: Int] = [:]
    var isDeployment = false
    var isAdvice = false
    /// The keys to press instead of running the command.
    var keys: ActionKeys?

    var isSkep: Bool { ShellStep(command).subcommand != nil }
    var waits: Bool {
        keys == nil && ["--wait", "--ordered", "--atomic"].contains(where: command.contains)
    }
}
