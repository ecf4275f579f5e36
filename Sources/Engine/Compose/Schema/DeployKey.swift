/// A key of a service's `deploy` section.
///
/// Validation under both rules, the types of interpolated values, reading and merging are derived
/// from this table. A new key also needs a line in `ServiceConversion` and in `ServiceExport`.
///
/// - Source: docker/cli `cli/compose/schema/data`, `cli/compose/loader/interpolate.go`.
struct DeployKey: Sendable {
    enum Kind: Sendable {
        /// A string that only `docker compose` restricts to the choices, if there are any.
        case text([String])
        /// A string that both rules restrict to the choices.
        case choice([String])
        /// A number that a later file can set to zero.
        case count(maximum: Int64)
        /// A number for which zero means no limit.
        case limit
        /// An integer that `docker stack deploy` does not accept from a variable.
        case integer
        /// Like `integer`, but `docker stack deploy` truncates a fraction.
        case amount
        case ratio, duration, cpus, size, labels, texts
        case section([DeployKey], composeOnly: Set<String> = [])
        case list([DeployKey])
    }

    let name: String
    let kind: Kind
    /// The first file format that has the key: the `x` of `3.x`.
    let since: Int

    private init(_ name: String, _ kind: Kind, since: Int = 0) {
        (self.name, self.kind, self.since) = (name, kind, since)
    }

    /// The keys in the order in which Docker reports their errors.
    static let all = [
        Self("mode", .text(["replicated", "global", "replicated-job", "global-job"])),
        Self("replicas", .count(maximum: Int64(Int32.max))),
        Self("labels", .labels),
        Self("update_config", .section(update)),
        Self("rollback_config", .section(update), since: 7),
        Self("resources", .section(resources)),
        Self("restart_policy", .section(restart)),
        Self("placement", .section(placement)),
        Self("endpoint_mode", .text(["vip", "dnsrr"]), since: 2),
    ]

    private static let update = [
        Self("parallelism", .count(maximum: .max)),
        Self("delay", .duration),
        Self("failure_action", .text(["pause", "continue", "rollback"])),
        Self("monitor", .duration),
        Self("max_failure_ratio", .ratio),
        Self("order", .choice(["start-first", "stop-first"]), since: 4),
    ]

    private static let resources = [
        Self("limits", .section(shares + [Self("pids", .integer, since: 9)])),
        Self("reservations", .section(shares + [generic], composeOnly: ["devices"])),
    ]

    private static let shares = [Self("cpus", .cpus), Self("memory", .size)]

    private static let generic = Self(
        "generic_resources",
        .list([
            Self(
                "discrete_resource_spec",
                .section([Self("kind", .text([])), Self("value", .amount)])
            )
        ]),
        since: 5
    )

    private static let restart = [
        Self("condition", .text(["none", "on-failure", "any"])),
        Self("delay", .duration),
        Self("max_attempts", .count(maximum: .max)),
        Self("window", .duration),
    ]

    private static let placement = [
        Self("constraints", .texts),
        Self("preferences", .list([Self("spread", .text([]))]), since: 3),
        Self("max_replicas_per_node", .limit, since: 8),
    ]
}

extension [DeployKey] {
    /// The keys as `docker compose` validates them.
    func record(composeOnly: Set<String> = []) -> Record {
        let fields = map { ($0.name, SchemaField($0.shape)) }
        return Record(Dictionary(uniqueKeysWithValues: fields), composeOnly: composeOnly)
    }

    /// The keys as `docker stack deploy` validates them in a file of this version.
    func schema(version: Int) -> Schema {
        let fields = filter { $0.since <= version }.map { ($0.name, $0.schema(version: version)) }
        return .closed(Dictionary(uniqueKeysWithValues: fields))
    }

    /// The paths whose interpolated strings `docker stack deploy` converts to numbers.
    func casts(below path: String) -> [(String, StackInterpolation.ValueType)] {
        flatMap { key -> [(String, StackInterpolation.ValueType)] in
            let path = "\(path).\(key.name)"
            switch key.kind {
            case .count, .limit: return [(path, .integer)]
            case .ratio: return [(path, .number)]
            case .section(let keys, _): return keys.casts(below: path)
            default: return []
            }
        }
    }
}

extension DeployKey {
    fileprivate var shape: Shape {
        switch kind {
        case .text(let choices), .choice(let choices): choices.isEmpty ? .text : .choice(choices)
        case .count(let maximum): .integer(0...maximum)
        case .limit, .integer, .amount: .integer(0...Int64.max)
        case .ratio: .number
        case .duration: .duration
        case .cpus: .cpus
        case .size: .size
        case .labels: .short(.pairs, .dictionary(.scalarOrEmpty))
        case .texts: .list(.text)
        case .section(let keys, let composeOnly): .record(keys.record(composeOnly: composeOnly))
        case .list(let keys): .list(.record(keys.record()))
        }
    }

    fileprivate func schema(version: Int) -> Schema {
        switch kind {
        case .text, .cpus, .size: .string
        case .choice(let choices): Schema(kinds: [.string], choices: choices)
        case .count, .limit, .integer: .integer
        case .amount, .ratio: .number
        case .duration: .duration
        case .labels: StackFormat.pairs
        case .texts: .list(of: .string)
        case .section(let keys, _): keys.schema(version: version)
        case .list(let keys): .list(of: keys.schema(version: version))
        }
    }
}
