package import Basics
package import SwarmModel

/// A service that runs Traefik, with the static configuration that its spec shows.
///
/// - Source: Traefik 3.7, `cmd/traefik/traefik.go` and `pkg/cli/loader_file.go`. Traefik reads only
///   the first that exists of a file, its flags and its variables.
package struct TraefikProxy: Sendable {
    package let spec: ServiceSpec
    /// The options by their lowercase names, or none if they can be in a file.
    private let options: [String: String]

    package init?(_ spec: ServiceSpec) {
        let container = spec.task.container
        let flags = Self.flags(in: container.command + container.args)
        let given = flags.isEmpty ? Self.variables(in: container.environment) : flags
        let hasProvider = given.keys.contains {
            $0.hasPrefix("providers.swarm") || $0.hasPrefix("providers.docker")
        }
        guard
            hasProvider || container.image.contains("traefik") && container.programName == "traefik"
        else { return nil }
        let paths = container.mounts.map(\.target) + container.configs.compactMap(\.file?.name)
        let hasFile =
            given["configfile"] != nil
            || paths.contains { $0.contains(/(^|\/)traefik\.(toml|ya?ml)$|^\/etc\/traefik\/?$/) }
        let isKnown = !hasFile && given.keys.contains { $0.hasPrefix("providers.") }
        self.spec = spec
        options = isKnown ? given : [:]
    }

    package var isConfigKnown: Bool { !options.isEmpty }
    package var mayReadServices: Bool { !isConfigKnown || isSwarmMode || has("providers.swarm") }
    package var mayReadContainers: Bool {
        !isConfigKnown || has("providers.docker") && !isSwarmMode
    }
    /// Whether it ignores `traefik.swarm` labels.
    package var isOld: Bool { isSwarmMode || TraefikLabel.isOldProxy(spec) }

    /// Returns an option of the provider that reads services.
    package func option(_ name: String) -> String? {
        options["providers.\(isSwarmMode ? "docker" : "swarm").\(name)"]
    }

    /// Whether it expects Docker's socket at a path that none of its mounts provides.
    package var lacksSocket: Bool {
        let endpoint = option("endpoint") ?? "unix:///var/run/docker.sock"
        guard isConfigKnown, endpoint.hasPrefix("unix://") else { return false }
        // /var/run is a link to /run.
        func resolved(_ path: some StringProtocol) -> [Substring] {
            let parts = String(path).split(separator: "/")
            return parts.starts(with: ["var", "run"]) ? Array(parts.dropFirst()) : parts
        }
        let socket = resolved(endpoint.trimmingPrefix("unix://"))
        return !spec.task.container.mounts.contains { socket.starts(with: resolved($0.target)) }
    }

    package func exposes(_ labels: TraefikLabels) -> Bool {
        if labels.settings["enable"] != nil { return labels.flag("enable") == true }
        return option("exposedbydefault").flatMap(TraefikLabels.flag) ?? true
    }

    /// Whether it can have one of the entry points that a router names.
    package func listens(for router: TraefikLabels.Definition) -> Bool {
        let names = router.list("entrypoints").map { $0.lowercased() }
        // Traefik adds the entry point `traefik` itself.
        return names.isEmpty || !has("entrypoints")
            || names.contains { $0 == "traefik" || has("entrypoints.\($0)") }
    }

    /// Returns the name of the network on which it looks for a service's addresses.
    package func network(for labels: TraefikLabels) -> String? {
        let label = isOld ? nil : labels.settings["swarm.network"]
        let name = label ?? labels.settings["docker.network"] ?? option("network")
        return name == "" ? nil : name
    }

    /// Traefik 2 has no Swarm provider, but a mode of its Docker provider.
    private var isSwarmMode: Bool { has("providers.docker.swarmmode") }

    private func has(_ section: String) -> Bool {
        options[section].map { TraefikLabels.flag($0) != false }
            ?? options.keys.contains { $0.hasPrefix(section + ".") }
    }

    private static func flags(in words: [String]) -> [String: String] {
        var flags: [String: String] = [:]
        for (word, next) in zip(words, words.dropFirst() + ["--"]) where word.hasPrefix("--") {
            let flag = KeyEdit(word)
            let name = (flag?.name ?? word).dropFirst(2).lowercased()
            flags[name] = flag?.value ?? (next.hasPrefix("-") ? "true" : next)
        }
        return flags
    }

    private static func variables(in environment: [String]) -> [String: String] {
        let prefix = "TRAEFIK_"
        let variables = environment.filter { $0.hasPrefix(prefix) }.compactMap { KeyEdit($0) }
        return variables.reduce(into: [:]) {
            $0[$1.name.dropFirst(prefix.count).lowercased().replacing("_", with: ".")] = $1.value
        }
    }
}

extension ServiceSpec {
    /// Whether the service likely passes requests on to others.
    package var isProxy: Bool {
        let ports = endpoint?.ports.map(\.publishedPort) ?? []
        if ports.contains(80) || ports.contains(443) || TraefikProxy(self) != nil { return true }
        let program = ports.isEmpty ? "" : task.container.programName ?? ""
        return ["caddy", "envoy", "haproxy", "nginx"].contains { program.hasPrefix($0) }
    }

    package func networks(sharedWith other: ServiceSpec) -> [NetworkID] {
        task.networks.map(\.target).filter(other.task.networks.map(\.target).contains)
    }

    package var usesIngress: Bool {
        endpoint?.ports.contains { $0.publishMode == .ingress } == true
    }
}
