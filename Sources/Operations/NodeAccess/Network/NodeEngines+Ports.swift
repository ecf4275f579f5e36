import Basics
import ClusterSession
import EngineClient
import NodeCalls
import Operations
import Stacks
import SwarmModel
import SwarmStore

// Probes the ports that are routed or published.
extension NodeEngines {
    nonisolated func probePorts(
        on networks: [Network],
        from sources: Set<NodeID>,
        image: String,
        into report: inout NetworkReport
    ) async {
        let members = NetworkMembership(await session.snapshot().store)
        let tests = PortTest.plan(networks, from: sources, members)
        let results = await tests.mapAtOnce(atMost: Self.parallelProbes) {
            test -> Result<PortTest.Cause?, EngineError> in
            do throws(EngineError) {
                return .success(try await self.cause(of: test, image: image))
            } catch {
                return .failure(error)
            }
        }
        let store = await session.snapshot().store
        for (test, result) in zip(tests, results) {
            let tasks = [test.task, test.source?.task].compactMap(\.self)
            guard tasks.allSatisfy({ store.task($0.id)?.isServing == true }) else { continue }
            switch result {
            case .success(let cause): report.add(test, closedBy: cause)
            case .failure(let error):
                if let node = test.task.nodeID { report.unprobed[node] = error.message }
            }
        }
    }

    private nonisolated func cause(of test: PortTest, image: String) async throws(EngineError)
        -> PortTest.Cause?
    {
        if let source = test.source {
            let proxy = try await probeContainer(in: source.task, image: image)
            if try await proxy.connect(to: test, on: source.network) { return nil }
        }
        let listeners = try await probeContainer(in: test.task, image: image).listeners()
        return test.cause(listeners: listeners)
    }

    nonisolated func probeContainer(in task: SwarmTask, image: String) async throws(EngineError)
        -> ProbeContainer
    {
        let (engine, container) = try await container(of: task.id)
        try await ensureImage(image, on: engine)
        return ProbeContainer(engine: engine, image: image, task: container)
    }
}
