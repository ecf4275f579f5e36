import Basics
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// Lists the services whose tasks are not replaced when nodes are lost.
    ///
    /// - Parameters:
    ///   - nodes: The lost nodes.
    ///   - areRemoved: Whether the nodes are removed. A job waits for a node that is only down
    ///     (JOB-2).
    ///   - contents: The dialog content to add to.
    /// - Returns: The number of tasks that are replaced on other nodes.
    @discardableResult
    func tellLoss(of nodes: [NodeID], areRemoved: Bool, _ contents: inout DialogContent) -> Int {
        var (replicas, global, jobs) = ([SwarmTask](), Set<String>(), Set<String>())
        for task in nodes.flatMap({ store.tasks(on: $0) }) where task.isLive && task.isWanted {
            switch store.service(task.serviceID)?.spec.mode {
            case .replicated: replicas.append(task)
            case .replicatedJob where areRemoved: replicas.append(task)
            case .replicatedJob, .globalJob: jobs.insert(task.serviceName)
            case .global: global.insert(task.serviceName)
            case nil: break
            }
        }
        if !jobs.isEmpty {
            contents.warn("job tasks are not replaced: \(Amount.list(jobs.sorted()))")
        }
        if !global.isEmpty {
            contents.say(
                "Global tasks stop here and are not replaced: \(Amount.list(global.sorted()))"
            )
        }
        // A job refills its slots regardless of the restart policy (JOB-8).
        let unreplaced = UnreplacedTasks(replicas.filter { $0.jobIteration == nil }, in: store)
        unreplaced.warn(&contents)
        return replicas.count { !unreplaced.never.contains($0.serviceName) }
    }
}
