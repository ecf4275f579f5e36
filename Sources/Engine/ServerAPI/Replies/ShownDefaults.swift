import Basics
package import SwarmModel

/// The defaults that `insertDefaults=true` adds to a service (OBJ-42, API-7).
enum ShownDefaults {
    /// Returns a service with its defaults filled in, including empty sections such as `Resources`.
    static func filled(in service: Service, epoch: WallTime) throws(EngineError) -> JSONValue {
        var shown = service
        shown.spec = service.spec.withDefaults
        return try JSONValue(encoding: EngineService(shown, epoch: epoch))
            .changing("Spec") { spec in
                spec.changing("TaskTemplate") { template in
                    template.changing("ContainerSpec") { $0.adding("DNSConfig", [:]) }
                        .adding("Resources", [:])
                        .adding("Placement", [:])
                }
            }
    }
}

extension JSONValue {
    /// Returns the object with one member changed, or unchanged if it has no such member.
    package func changing(_ key: String, _ change: (JSONValue) -> JSONValue) -> JSONValue {
        guard case .object(let members) = self else { return self }
        return .object(
            members.map { $0.key == key ? Member(key: key, value: change($0.value)) : $0 }
        )
    }

    /// Returns the object with a member added, unless the key already exists.
    package func adding(_ key: String, _ value: @autoclosure () -> JSONValue) -> JSONValue {
        guard case .object(let members) = self, !members.contains(where: { $0.key == key })
        else { return self }
        return .object(members + [Member(key: key, value: value())])
    }

    /// Returns the object with a member added or replaced.
    func setting(_ key: String, _ value: JSONValue) -> JSONValue {
        let folded = key.lowercased()
        return .object(
            members.filter { $0.key.lowercased() != folded } + [Member(key: key, value: value)]
        )
    }
}
