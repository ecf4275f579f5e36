/// An API call's method and path pattern, and the route that they map to.
package struct ServedCall: Sendable {
    /// How long a call takes to handle, not counting waits.
    ///
    /// Fast calls run directly on the server's event loop.
    package enum Cost: Sendable {
        case brief
        /// Fast if the cluster has few objects.
        case list
        /// Fast if the request body is small.
        case command
        case long
    }

    package let method: String
    /// The path pattern, with `{name}` as the placeholder for a name.
    package let path: String
    package let cost: Cost
    private let parts: [String]
    /// Whether the name may contain slashes, as image names do.
    private let takesSlashes: Bool
    private let route: @Sendable (String) -> Route

    fileprivate init(
        _ call: String,
        _ cost: Cost = .long,
        slashes: Bool = false,
        _ route: @escaping @Sendable (String) -> Route
    ) {
        let fields = call.split(separator: " ")
        method = String(fields[0])
        path = String(fields[1])
        parts = path.split(separator: "/").map { String($0) }
        self.cost = cost
        takesSlashes = slashes
        self.route = route
    }

    fileprivate init(_ call: String, _ cost: Cost, _ route: Route) {
        self.init(call, cost) { _ in route }
    }

    fileprivate init(_ call: String, _ route: Route) { self.init(call, .long, route) }

    fileprivate var key: String { Self.key(method, parts[0]) }

    fileprivate static func key(_ method: String, _ part: String) -> String { method + " " + part }

    /// Returns the route for the path components, or `nil` if they do not match this call.
    fileprivate func route(of asked: [String]) -> Route? {
        guard let index = parts.firstIndex(of: "{name}") else {
            return asked == parts ? route("") : nil
        }
        let after = parts.count - index - 1
        let isFitting = takesSlashes ? asked.count >= parts.count : asked.count == parts.count
        guard isFitting, asked[..<index] == parts[..<index],
            asked.suffix(after) == parts.suffix(after)
        else { return nil }
        return route(asked[index..<(asked.count - after)].joined(separator: "/"))
    }
}

extension Route {
    /// Finds the route for a method and path components.
    ///
    /// Returns `nil` if no call matches.
    package init?(method: String, parts: [String]) {
        guard let found = Self.find(method, parts) else { return nil }
        self = found.route
    }

    package static func find(
        _ method: String,
        _ parts: [String]
    ) -> (route: Route, cost: ServedCall.Cost)? {
        guard let first = parts.first else { return nil }
        for call in byFirstPart[ServedCall.key(method, first)] ?? [] {
            if let route = call.route(of: parts) { return (route, call.cost) }
        }
        return nil
    }

    private static let byFirstPart = Dictionary(grouping: served, by: \.key)

    /// All supported calls.
    ///
    /// If two match, the first takes precedence.
    package static let served: [ServedCall] =
        [
            ServedCall("GET /_ping", .brief, .reading(.ping)),
            ServedCall("HEAD /_ping", .brief, .reading(.ping)),
            ServedCall("GET /version", .brief, .reading(.version)),
            ServedCall("GET /info", .swarm(.info)),
            ServedCall("GET /events", .stream(.events)),
            ServedCall("POST /auth", .reading(.authenticate)),
            ServedCall("GET /system/df", .image(.usage)),

            ServedCall("GET /swarm", .brief, .reading(.swarm)),
            ServedCall("POST /swarm/init", .swarm(.initialize)),
            ServedCall("POST /swarm/join", .swarm(.join)),
            ServedCall("POST /swarm/leave", .swarm(.leave)),
            ServedCall("POST /swarm/update", .swarm(.update)),
            ServedCall("GET /swarm/unlockkey", .reading(.unlockKey)),
            ServedCall("POST /swarm/unlock", .swarm(.unlock)),

            ServedCall("GET /nodes", .list, .reading(.nodes)),
            ServedCall("GET /nodes/{name}", .brief) { .reading(.node($0)) },
            ServedCall("POST /nodes/{name}/update", .command) { .change(.updateNode($0)) },
            ServedCall("DELETE /nodes/{name}") { .change(.removeNode($0)) },

            ServedCall("GET /services", .list, .reading(.services)),
            ServedCall("POST /services/create", .command, .change(.createService)),
            ServedCall("GET /services/{name}", .brief) { .reading(.service($0)) },
            ServedCall("POST /services/{name}/update", .command) { .change(.updateService($0)) },
            ServedCall("DELETE /services/{name}") { .change(.removeService($0)) },
            ServedCall("GET /services/{name}/logs") { .stream(.serviceLogs($0)) },

            ServedCall("GET /tasks", .reading(.tasks)),
            ServedCall("GET /tasks/{name}") { .reading(.task($0)) },
            ServedCall("GET /tasks/{name}/logs") { .stream(.taskLogs($0)) },

            ServedCall("GET /secrets", .reading(.secrets)),
            ServedCall("POST /secrets/create", .command, .change(.createSecret)),
            ServedCall("GET /secrets/{name}", .brief) { .reading(.secret($0)) },
            ServedCall("POST /secrets/{name}/update") { .change(.updateSecret($0)) },
            ServedCall("DELETE /secrets/{name}", .command) { .change(.removeSecret($0)) },

            ServedCall("GET /configs", .reading(.configs)),
            ServedCall("POST /configs/create", .command, .change(.createConfig)),
            ServedCall("GET /configs/{name}", .brief) { .reading(.config($0)) },
            ServedCall("POST /configs/{name}/update") { .change(.updateConfig($0)) },
            ServedCall("DELETE /configs/{name}", .command) { .change(.removeConfig($0)) },

            ServedCall("GET /networks", .reading(.networks)),
            ServedCall("POST /networks/create", .command, .change(.createNetwork)),
            ServedCall("POST /networks/prune", .change(.pruneNetworks)),
            ServedCall("GET /networks/{name}") { .reading(.network($0)) },
            ServedCall("DELETE /networks/{name}", .command) { .change(.removeNetwork($0)) },
            ServedCall("POST /networks/{name}/connect") { .container(.connect(network: $0)) },
            ServedCall("POST /networks/{name}/disconnect") { .container(.disconnect(network: $0)) },

            ServedCall("GET /volumes", .reading(.volumes)),
            ServedCall("POST /volumes/create", .change(.createVolume)),
            ServedCall("POST /volumes/prune", .change(.pruneVolumes)),
            ServedCall("GET /volumes/{name}") { .reading(.volume($0)) },
            ServedCall("DELETE /volumes/{name}") { .change(.removeVolume($0)) },
        ] + ofMachines

