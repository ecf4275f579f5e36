import Basics
import ClusterSession
import Console
import ConsoleLoop
import Curses
import Hosting
import NodeAccess
import POSIX
import Reports
import SwarmModel

extension ConsoleRun {
    /// Prepares a tab with a simulated copy of another tab's cluster.
    ///
    /// Only values pass between the two.
    func startCopy(of original: SystemEnvironment, on screen: CursesScreen) async -> Result<
        ConsoleStart, EngineError
    > {
        let inventories = await original.engines.inventories()
        let snapshot = await original.session.snapshot()
        var zones: [NodeID: String] = [:]
        for (zone, nodes) in ClusterState(snapshot, receivedAt: .now).zonings.first ?? [:] {
            for node in nodes { zones[node.id] = zone }
        }
        do throws(EngineError) {
            let host = try await ClusterHost.open(
                copying: snapshot,
                named: snapshot.source.shortName,
                inventories: inventories,
                zones: zones
            )
            var start = await start(HostSession(host), on: screen, isForgotten: true)
            start.settings.startScreen = "rehearse"
            return .success(start)
        } catch {
            return .failure(error)
        }
    }
}
