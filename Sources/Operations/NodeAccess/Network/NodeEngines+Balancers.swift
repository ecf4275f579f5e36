import Basics
import ClusterSession
import EngineClient
import NodeCalls
import Operations
import Stacks
import SwarmModel
import SwarmStore

// Probes the virtual IPs and the ingress ports.
extension NodeEngines {
    static let parallelProbes = 16

    nonisolated func probeBalancers(
        of networks: [Network],
        from sources: Set<NodeID>,
        image: String,
        into report: inout NetworkReport
    ) async {
        let members = NetworkMembership(await session.snapshot().store)
        let tests = networks.flatMap { BalancerTest.plan($0, from: sources, members) }
        let results = await tests.mapAtOnce(atMost: Self.parallelProbes) {
            test -> Result<[BalancerTest.Target]?, EngineError> in
            do throws(EngineError) {
                return .success(try await self.deadTargets(of: test, image: image))
            } catch {
                return .failure(error)
            }
        }
        let store = await session.snapshot().store
        func isSteady(_ target: BalancerTest.Target) -> Bool {
            store.task(target.task.id)?.isServing == true
        }
        for (test, result) in zip(tests, results) {
            switch result {
            case .success(let dead?): report.add(test, dead: dead.filter(isSteady))
            case .failure(let error) where test.targets.allSatisfy(isSteady):
                report.unprobed[test.node] = error.message
            case .success, .failure: break
            }
        }
    }

    /// Returns the targets that accept no connection, or `nil` if no task listens on a port.
    private nonisolated func deadTargets(of test: BalancerTest, image: String)
        async throws(EngineError)
        -> [BalancerTest.Target]?
    {
        guard !test.network.spec.ingress else {
            let engine: EngineConnection
            do throws(UnreachedNode) { engine = try await link(to: test.node).connection } catch {
                throw EngineError(status: 503, message: "\(error)")
            }
            try await ensureImage(image, on: engine)
            let isOpen = try await ProbeContainer(engine: engine, image: image, task: nil)
                .connect(toPorts: test.targets.map(\.address))
            return test.targets.filter { isOpen[$0.address] == false }
        }
        for target in test.targets {
            let probe = try await probeContainer(in: target.task, image: image)
            guard let isOpen = try await probe.connect(to: target, on: test.network.id) else {
                continue
            }
            return isOpen ? [] : [target]
        }
        return nil
    }
}