    /// The calls for a machine's local objects.
    private static let ofMachines: [ServedCall] =
        [
            ServedCall("GET /containers/json", .container(.list)),
            ServedCall("POST /containers/create", .container(.create)),
            ServedCall("POST /containers/prune", .container(.prune)),
            ServedCall("GET /containers/{name}/json") { .container(.inspect($0)) },
            ServedCall("GET /containers/{name}/top") { .container(.top($0)) },
            ServedCall("GET /containers/{name}/logs") { .stream(.containerLogs($0)) },
            ServedCall("GET /containers/{name}/stats") { .stream(.statistics($0)) },
            ServedCall("POST /containers/{name}/wait") { .stream(.wait($0)) },
            ServedCall("POST /containers/{name}/attach") { .stream(.attach($0)) },
            ServedCall("POST /containers/{name}/resize") { .container(.resize($0)) },
            ServedCall("POST /containers/{name}/exec") { .exec(.create(container: $0)) },
            ServedCall("GET /containers/{name}/changes") { .container(.changes($0)) },
            ServedCall("GET /containers/{name}/export") { .container(.export($0)) },
            ServedCall("GET /containers/{name}/archive") { .container(.files($0)) },
            ServedCall("HEAD /containers/{name}/archive") { .container(.fileStatus($0)) },
            ServedCall("PUT /containers/{name}/archive") { .container(.putFiles($0)) },
            // A name may contain a slash, because `docker rm --link` removes `PARENT/ALIAS`.
            ServedCall("DELETE /containers/{name}", slashes: true) { .container(.remove($0)) },
            ServedCall("POST /commit", .container(.commit)),
            ServedCall("POST /build", .stream(.build)),

            ServedCall("POST /exec/{name}/start") { .exec(.start($0)) },
            ServedCall("POST /exec/{name}/resize") { .exec(.resize($0)) },
            ServedCall("GET /exec/{name}/json") { .exec(.inspect($0)) },

            ServedCall("GET /images/json", .image(.list)),
            ServedCall("POST /images/create", .stream(.pull)),
            ServedCall("POST /images/prune", .image(.prune)),
            ServedCall("POST /images/load", .image(.load)),
            ServedCall("GET /images/get", .image(.save)),
            ServedCall("GET /images/{name}/get", slashes: true) { .image(.saveOne($0)) },
            ServedCall("GET /images/{name}/json", slashes: true) { .image(.inspect($0)) },
            ServedCall("GET /images/{name}/history", slashes: true) { .image(.history($0)) },
            ServedCall("POST /images/{name}/tag", slashes: true) { .image(.tag($0)) },
            ServedCall("DELETE /images/{name}", slashes: true) { .image(.remove($0)) },
            ServedCall("GET /distribution/{name}/json", slashes: true) {
                .reading(.distribution($0))
            },

            ServedCall("GET /plugins", .reading(.plugins)),
            ServedCall("POST /plugins/create", .change(.createPlugin)),
            ServedCall("GET /plugins/{name}/json", slashes: true) { .reading(.plugin($0)) },
            ServedCall("POST /plugins/{name}/enable", slashes: true) { .change(.enablePlugin($0)) },
            ServedCall("POST /plugins/{name}/disable", slashes: true) {
                .change(.disablePlugin($0))
            },
            ServedCall("POST /plugins/{name}/set", slashes: true) { .change(.setPlugin($0)) },
            ServedCall("DELETE /plugins/{name}", slashes: true) { .change(.removePlugin($0)) },
        ]
        + ContainerAction.allCases.map { act in
            ServedCall("POST /containers/{name}/\(act.rawValue)") { .container(.act(act, $0)) }
        }
}
