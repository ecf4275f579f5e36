import Basics

/// One thing that a team does to a stack over the months.
enum HistoryAction: String, CaseIterable, Sendable {
    case deploy, ordered, atomic, canary, promote, retry, interrupt
    case crash
    case orderedCrash = "ordered-crash"
    case atomicCrash = "atomic-crash"
    case addOrPrune = "add-or-prune"
    case scaleDuring = "scale-during"
    case dockerDeploy = "docker-deploy"
    case dockerCrash = "docker-crash"
    case repair, scale, remove
    case setImage = "set-image"
    case pruneConfigs = "prune-configs"
    case replaceNode = "replace-node"
    case undo, abort, advice
    case undoService = "undo-service"

    private static let historyLength = 30
    private static let beginnings: [Self] = [
        .dockerDeploy, .dockerDeploy, .deploy, .orderedCrash, .orderedCrash, .crash,
    ]
    private static let responses: [Self] = [
        .repair, .dockerDeploy, .retry, .undo, .abort, .advice, .scale,
    ]

    private var leavesWork: Bool {
        [.crash, .orderedCrash, .dockerCrash, .interrupt, .canary].contains(self)
    }

    static func history(using random: inout SeededGenerator) -> [Self] {
        let usual =
            allCases + [.undo, .undo, .undo, .deploy, .dockerDeploy, .atomicCrash, .atomicCrash]
        var actions = [random.pick(beginnings)]
        while let last = actions.last, actions.count < historyLength {
            let responds = last.leavesWork && random.pick([true, true, false])
            actions.append(random.pick(responds ? responses : usual))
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

    var isSkep: Bool { ShellStep(command).subcommand != nil }
    var waits: Bool { ["--wait", "--ordered", "--atomic"].contains(where: command.contains) }
}
