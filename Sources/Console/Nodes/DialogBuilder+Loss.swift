import Basics
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// Names the services of which nothing takes over from some nodes.
    ///
    /// - Parameters:
    ///   - nodes: those that are lost.
    ///   - areRemoved: whether they go for good; a job waits for one that is only down (JOB-2).
    ///   - contents: the box's.
    /// - Returns: how many tasks are replaced elsewhere.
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
            contents.warn("tasks of jobs are not replaced: \(Amount.list(jobs.sorted()))")
        }
        if !global.isEmpty {
            contents.say(
                "Global tasks stop here and are not replaced: \(Amount.list(global.sorted()))"
            )
        }
        // A job fills a place by itself, too (JOB-8).
        let unreplaced = UnreplacedTasks(replicas.filter { $0.jobIteration == nil }, in: store)
        unreplaced.warn(&contents)
        return replicas.count { !unreplaced.never.contains($0.serviceName) }
    }
}
