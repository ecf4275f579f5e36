import Basics
import SwarmModel
import SwarmStore

// References inside an Engine API service spec.
extension JSONValue {
    enum Reference: String, CaseIterable {
        case network, secret, config

        fileprivate var listPath: [String] {
            self == .network
                ? ["TaskTemplate", "Networks"]
                : ["TaskTemplate", "ContainerSpec", self == .secret ? "Secrets" : "Configs"]
        }

        fileprivate var keys: (id: String, name: String) {
            switch self {
            case .network: ("Target", "Target")
            case .secret: ("SecretID", "SecretName")
            case .config: ("ConfigID", "ConfigName")
            }
        }
    }

    func replacingIDsWithNames(in store: Store) -> JSONValue {
        replacingIDsWithNames { NetworkID($0).flatMap { store.network($0)?.name } }
    }

    func replacingIDsWithNames(networkName: (String) -> String?) -> JSONValue {
        replacingReferences { kind, target in kind == .network ? networkName(target) ?? target : nil
        }
    }

    /// Sets the ID of each reference to the result for its name, or removes the ID for `nil`.
    func replacingReferences(_ id: (Reference, String) -> String?) -> JSONValue {
        Reference.allCases.reduce(self) { spec, kind in
            spec.mappingElements(at: kind.listPath[...]) { element in
                var element = element
                element[kind.keys.id] = id(kind, element[kind.keys.name]?.text ?? "").map {
                    .string($0)
                }
                return element
            }
        }
    }

    private func mappingElements(at path: ArraySlice<String>, _ change: (JSONValue) -> JSONValue)
        -> JSONValue
    {
        guard let key = path.first else { return .array(elements.map(change)) }
        var copy = self
        if let inner = self[key], inner != .null {
            copy[key] = inner.mappingElements(at: path.dropFirst(), change)
        }
        return copy
    }

    /// The paths of the values that are set here and missing in `other`.
    func paths(missingIn other: JSONValue?, prefix: String = "") -> [String] {
        switch self {
        case .object(let members):
            members.flatMap {
                $0.value.paths(
                    missingIn: other?[$0.key],
                    prefix: prefix.isEmpty ? $0.key : "\(prefix).\($0.key)"
                )
            }
        case .array(let elements):
            elements.enumerated().flatMap {
                $1.paths(missingIn: other?.elements.dropFirst($0).first, prefix: prefix)
            }
        case .null, false, 0, "": []
        default: other == nil ? [prefix] : []
        }
    }
}
