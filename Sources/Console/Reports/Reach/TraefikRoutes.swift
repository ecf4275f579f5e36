import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Finds the routes that Traefik's Swarm provider cannot serve, from the specs alone.
///
/// - Source: Traefik's manual for the Swarm provider ("Routing Configuration with Labels", "Port
///   Detection", `network` and `exposedByDefault`), and `pkg/provider/docker/config.go`, `getIPAddress`.
struct TraefikRoutes {
    private struct Proxy {
        let spec: ServiceSpec
        /// The provider options from its flags and variables, or none if they are in a file.
        let options: [String]

        init?(_ spec: ServiceSpec) {
            let container = spec.task.container
            guard container.image.contains("traefik"), container.programName == "traefik" else {
                return nil
            }
            self.spec = spec
            options = (container.command + container.args + container.environment).compactMap {
                word in
                let key = word.prefix { $0 != "=" }
                let name = key.lowercased().replacing("_", with: ".")
                return name.contains("providers.") ? name + word[key.endIndex...] : nil
            }
        }

        var isConfigKnown: Bool { !options.isEmpty }
        private func has(_ part: String) -> Bool {
            options.contains { $0.contains(part) && !$0.hasSuffix("\(part)=false") }
        }
        var readsServices: Bool { has("providers.swarm") || has("swarmmode") }
        var mayReadContainers: Bool {
            !isConfigKnown || has("providers.docker") && !has("swarmmode")
        }

        func value(of option: String) -> String? {
            options.last { $0.contains(".\(option)=") }.map {
                String($0.drop { $0 != "=" }.dropFirst())
            }
        }
    }

    private let specs: [ServiceSpec]
    private let store: Store
    private let proxies: [Proxy]
    private let mayReadContainers: Bool

    init(_ specs: [ServiceSpec], store: Store) {
        self.specs = specs
        self.store = store
        let all = specs.compactMap(Proxy.init)
        proxies = all.filter { $0.readsServices || !$0.isConfigKnown }
        mayReadContainers = all.contains(where: \.mayReadContainers)
    }

    var problems: [ReachProblem] {
        proxies.isEmpty
            ? [] : specs.filter { $0.mode.replicas != 0 && !$0.mode.isJob }.compactMap(problem)
    }

    /// The name of the Traefik service that routes to a service.
    func proxy(of spec: ServiceSpec) -> String? {
        Self.routerLabels(spec.labels).isEmpty
            ? nil : proxies.first { Self.sharedNetworks($0.spec, spec) != [] }?.spec.name
    }

    /// Traefik's labels with lowercase keys, or none if they define no enabled router.
    private static func routerLabels(_ labels: [String: String]) -> [String: String] {
        let own = labels.filter { $0.key.utf8.starts(with: "traefik.".utf8) }.map {
            ($0.key.lowercased(), $0.value)
        }
        let found = Dictionary(own) { first, _ in first }
        let isRouted =
            found.keys.contains { $0.contains(".routers.") }
            && found["traefik.enable"]?.lowercased() != "false"
        return isRouted ? found : [:]
    }

    private static func sharedNetworks(_ one: ServiceSpec, _ other: ServiceSpec) -> [NetworkID] {
        one.task.networks.map(\.target).filter(other.task.networks.map(\.target).contains)
    }

