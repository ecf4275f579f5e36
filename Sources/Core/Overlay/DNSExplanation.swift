import Basics
import SwarmModel
import SwarmStore

/// Explains why a name does not resolve from a given container.
struct DNSExplanation<Context: OverlayState> {
    private let context: Context
    private let client: EmbeddedDNS<Context>.Client
    private let networks: [Network]

    init(_ context: Context, client: EmbeddedDNS<Context>.Client, networks: [Network]) {
        self.context = context
        self.client = client
        self.networks = networks
    }

    private var store: Store { context.store }

    func failureReason(_ name: String) -> String {
        if InternetAddress(name) != nil { return "no container on these networks has this address" }
        let bare = name.hasPrefix("tasks.") ? String(name.dropFirst(6)) : name
        let candidates = store.services.filter { $0.hasName(bare) }
        if let service = candidates.first { return failureReason(service) }
        if let network = store.networks.first(where: { name.hasSuffix("." + $0.name.lowercased()) })
        {
            return """
                the name does not exist on \(network.name), or \(client.task.rowName) is not \
                attached to that network
                """
        }
        if let task = taskOfSlot(name) {
            return "slots have no DNS name: use the container name \(task.name), or "
                + "tasks.\(task.serviceName) for all tasks"
        }
        if networks.isEmpty {
            return "\(client.task.rowName) is not attached to a network that has DNS"
        }
        if name.contains(".") {
            return "the simulated cluster does not resolve external names"
        }
        return "no service, alias or container has this name"
    }

    private func failureReason(_ service: Service) -> String {
        let desired = service.spec.task.networks.map(\.target)
        let common = networks.filter { desired.contains($0.id) }
        if let network = common.first {
            let tasks = store.tasks(of: service.id)
            if tasks.contains(where: { context.serves($0.id) }) {
                return "\(service.name)'s tasks on \(network.name) cannot be reached from here"
            }
            return "\(service.name) has no running, healthy task on \(network.name), so it "
                + "has no DNS record"
        }
        let names = desired.compactMap { store.network($0)?.name }
        if names.isEmpty {
            return "service \(service.name) is not attached to a user-defined network"
        }
        return "service \(service.name) is only on \(names.joined(separator: ", ")), and "
            + "\(client.task.rowName) is not attached there"
    }

    private func taskOfSlot(_ name: String) -> SwarmTask? {
        guard let dot = name.lastIndex(of: "."), let slot = Int(name[name.index(after: dot)...]),
            let service = store.services.first(where: { $0.name.lowercased() == name[..<dot] })
        else { return nil }
        return store.currentTask(of: service.id, in: .slot(slot))
    }
}

extension Service {
    /// Whether the service has this name, or this alias on any network.
    fileprivate func hasName(_ name: String) -> Bool {
        self.name.lowercased() == name
            || spec.task.networks.contains { $0.aliases.contains { $0.lowercased() == name } }
    }
}
