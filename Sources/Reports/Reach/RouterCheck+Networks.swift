import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

// Traefik uses a task's address on the network that is named, or else on any of its networks.
// Source: Traefik 3.7, `getIPAddress` in `pkg/provider/docker/config.go`.
extension RouterCheck {
    var networkMistake: Mistake? {
        let (spec, name) = (route.spec, proxy.spec.name)
        // The proxy reaches each of its own addresses.
        if spec.name == name { return nil }
        // A task in its node's own network namespace can reach more than its spec shows.
        guard route.labels.port(of: router) != nil,
            !(networks(of: spec) + networks(of: proxy.spec)).contains(where: \.spec.isNodeLocal)
        else { return nil }
        let shared = spec.networks(sharedWith: proxy.spec)
        let ingress = spec.usesIngress ? swarm.store.ingressNetwork?.id : nil
        let attached = spec.task.networks.map(\.target) + [ingress].compactMap(\.self)
        let wanted = proxy.network(for: route.labels)
        let chosen = attached.first { wanted != nil && swarm.store.network($0)?.name == wanted }
        let candidates = chosen.map { [$0] } ?? attached
        // The ingress network passes connections to published ports.
        let mayUseIngress = proxy.spec.usesIngress && candidates.contains { $0 == ingress }
        if shared.isEmpty {
            return repair("Traefik (\(name)) shares no network with it", isCertain: !mayUseIngress)
        }
        if candidates.allSatisfy(shared.contains) { return nil }
        guard let wanted else {
            // A file can set the default network.
            guard proxy.isConfigKnown else { return nil }
            return repair(
                "it has several networks and no \(networkLabel) label, so Traefik (\(name)) can choose one that the proxy is not on",
                isCertain: false
            )
        }
        if chosen != nil {
            return repair(
                "Traefik (\(name)) uses its address on network \(wanted), which the proxy is not on",
                isCertain: !mayUseIngress
            )
        }
        // An engine does not list the networks host and bridge.
        guard networks(of: spec).count == spec.task.networks.count else { return nil }
        return repair(
            "it has no network named \(wanted), so Traefik (\(name)) can choose one that the proxy is not on",
            isCertain: false
        )
    }

    private var networkLabel: String {
        let usesDocker = route.labels.settings.keys.contains { $0.hasPrefix("docker.") }
        return usesDocker || proxy.isOld ? "traefik.docker.network" : "traefik.swarm.network"
    }

    private func repair(_ text: LocalizedText, isCertain: Bool) -> Mistake {
        let own = networks(of: route.spec).map(\.id)
        let wanted = proxy.network(for: route.labels)
        let usable = networks(of: proxy.spec).filter { !apiNetworks.contains($0.id) }
        let choices =
            [usable.filter { own.contains($0.id) }, usable.filter { $0.name == wanted }]
            .first { !$0.isEmpty } ?? usable
        guard let network = choices.first else {
            let advice: LocalizedText = "attach both services to one overlay network"
            return Mistake(text: text, advice: advice, isCertain: isCertain)
        }
        guard choices.count == 1 else {
            let names = Amount.list(choices.map(\.name).sorted())
            let advice: LocalizedText =
                "use one of these networks, and name it in the label \(networkLabel): \(names)"
            return Mistake(text: text, advice: advice, isCertain: false)
        }
        return Mistake(
            text: text,
            advice: "route it over the proxy's network \(network.name)",
            isCertain: isCertain,
            label: wanted == network.name ? nil : KeyEdit(name: networkLabel, value: network.name),
            addedNetwork: own.contains(network.id) ? nil : network
        )
    }

    /// The networks of the service that gives the proxy the Docker API, which no application may join.
    private var apiNetworks: [NetworkID] {
        let words = (proxy.option("endpoint") ?? "").split { "/:.".contains($0) }.map(String.init)
        guard words.first != "unix" else { return [] }
        return swarm.routes.map(\.spec).flatMap { spec in
            spec.task.networks.filter {
                ([spec.name, spec.task.container.hostname] + $0.aliases)
                    .contains(where: words.contains)
            }
        }.map(\.target)
    }

    private func networks(of spec: ServiceSpec) -> [Network] {
        spec.task.networks.compactMap { swarm.store.network($0.target) }
    }
}