    private func problem(of spec: ServiceSpec) -> ReachProblem? {
        let labels = Self.routerLabels(spec.labels)
        if labels.isEmpty {
            guard spec.labels["traefik.enable"] != "false",
                !Self.routerLabels(spec.task.container.labels).isEmpty,
                !mayReadContainers
                    || !proxies.contains(where: \.isConfigKnown)
                        && specs.contains(where: { proxy(of: $0) != nil })
            else { return nil }
            return mistake(
                of: spec,
                "its Traefik labels are container labels, which the Swarm provider does not read",
                Fix("move the labels under deploy in the stack file, or add them with --label-add"),
                isCertain: !mayReadContainers
            )
        }
        let isHidden = proxies.allSatisfy {
            $0.value(of: "exposedbydefault")?.lowercased() == "false"
        }
        if isHidden, labels["traefik.enable"] == nil {
            let fix = Fix(
                "enable it",
                .change(spec, .label(KeyEdit(name: "traefik.enable", value: "true")))
            )
            return mistake(
                of: spec,
                "Traefik ignores it, because it lacks the label traefik.enable",
                fix
            )
        }
        if labels.keys.contains(where: { $0.hasSuffix(".server.url") }) { return nil }
        guard labels.keys.contains(where: { $0.hasSuffix(".server.port") }) else {
            return mistake(
                of: spec,
                "Traefik cannot detect its port, and no label sets one",
                Fix("name the port that the container listens on")
            )
        }
        // Traefik's own dashboard has a dummy port.
        return Proxy(spec) == nil ? networkProblem(of: spec, labels) : nil
    }

    private func networkProblem(of spec: ServiceSpec, _ labels: [String: String]) -> ReachProblem? {
        guard let proxy = proxies.first(where: { Self.sharedNetworks($0.spec, spec) != [] }) else {
            let proxy = proxies[0].spec
            let networks = proxy.task.networks.compactMap { store.network($0.target) }
            // A proxy in the node's own network namespace can reach more than its spec shows.
            if networks.contains(where: \.spec.isNodeLocal) { return nil }
            // One of several networks can be that of the Docker API.
            let name = networks.count == 1 ? networks[0].name : nil
            let fix = Fix(
                "attach it to a network of the proxy",
                name.map { [.change(spec, .addNetwork($0))] } ?? []
            )
            return mistake(of: spec, "Traefik (\(proxy.name)) shares no network with it", fix)
        }
        let shared = Self.sharedNetworks(proxy.spec, spec)
        let attached = spec.task.networks.map(\.target)
        guard shared.count < attached.count else { return nil }
        // Traefik 3 drops the route of a service that has labels with both prefixes.
        let usesDocker =
            labels.keys.contains { $0.hasPrefix("traefik.docker.") }
            || TraefikLabel.isOldProxy(proxy.spec)
        let key = usesDocker ? "traefik.docker.network" : "traefik.swarm.network"
        let wanted = labels[key] ?? proxy.value(of: "network")
        let chosen = attached.first { wanted != nil && store.network($0)?.name == wanted }
        // A forecast has networks whose names are unknown, and a file can set the default network.
        let isUnknown =
            wanted == nil ? !proxy.isConfigKnown : attached.contains { store.network($0) == nil }
        if chosen.map(shared.contains) ?? isUnknown { return nil }
        let name = shared.count == 1 ? store.network(shared[0])?.name : nil
        let fix = Fix(
            "choose the network of the proxy",
            name.map { [.change(spec, .label(KeyEdit(name: key, value: $0)))] } ?? []
        )
        let text: LocalizedText =
            if let wanted, chosen != nil {
                "Traefik uses its address on network \(wanted), which the proxy is not on"
            } else if let wanted {
                "it has no network named \(wanted) for \(key), so Traefik can choose one that the proxy is not on"
            } else {
                "it has several networks and no \(key) label, so Traefik can choose one that the proxy is not on"
            }
        return mistake(of: spec, text, fix, isCertain: chosen != nil)
    }

    private func mistake(
        of spec: ServiceSpec,
        _ text: LocalizedText,
        _ fix: Fix,
        isCertain: Bool = true
    ) -> ReachProblem {
        // With several proxies, the specs do not show which one is meant.
        let isProxyKnown = proxies.count == 1 && proxies[0].isConfigKnown
        let isKnown = isCertain && isProxyKnown
        return ReachProblem(
            step: isKnown ? .route : .uncertainRoute,
            service: spec.name,
            affected: [spec.name],
            text: text,
            fixes: [isProxyKnown ? fix : Fix(fix.title)]
        )
    }
}
