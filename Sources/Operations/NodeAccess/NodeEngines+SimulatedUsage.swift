import ClusterSession
import ServerAPI
import NodeCalls
import SwarmModel
import SwarmStore

extension NodeEngines {
    /// Reports the usage of containers that are simulated in this process until canceled.
    ///
    /// Serving their engines only for the gauges would exceed the budgets for idle CPU and memory.
    func watch(_ call: UsageCall, on machines: any MachineSession, report: (NodeReply) -> Void)
        async
    {
        var hasSamples = false
        while true {
            let snapshot = await session.snapshot()
            var reply = UsageReply()
            for case (let node?, let tasks) in Dictionary(
                grouping: call.tasks(in: snapshot.store),
                by: \.nodeID
            ) {
                guard let machine = await machines.machine(of: node), machine.isPoweredOn else {
                    reply.rejections[node] = EngineError(
                        status: 503,
                        message: "the machine is powered off (simulated)"
                    )
                    continue
                }
                let view = EngineView(snapshot, machine: "", node: node)
                for task in tasks {
                    guard
                        let statistics = ContainerView(task, machine, view)?.use.statistics(
                            after: .nothing
                        ),
                        let reading = UsageReading(statistics)
                    else { continue }
                    reply.measured.append(.init(task: task, node: node, reading: reading))
                }
            }
            report(.usage(reply))
            // A rate needs two samples, so the first pause is short.
            let pause = hasSamples ? UsageSampler.backgroundRest : .seconds(1)
            hasSamples = true
            guard (try? await Task.sleep(for: pause)) != nil else { return }
        }
    }
}
