import Basics
import ContainerShell
package import SwarmModel

// A container's runtime environment: ports, names, links and the files that the engine writes.
extension MachineEngine {
    /// For `--network container:NAME`, checks that the other container is running.
    func checkShared(_ container: StandaloneContainer) throws(EngineError) {
        let mode = container.networkMode
        guard mode.hasPrefix("container:") else { return }
        let name = String(mode.dropFirst("container:".count))
        let other = try self.container(name)
        guard other.isRunning else {
            throw .conflict(
                "cannot join network of a non running container: \(other.id)"
            )
        }
    }

    /// Returns the container whose network stack a container uses, which is usually the container
    /// itself.
    package func networkOwner(of id: ContainerID) -> StandaloneContainer? {
        guard let container = containers[id] else { return nil }
        guard container.networkMode.hasPrefix("container:") else { return container }
        return try? find(String(container.networkMode.dropFirst("container:".count)))
    }

    // MARK: - Ports

    private static let shortLived = 32_768...60_999

    /// Allocates the published ports of a container that is about to start.
    func published(
        of container: StandaloneContainer,
        _ taken: Set<Int>
    ) throws(EngineError) -> [PublishedPort] {
        guard container.endpoints.contains(where: { !["none", "host"].contains($0.network) }) else {
            return []
        }
        var used = Set(containers.values.flatMap(\.ports).map { "\($0.hostPort)/\($0.transport)" })
        used.formUnion(taken.map { "\($0)/tcp" })
        var ports: [PublishedPort] = []
        var bindings = container.host["PortBindings"]?.members ?? []
        if container.host.flag("PublishAllPorts") {
            for member in container.config["ExposedPorts"]?.members ?? []
            where !bindings.contains(where: { $0.key == member.key }) {
                bindings.append(.init(key: member.key, value: [["HostIp": "", "HostPort": ""]]))
            }
        }
        for member in bindings {
            let parts = member.key.split(separator: "/").map(String.init)
            let transport = parts.count > 1 ? parts[1] : "tcp"
            guard let port = Int(parts.first ?? ""), (1...65_535).contains(port) else {
                throw .wrong("invalid port specification: \"\(member.key)\"")
            }
            let requests =
                member.value.elements.isEmpty ? [["HostPort": ""]] : member.value.elements
            for options in requests {
                let address = options["HostIp"]?.text ?? ""
                let text = options["HostPort"]?.text ?? ""
                let range = text.split(separator: "-").compactMap { Int($0) }
                guard text.isEmpty || !range.isEmpty, range.allSatisfy({ $0 <= 65_535 }) else {
                    throw .wrong("invalid port specification: \"\(text)\"")
                }
                let first = range.first ?? 0
                let choices = first == 0 ? Self.shortLived : first...max(first, range.last ?? first)
                guard let free = choices.first(where: { !used.contains("\($0)/\(transport)") })
                else {
                    let location = address.isEmpty ? "0.0.0.0" : address
                    throw EngineError(
                        status: 500,
                        message: "driver failed programming external connectivity on endpoint "
                            + "\(container.name): Bind for \(location):\(first) failed: port is "
                            + "already allocated"
                    )
                }
                used.insert("\(free)/\(transport)")
                for location in address.isEmpty ? ["0.0.0.0", "::"] : [address] {
                    ports.append(
                        PublishedPort(
                            port: port,
                            transport: transport,
                            address: location,
                            hostPort: free
                        )
                    )
                }
            }
        }
        return ports
    }

    // MARK: - Names

    /// Resolves a name on the local networks that a container is connected to.
    package func addresses(of name: String, seenFrom id: ContainerID) -> [String] {
        guard let client = networkOwner(of: id) else { return [] }
        let desired = name.lowercased()
        if let line = hostLines(of: client).first(where: { $0.names.contains(desired) }) {
            return [line.address]
        }
        for endpoint in client.endpoints where !endpoint.id.isEmpty {
            guard endpoint.attachment != nil || network(endpoint.networkID)?.hasNames == true else {
                continue
            }
            var names = [desired]
            let tail = "." + endpoint.network.lowercased()
            if desired.hasSuffix(tail) { names.append(String(desired.dropLast(tail.count))) }
            for link in endpoint.wishes.texts("Links") {
                let parts = link.split(separator: ":").map { $0.lowercased() }
                if parts.count == 2, names.contains(parts[1]) { names.append(parts[0]) }
            }
            let found = members(of: endpoint.networkID).filter { member in
                let own = Self.names(of: member.container, on: member.endpoint)
                return own.contains { names.contains($0.lowercased()) }
            }
            if !found.isEmpty { return found.map(\.endpoint.address) }
        }
        return []
    }

    /// Returns a container's DNS names on a network, starting with its own name.
    package static func names(
        of container: StandaloneContainer,
        on endpoint: ContainerEndpoint
    ) -> [String] {
        var seen: Set<String> = []
        return
            ([container.name] + endpoint.aliases + [
                container.id.short, container.config.text("Hostname"),
            ])
            .filter { !$0.isEmpty && seen.insert($0).inserted }
    }

