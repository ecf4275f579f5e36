import Basics
import ClusterSession
import ContainerShell
import Machines
import SwarmModel
import SwarmStore
import SwarmWorld

// Handles the requests, such as DNS lookups and HTTP, that a simulated container's processes make.
extension EngineHost {
    func response(_ question: ShellQuestion, from id: ContainerID) async -> ShellOutput {
        switch question {
        case .lookUp(let name):
            guard isConnected(id) else {
                return .error(
                    "nslookup: can't connect to remote host: Network is unreachable\n",
                    code: 1
                )
            }
            return ShellResponses.lookUp(name, await resolve(name, from: id))
        case .address(let name):
            let answer = await resolve(name, from: id)
            if let first = answer.records.first { return .out(first.address) }
            return .error(answer.note, code: 1)
        case .echo(let address):
            let isThere = await isReachable(address, from: id)
            return ShellOutput(code: isThere ? 0 : 1)
        case .fetch(let fetch): return await self.fetch(fetch, from: id)
        case .secret: return .error("no secret is mounted here", code: 1)
        case .signalFirst(let number):
            if number == 9 {
                // The kernel does not deliver even SIGKILL to a container's PID 1 from inside the
                // container.
                return ShellOutput()
            }
            processes.send(.signal(number), to: id.description)
            return ShellOutput()
        }
    }

    private func isConnected(_ id: ContainerID) -> Bool {
        guard let owner = engine.networkOwner(of: id) else { return false }
        return owner.networkMode == "host"
            || owner.endpoints.contains { !$0.address.isEmpty || $0.network == "host" }
    }

    /// Resolves a name on the machine's local networks first, then on the swarm's networks.
    private func resolve(_ name: String, from id: ContainerID) async -> NameAnswer {
        if InternetAddress(name) != nil {
            return NameAnswer(.container, [.init(address: name, owner: .host, name: name)])
        }
        let own = engine.addresses(of: name, seenFrom: id)
        if !own.isEmpty {
            return NameAnswer(.container, own.map { .init(address: $0, owner: .host, name: name) })
        }
        guard let host = context.host, let owner = engine.networkOwner(of: id) else {
            return NameAnswer(.unknown)
        }
        var last = NameAnswer(.unknown, note: "no such name in the simulated networks")
        for attachment in owner.endpoints.compactMap(\.attachment) {
            let query = NameQuery(name, from: attachment)
            guard let answer = try? await HostSession(host).resolve(query) else { continue }
            if !answer.records.isEmpty { return answer }
            last = answer
        }
        let machine = await host.snapshot().store.node(atHost: name)
        if let machine, isConnected(id) {
            return NameAnswer(
                .container,
                [.init(address: machine.status.address, owner: .host, name: name)]
            )
        }
        return last
    }

    private func isReachable(_ address: String, from id: ContainerID) async -> Bool {
        if address.hasPrefix("127.") { return true }
        guard isConnected(id), let owner = engine.networkOwner(of: id) else { return false }
        let networks = Set(owner.endpoints.map(\.networkID))
        let others = context.host?.stateCache.containers.values.flatMap { $0 } ?? []
        let isNeighbour = others.contains { container in
            container.endpoints.contains {
                $0.address == address && networks.contains($0.networkID)
            }
        }
        if isNeighbour || owner.endpoints.contains(where: { $0.gateway == address }) { return true }
        guard let snapshot = await context.host?.snapshot() else { return false }
        if owner.endpoints.contains(where: { $0.attachment != nil }) {
            return snapshot.store.hasOwner(ofAddress: address)
        }
        return snapshot.store.nodes.contains { $0.status.address == address }
    }

    // MARK: - HTTP requests

