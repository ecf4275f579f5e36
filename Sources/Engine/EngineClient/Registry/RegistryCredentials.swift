import Basics
import SwarmModel

/// The credentials that authenticate an image request to a registry.
///
/// They cannot be printed, dumped, compared or encoded. Only ``header`` exposes them, for the
/// request header that needs them.
package struct RegistryCredentials: Sendable {
    /// The name of the HTTP header.
    static let headerName = "X-Registry-Auth"

    /// The non-empty fields of Docker's `AuthConfig`, in Docker's order.
    private let fields: [JSONValue.Member]

    /// Creates credentials from Docker's fields, omitting empty ones.
    ///
    /// - Source: moby `api/types/registry/authconfig.go`.
    init(
        username: String = "",
        password: String = "",
        server: String = "",
        identityToken: String = "",
        registryToken: String = ""
    ) {
        let all = [
            ("username", username), ("password", password), ("serveraddress", server),
            ("identitytoken", identityToken), ("registrytoken", registryToken),
        ]
        fields = all.filter { !$0.1.isEmpty }.map { .init(key: $0.0, value: .string($0.1)) }
    }

    /// The value of the `X-Registry-Auth` header: JSON in base64url with padding.
    ///
    /// The engine stores this text in the service, so any byte that differs from Docker's encoding
    /// counts as a change.
    ///
    /// - Source: moby `api/pkg/authconfig`: `Encode`. Escaping follows Go's `json.Marshal`.
    var header: String {
        // Encoding strings cannot fail.
        let json = (try? OrderedJSON.compact(JSONValue.object(fields))) ?? "{}"
        return Base64.encode(Array(Self.escaped(json).utf8))
            .replacing("+", with: "-").replacing("/", with: "_")
    }

    /// Adds Go's extra escapes.
    ///
    /// These characters occur only inside JSON strings.
    private static func escaped(_ json: String) -> String {
        var text = ""
        for scalar in json.unicodeScalars {
            switch scalar {
            case "<", ">", "&", "\u{2028}", "\u{2029}":
                text += #"\u"# + scalar.value.hexadecimal(width: 4)
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text
    }
}

extension RegistryCredentials: CustomStringConvertible, CustomDebugStringConvertible,
    CustomReflectable
{
    package var description: String { "registry credentials" }
    package var debugDescription: String { description }
    package var customMirror: Mirror { Mirror(self, children: [:]) }
}