    /// Returns the containers linked to a container on the default bridge, with their aliases.
    private func links(of container: StandaloneContainer) -> [(
        alias: String, container: StandaloneContainer
    )] {
        container.host.texts("Links").compactMap { link in
            let parts = link.split(separator: ":").map(String.init)
            let alias = parts.last?.split(separator: "/").last.map(String.init) ?? ""
            guard let name = parts.first, let other = try? find(name) else { return nil }
            return (alias, other)
        }
    }

    /// Returns the environment of a container's process, including the variables from its links.
    package func environment(of id: ContainerID) -> [String] {
        guard let container = containers[id] else { return [] }
        // A variable without a value is unset.
        var lines = container.config.texts("Env").filter { $0.contains("=") }
        let names = Set(lines.map { $0.prefix { $0 != "=" } })
        if !names.contains("PATH") {
            lines.insert("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", at: 0)
        }
        if !names.contains("HOSTNAME") {
            lines.append("HOSTNAME=" + container.config.text("Hostname"))
        }
        if container.isTerminal, !names.contains("TERM") { lines.append("TERM=xterm") }
        for (alias, other) in links(of: container) {
            let prefix = alias.uppercased().map { $0.isLetter || $0.isNumber ? $0 : "_" }
            let address = other.endpoints.first { $0.network == "bridge" }?.address ?? ""
            lines.append("\(String(prefix))_NAME=/\(container.name)/\(alias)")
            for port in (other.config["ExposedPorts"]?.members ?? []).map(\.key).sorted() {
                let parts = port.split(separator: "/")
                guard parts.count == 2 else { continue }
                let name = "\(String(prefix))_PORT_\(parts[0])_\(parts[1].uppercased())"
                lines.append("\(name)=\(parts[1])://\(address):\(parts[0])")
                lines.append("\(name)_ADDR=\(address)")
                lines.append("\(name)_PORT=\(parts[0])")
            }
            for line in other.config.texts("Env") where !line.hasPrefix("PATH=") {
                lines.append("\(String(prefix))_ENV_\(line)")
            }
        }
        return lines
    }

    // MARK: - Files

    private struct HostLine {
        let address: String
        let names: [String]
    }

    private func hostLines(of container: StandaloneContainer) -> [HostLine] {
        var lines = [HostLine(address: "127.0.0.1", names: ["localhost"])]
        for host in container.host.texts("ExtraHosts") {
            guard let colon = host.firstIndex(of: ":") else { continue }
            let address = String(host[host.index(after: colon)...])
            let gateway = container.endpoints.first { !$0.gateway.isEmpty }?.gateway ?? "172.17.0.1"
            lines.append(
                HostLine(
                    address: address == "host-gateway" ? gateway : address,
                    names: [host[..<colon].lowercased()]
                )
            )
        }
        for (alias, other) in links(of: container) {
            guard
                let endpoint = other.endpoints.first(where: {
                    $0.network == "bridge" && !$0.address.isEmpty
                })
            else { continue }
            lines.append(
                HostLine(
                    address: endpoint.address,
                    names: [alias.lowercased(), other.id.short, other.name.lowercased()]
                )
            )
        }
        let name = container.config.text("Hostname").lowercased()
        for endpoint in container.endpoints where !endpoint.address.isEmpty {
            lines.append(HostLine(address: endpoint.address, names: [name]))
        }
        return lines
    }

    /// Writes `/etc/hostname`, `/etc/hosts` and `/etc/resolv.conf` in a container.
    mutating func writeEngineFiles(_ id: ContainerID, at now: WallTime) {
        guard let container = containers[id], let owner = networkOwner(of: id),
            container.files.entry(at: "/etc")?.isDirectory == true
        else { return }
        let hosts = hostLines(of: owner).map {
            $0.address + "\t" + $0.names.joined(separator: " ") + "\n"
        }
        let hasNames = owner.endpoints.contains {
            $0.attachment != nil || network($0.networkID)?.hasNames == true
        }
        let own = owner.host.texts("Dns")
        let servers = hasNames ? ["127.0.0.11"] : own.isEmpty ? ["192.0.2.53"] : own
        let search = owner.host.texts("DnsSearch")
        let resolver =
            (search.isEmpty ? "" : "search " + search.joined(separator: " ") + "\n")
            + servers.map { "nameserver \($0)\n" }.joined() + (hasNames ? "options ndots:0\n" : "")
        let texts = [owner.config.text("Hostname") + "\n", hosts.joined(), resolver]
        for (path, text) in zip(StandaloneContainer.engineFiles, texts) {
            let entry = FileTree.Entry(.file(Array(text.utf8)), modified: now)
            try? containers[id]?.files.graft(FileTree.Branch(entry), at: path)
        }
    }
}
