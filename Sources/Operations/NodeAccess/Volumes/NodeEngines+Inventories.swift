package import Basics
import ClusterSession
import EngineClient
package import Operations
import Stacks
import SwarmModel
import SwarmStore

extension NodeEngines {
    /// A node that does not respond within this time counts as unknown.
    private static let inventoryTimeout = Duration.seconds(5)

    /// The volumes and containers of each node that responds.
    package func inventories() async -> NodeInventories {
        let nodes = await session.snapshot().store.nodes.filter { $0.status.state == .ready }
        return await inventories(of: nodes.map(\.id), timeout: Self.inventoryTimeout)
    }

    package func inventories(of nodes: [NodeID], timeout: Duration) async -> NodeInventories {
        if let copied = await session.snapshot().copiedInventories { return copied }
        return await readEach(nodes, timeout: timeout) { node, engine in
            try await engine.inventory(of: node)
        }
    }

    /// The size of each volume on these nodes, for which an engine reads all its files.
    package func volumeSizes(on nodes: [NodeID]) async -> [NodeID: [String: Int64]] {
        await readEach(nodes) { _, engine in
            try await DiskUsageReader(engine: engine).volumeSizes().bytes
        }
    }

    private func readEach<Value: Sendable>(
        _ nodes: [NodeID],
        timeout: Duration = inventoryTimeout,
        _ read: @escaping @Sendable (NodeID, EngineConnection) async throws -> Value
    ) async -> [NodeID: Value] {
        let deadline = ContinuousClock.now + timeout
        let values = await nodes.mapAtOnce(atMost: 16) { node -> Value? in
            await lastReport(until: deadline) { report in
                if let value = try? await read(node, self.engine(of: node)) { report(value) }
            }
        }
        return Dictionary(zip(nodes, values)) { first, _ in first }.compactMapValues(\.self)
    }
}
