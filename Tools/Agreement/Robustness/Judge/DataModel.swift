/// Knows where a database's newest data is, and checks that each new task has it (G1).
struct DataModel {
    let database: ShopService
    /// The node with the newest data.
    private(set) var home: String?
    /// Every node that has or had a copy.
    private(set) var usedNodes: Set<String> = []
    /// Whether data was lost in a way that skep is not responsible for.
    ///
    /// There is no single newest copy after that, so the checks end.
    private(set) var isAbandoned = false

    /// The steps that were running when each task got its node.
    private var causes: [String: [RunningStep]] = [:]
    private var verified: Set<String> = []

    init(_ database: ShopService) { self.database = database }

    /// Makes the next observation check the running task again.
    mutating func forgetVerifications() { verified = [] }

    func isVerified(in cluster: ObservedCluster) -> Bool {
        isAbandoned || cluster.liveTasks(of: database).allSatisfy { verified.contains($0.id) }
    }

    mutating func observe(
        _ cluster: ObservedCluster,
        during steps: [RunningStep],
        lostNode: String?,
        on testbed: any Testbed
    ) throws(GuaranteeViolation) {
        if lostNode != nil, lostNode == home { isAbandoned = true }
        guard !isAbandoned else { return }
        for task in cluster.tasks(of: database) where task.node != nil && causes[task.id] == nil {
            causes[task.id] = steps
        }

        let live = cluster.liveTasks(of: database).filter { cluster.node(of: $0)?.name != lostNode }
        for task in live where !verified.contains(task.id) {
            guard let node = cluster.node(of: task)?.name else { continue }
            usedNodes.insert(node)
            CheckTally.count(.secondWriter)
            if live.count > 1, task.id == live.last?.id {
                return try blame(
                    .secondWriter,
                    "\(database.name) runs \(live.count) tasks",
                    on: task
                )
            }
            switch testbed.missingWrites(of: database, on: node) {
            case .unknown: continue
            case .complete:
                CheckTally.count(.missingData)
                verified.insert(task.id)
                home = node
            case .missing(let text):
                CheckTally.count(.missingData)
                let detail = "\(database.name): \(text). Its data is on \(home ?? "another node")."
                return try blame(.missingData, detail, on: task)
            }
        }
    }

    private mutating func blame(
        _ check: GuaranteeViolation.Check,
        _ detail: String,
        on task: ObservedCluster.Task
    ) throws(GuaranteeViolation) {
        let steps = causes[task.id] ?? []
        isAbandoned = true
        let excuses = steps.compactMap(excuse(by:))
        guard let excuse = steps.isEmpty ? "no command" : excuses.first else {
            throw GuaranteeViolation(check, during: steps, detail)
        }
        CheckTally.excuse(check, excuse)
    }

    private func excuse(by running: RunningStep) -> String? {
        if running.step.subcommand == nil { return "another client" }
        return running.step.has(.acceptsDataLoss) ? "--accept" : nil
    }
}
