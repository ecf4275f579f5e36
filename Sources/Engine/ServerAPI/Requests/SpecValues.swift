import SwarmModel

/// Rejects the values in a request for which the specs' decoders would use a default.
enum SpecValues {
    static func check(service spec: JSONValue) throws(EngineError) {
        for port in spec["EndpointSpec"]?["Ports"]?.elements ?? [] {
            try check(port["Protocol"], "port protocol", of: ["", "tcp", "udp", "sctp"])
            try check(port["PublishMode"], "publish mode", of: ["", "ingress", "host"])
        }
    }

    static func check(node spec: JSONValue) throws(EngineError) {
        try check(spec["Role"], "Role", of: ["worker", "manager"])
        try check(spec["Availability"], "Availability", of: ["active", "pause", "drain"])
    }

    private static func check(_ value: JSONValue?, _ name: String, of words: [String])
        throws(EngineError)
    {
        let word = value?.text ?? ""
        if words.contains(word.lowercased()) { return }
        throw EngineError(status: 400, message: "invalid \(name): \"\(word)\"")
    }
}
