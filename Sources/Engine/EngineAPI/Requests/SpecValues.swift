import SwarmModel

/// Validates the enumerated values in specs that the engine rejects with its own messages before
/// the managers see them.
enum SpecValues {
    /// - Throws: 400 for the first invalid value.
    static func check(service spec: JSONValue) throws(EngineError) {
        for key in ["UpdateConfig", "RollbackConfig"] {
            guard let update = spec[key] else { continue }
            try check(
                update["Order"],
                of: ["stop-first", "start-first"],
                rejection: { "unrecognized update order \($0)" }
            )
            try check(
                update["FailureAction"],
                of: ["pause", "continue", "rollback"],
                rejection: { "unrecognized update failure action \($0)" }
            )
        }
        let template = spec["TaskTemplate"]
        try check(
            template?["RestartPolicy"]?["Condition"],
            of: ["none", "on-failure", "any"],
            rejection: { "invalid RestartCondition: \"\($0)\"" }
        )
        try check(
            spec["EndpointSpec"]?["Mode"],
            of: ["vip", "dnsrr"],
            rejection: { "invalid resolution mode: \"\($0)\"" }
        )
        for mount in template?["ContainerSpec"]?["Mounts"]?.elements ?? [] {
            try check(
                mount["Type"],
                of: ["bind", "volume", "tmpfs", "npipe", "cluster"],
                rejection: { "invalid MountType: \"\($0)\"" }
            )
        }
        for port in spec["EndpointSpec"]?["Ports"]?.elements ?? [] {
            try check(
                port["Protocol"],
                of: ["tcp", "udp", "sctp"],
                rejection: { "invalid port protocol: \"\($0)\"" }
            )
            try check(
                port["PublishMode"],
                of: ["ingress", "host"],
                rejection: { "invalid publish mode: \"\($0)\"" }
            )
        }
    }

    /// - Throws: 400 for an unknown role or availability.
    static func check(node spec: JSONValue) throws(EngineError) {
        try check(
            spec["Role"],
            of: ["worker", "manager"],
            mayBeEmpty: false,
            rejection: { "invalid Role: \"\($0)\"" }
        )
        try check(
            spec["Availability"],
            of: ["active", "pause", "drain"],
            mayBeEmpty: false,
            rejection: { "invalid Availability: \"\($0)\"" }
        )
    }

    private static func check(
        _ value: JSONValue?,
        of arguments: [String],
        mayBeEmpty: Bool = true,
        rejection: (String) -> String
    ) throws(EngineError) {
        guard let word = value?.text ?? (mayBeEmpty ? nil : "") else { return }
        if word.isEmpty, mayBeEmpty { return }
        if !arguments.contains(word.lowercased()) {
            throw EngineError(status: 400, message: rejection(word))
        }
    }
}
