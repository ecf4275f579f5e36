import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

extension Finding {
    /// Reports a service that needs a manager's Docker socket, and runs on a worker.
    static func aboutDockerSocket(of service: Service, in store: Store) -> Finding? {
        guard let use = DockerSocketUse(of: service.spec, in: store) else { return nil }
        let nodes = store.tasks(of: service.id).filter(\.isServing).compactMap(\.nodeID).uniqued()
        let workers = nodes.compactMap { store.node($0) }.filter { $0.role == .worker }
        guard !workers.isEmpty else { return nil }
        let names = Amount.list(workers.map(\.displayName))
        let step = toManager(service, from: workers, in: store)
        guard use == .readsSwarm else {
            let message: LocalizedText =
                "mounts the Docker socket on \(names), which is not a manager"
            let fix = Fix("if it reads the swarm, run it on a manager", step)
            return Self(.socket, .note, service, row: "", message, [fix])
        }
        let message: LocalizedText =
            "cannot read the swarm through the Docker socket, because \(names) is not a manager"
        let fix = Fix("run it on a manager", step)
        return Self(.socket, .failure, service, row: "needs a manager", message, [fix])
    }

    private static func toManager(_ service: Service, from workers: [Node], in store: Store)
        -> Fix.Step
    {
        let fits = store.nodes.contains {
            $0.role == .manager && $0.acceptsNewTasks && service.parsedConstraints.allMatch($0)
        }
        // A move would change the address of a host port, or leave a volume behind.
        let hasHostPort = service.spec.endpoint?.ports.contains { $0.publishMode == .host } == true
        let isTiedToNode =
            hasHostPort || !DataLocation(of: service, in: store, now: store.now).dataOnNode.isEmpty
        if fits, service.isGlobal || !isTiedToNode {
            return .change(service, .toManager)
        }
        return .promote(nodes: workers.map { store.argument(for: $0.id) })
    }
}
