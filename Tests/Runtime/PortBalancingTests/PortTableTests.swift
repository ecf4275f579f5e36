import Basics
import PortBalancing
import SwarmModel
import SwarmStore
import Testing

/// Tests the mapping from published ports to replicas, which is derived from cluster state alone.
@Suite struct PortTableTests {
    private var store: Store
    private var random = SeededGenerator(seed: 3)
    private var endpoints: [TaskID: [ReplicaReport.Endpoint]] = [:]

    init() {
        store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        store.beginTransaction()
    }

    private mutating func service(_ name: String, _ ports: [PortConfig]) -> Service {
        let spec = ServiceSpec(name: name, endpoint: EndpointSpec(ports: ports))
        var service = Service(id: ServiceID(using: &random), spec: spec)
        service.endpoint = Endpoint(spec: EndpointSpec(ports: ports), ports: ports)
        store.put(service)
        return service
    }

    /// Adds a task whose port 80 is mapped to a local port.
    @discardableResult
    private mutating func task(
        of service: Service,
        _ slot: Int,
        at localPort: UInt32?,
        _ state: TaskState = .running,
        desired: TaskState = .running
    ) -> TaskID {
        var task = SwarmTask(
            id: TaskID(using: &random),
            service: service,
            slot: slot,
            desiredState: desired,
            now: .zero
        )
        task.endpoint = service.endpoint
        _ = task.observe(TaskStatus(state: state))
        store.create(task)
        if let localPort {
            endpoints[task.id] = [.init(port: 80, address: "127.0.0.1", localPort: localPort)]
        }
        return task.id
    }

    private func ports(_ number: UInt32) -> [UInt32]? {
        PortTable(store, endpoints: endpoints).backends[ListeningPort(number)]?.map(\.port)
    }

    @Test mutating func `lists running tasks with desired state running, in slot order`() {
        let web = service("web", [PortConfig(targetPort: 80, publishedPort: 8_080)])
        task(of: web, 2, at: 1_002)
        task(of: web, 1, at: 1_001)
        task(of: web, 3, at: 1_003, desired: .shutdown)
        task(of: web, 4, at: 1_004, .starting)
        task(of: web, 5, at: nil)
        #expect(ports(8_080) == [1_001, 1_002])
    }

    @Test mutating func `a port without replicas stays in the table`() {
        _ = service("web", [PortConfig(targetPort: 80, publishedPort: 8_080)])
        #expect(ports(8_080) == [])
        #expect(ports(8_081) == nil)
    }

    @Test mutating func `a host-mode port routes to its task under the assigned number`() {
        let port = PortConfig(targetPort: 80, publishMode: .host)
        let agent = service("agent", [port])
        let id = task(of: agent, 1, at: 1_001)
        #expect(PortTable(store, endpoints: endpoints).backends.isEmpty)
        var chosen = port
        chosen.publishedPort = 32_768
        _ = store.update(id) { task in
            task.status.hostPorts = [chosen]
            return true
        }
        #expect(ports(32_768) == [1_001])
    }

    @Test mutating func `does not route a published port to a replica's other port`() {
        let web = service("web", [PortConfig(targetPort: 443, publishedPort: 8_443)])
        task(of: web, 1, at: 1_001)
        #expect(ports(8_443) == [])
    }
}
