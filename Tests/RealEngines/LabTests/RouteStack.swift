import Foundation

/// A stack with one site for each combination of labels and networks, behind real Traefik proxies.
struct RouteStack {
    struct Proxy {
        let name: String
        let networks: [String]
        let options: [String]
    }

    struct Site {
        let name: String
        let networks: [String]
        let labels: [String]
        /// The proxies' port for the site, because a TCP router needs an entry point of its own.
        var port = 80
    }

    private static let enable = "enable=true"
    private static let rule = "http.routers.NAME.rule=Host(`NAME`)"
    private static let port = "http.services.NAME.loadbalancer.server.port=80"
    private static let secondPort = "http.services.NAME-b.loadbalancer.server.port=80"
    private static let tcp = [
        enable, "tcp.routers.NAME.rule=HostSNI(`*`)", "tcp.routers.NAME.entrypoints=NAME",
    ]
    private static let plain = [enable, rule, port]

    private static let labels: KeyValuePairs<String, [String]> = [
        "plain": plain,
        "office": plain + ["zone=office"],
        "mixedcase": [
            "enable=True", "http.routers.NAME.Rule=Host(`NAME`)",
            "http.services.NAME.loadBalancer.server.Port=80",
            "http.routers.NAME.middlewares=NAME", "http.middlewares.NAME.compress=true",
        ],
        "internal": plain + ["http.routers.NAME.service=ping@internal"],
        "hidden": [rule, port],
        "noport": [enable, rule],
        "unlinked": plain + [secondPort],
        "linked": plain + [secondPort, "http.routers.NAME.service=NAME-b@swarm"],
        "noservice": plain + ["http.routers.NAME.service=missing"],
        "nomiddleware": plain + ["http.routers.NAME.middlewares=missing"],
        "admin": plain + ["http.routers.NAME.entrypoints=admin"],
        "misspelled": [rule, port, "http.routers.NAME.entrypoint=web"],
        "oldprefix": plain + ["docker.lbswarm=false"],
        "lbswarm": plain + ["swarm.lbswarm=true"],
        "copied": plain,
        "tcp": tcp + ["tcp.services.NAME.loadbalancer.server.port=80"],
        "tcpnoport": tcp + [port],
    ]

    private static let networks: [(attached: [String], label: String?)] = [
        (["front"], nil), (["back"], nil), (["front", "back"], nil), (["front", "back"], "front"),
        (["front", "back"], "back"), (["front", "office"], "office"),
    ]

    static let sites: [Site] =
        labels.flatMap { kind, labels in
            networks.enumerated().map { index, network in
                Site(
                    name: "\(kind)\(index)",
                    networks: network.attached,
                    labels: labels + (network.label.map { ["swarm.network=\($0)"] } ?? [])
                )
            }
        }.enumerated().map { index, site in
            var site = site
            if site.name.hasPrefix("tcp") { site.port = 9000 + index }
            return site
        } + [
            // skep has no rule for these two.
            Site(name: "badrule", networks: ["front"], labels: plain + [rule + " &&"]),
            Site(
                name: "badoption",
                networks: ["front"],
                labels: plain + ["http.services.NAME.loadbalancer.stiky.cookie=true"]
            ),
        ]

    let proxies: [Proxy]

    /// Returns the stack file, with a marker service for each proxy that shows what it has read.
    func file(traefik: String, socket: String) throws -> Data {
        var services: [String: Any] = [:]
        let copies = Self.sites.filter { $0.name.hasPrefix("copied") }.map {
            let labels = [Self.enable, "http.routers.\($0.name).rule=Host(`other`)", Self.port]
            return Site(name: "rival-" + $0.name, networks: ["front"], labels: labels)
        }
        let markers = proxies.map {
            let labels = Self.plain + ["zone=\($0.name)"]
            return Site(name: "marker-" + $0.name, networks: [$0.networks[0]], labels: labels)
        }
        for site in Self.sites + copies + markers {
            let pairs = site.labels.map {
                $0.replacing("NAME", with: site.name).split(separator: "=", maxSplits: 1)
            }
            let labels = Dictionary(pairs.map { ("traefik.\($0[0])", String($0[1])) }) { $1 }
            services[site.name] = [
                "image": "lab/web:1", "networks": site.networks,
                // The virtual IP needs IPVS, which not every kernel has.
                "deploy": ["labels": labels, "endpoint_mode": "dnsrr"],
            ]
        }
        let common =
            [
                "--global.checkNewVersion=false", "--providers.swarm.refreshSeconds=3s",
                "--entrypoints.web.address=:80", "--ping",
            ]
            + Self.sites.filter { $0.port != 80 }.map {
                "--entrypoints.\($0.name).address=:\($0.port)"
            }
        for proxy in proxies {
            services[proxy.name] = [
                "image": "lab/web:1", "entrypoint": ["/traefik"], "networks": proxy.networks,
                "command": common + proxy.options, "deploy": ["endpoint_mode": "dnsrr"],
                "volumes": [
                    "\(traefik):/traefik:ro", "/lib:/lib:ro", "/lib64:/lib64:ro",
                    "\(socket):/var/run/docker.sock",
                ],
            ]
        }
        let networks = ["front", "back", "office"].map { ($0, ["name": $0]) }
        let file: [String: Any] = [
            "version": "3.8", "services": services,
            "networks": Dictionary(uniqueKeysWithValues: networks),
        ]
        return try JSONSerialization.data(withJSONObject: file, options: .withoutEscapingSlashes)
    }
}
