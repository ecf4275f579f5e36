import POSIX
import Basics
import ClusterSession
import Console
import NodeCalls
import Reports
import Stacks
import SwarmModel

// Reads the history and writes the report, which is too slow for the loop of the console.
extension EffectRunner {
    private static let recentPast = Duration.seconds(6 * 3_600)
    /// How long a report waits for the nodes, because one of them may be the cause of the incident.
    private static let nodeTimeout = Duration.seconds(10)

    func loadPastEvents(until end: Moment) async {
        let (snapshot, start) = (await session.snapshot(), end - Self.recentPast)
        let known = await session.pastEvents(since: snapshot.wallTime(of: start))
        let events = PastEvents(ClusterState(snapshot, receivedAt: .now), since: start, known)
            .events
        inbox.post(.pastEvents(events.filter { $0.moment <= end }))
    }

    func save(_ request: IncidentReport.Request, to destination: SaveDestination) async {
        var report = IncidentReport(
            request,
            in: ClusterState(await session.snapshot(), receivedAt: .now)
        )
        let details = await report.failedTasks.mapAtOnce(atMost: 8) { await postMortem(of: $0) }
        for (task, detail) in zip(report.failedTasks, details) { report.postMortems[task] = detail }
        inbox.post(.saved(environment.save(report.markdown, to: destination)))
    }

    private func postMortem(of task: TaskID) async -> PostMortem? {
        await lastReport(until: .now + Self.nodeTimeout) { report in
            await environment.ask(.postMortem(task)) {
                if case .postMortem(let reply) = $0 { report(reply) }
            }
        }
    }
}