    private func fetch(_ fetch: ShellFetch, from id: ContainerID) async -> ShellOutput {
        guard let host = context.host, let owner = engine.networkOwner(of: id) else {
            return ShellOutput(code: 1)
        }
        let answer = await resolve(fetch.host, from: id)
        let address = answer.records.first?.address ?? ""
        let port = fetch.port ?? 80
        let target = RequestTarget.name(fetch.host, port: port, from: TaskID(digits: .zero))
        if let server = await server(at: address, port, for: owner) {
            var report = RequestReport(target, count: 1, entry: NodeID(digits: .zero))
            let image = engine.images[server.imageID]?.origin ?? server.image
            let info = await HostSession(host).image(named: image)
            let path = fetch.path.prefix { $0 != "?" }
            let page = info?.responses.first { $0.path == path }
            guard !(info?.exposedPorts.isEmpty ?? true), server.isRunning else {
                report.failure = .refused("no process is listening on that port")
                return ShellResponses.fetch(fetch, report, body: nil)
            }
            report.traces = [
                .init(
                    task: TaskID(digits: .zero),
                    node: NodeID(digits: .zero),
                    address: address,
                    status: page?.status ?? 200
                )
            ]
            return ShellResponses.fetch(fetch, report, body: page?.body)
        }
        return await fetchFromSwarm(fetch, address, port, owner, host)
    }

    /// Returns the standalone container that serves an address, which is its own IP address or its
    /// machine's with a published port.
    private func server(
        at address: String,
        _ port: UInt32,
        for client: StandaloneContainer
    ) async -> StandaloneContainer? {
        if address.hasPrefix("127.") { return client }
        guard !address.isEmpty, let host = context.host else { return nil }
        let networks = Set(client.endpoints.map(\.networkID))
        let all = host.stateCache.containers
        let neighbour = all.values.flatMap { $0 }.first { container in
            container.endpoints.contains {
                $0.address == address && networks.contains($0.networkID)
            }
        }
        if let neighbour { return neighbour }
        let node = await host.snapshot().store.nodes.first { $0.status.address == address }
        let isGateway = client.endpoints.contains { $0.gateway == address }
        let machine = node?.description.hostname ?? (isGateway ? engine.machine : "")
        return all[machine]?.first { container in
            container.ports.contains { $0.hostPort == Int(port) && $0.transport == "tcp" }
        }
    }

    private func fetchFromSwarm(
        _ fetch: ShellFetch,
        _ address: String,
        _ port: UInt32,
        _ owner: StandaloneContainer,
        _ host: ClusterHost
    ) async -> ShellOutput {
        let node = await host.snapshot().store.nodes.first { $0.status.address == address }
        let attachment = owner.endpoints.compactMap(\.attachment).first
        let target: RequestTarget? =
            node.map { .published(node: $0.id, port: port) }
            ?? attachment.map { .name(fetch.host, port: fetch.port, from: $0) }
        if let target, let report = (try? await host.perform(.request(target, count: 1)))?.requests
        {
            let store = await host.snapshot().store
            let task = report.traces.first.flatMap { store.task($0.task) }
            let path = fetch.path.prefix { $0 != "?" }
            let info = task == nil ? nil : await HostSession(host).image(named: task?.image ?? "")
            return ShellResponses.fetch(
                fetch,
                report,
                body: info?.responses.first { $0.path == path }?.body
            )
        }
        var report = RequestReport(
            .name(fetch.host, port: port, from: TaskID(digits: .zero)),
            count: 1,
            entry: NodeID(digits: .zero)
        )
        report.failure =
            address.isEmpty
            ? .unknownName("no such name in the simulated networks")
            : .refused("no simulated service is listening on that address and port")
        return ShellResponses.fetch(fetch, report, body: nil)
    }
}

extension ClusterHost {
    /// Returns the standalone containers that have this name on the given swarm networks.
    func singleContainers(called name: String, on networks: [NetworkID]) -> [NameAnswer.Record] {
        let desired = name.lowercased()
        for network in networks.map(\.description) {
            var records: [NameAnswer.Record] = []
            for container in stateCache.containers.values.flatMap({ $0 }) {
                for endpoint in container.endpoints
                where endpoint.networkID == network && !endpoint.id.isEmpty {
                    let names = MachineEngine.names(of: container, on: endpoint)
                    guard names.contains(where: { $0.lowercased() == desired }) else { continue }
                    records.append(
                        .init(address: endpoint.address, owner: .host, name: container.name)
                    )
                }
            }
            if !records.isEmpty { return records }
        }
        return []
    }
}
