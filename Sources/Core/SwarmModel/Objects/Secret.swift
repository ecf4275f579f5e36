package import Basics

package import Basics

/// A secret.
///
/// The data is encrypted before it reaches the store, and is never displayed.
package struct Secret: Hashable, Codable, Sendable {
    package let id: SecretID
    package var meta = ObjectMeta()
    package var spec: SecretSpec
    /// Whether Swarm created the secret for its own use.
    ///
    /// Lists omit internal secrets (SEC-6).
    package var isInternal: Bool

    package init(id: SecretID, spec: SecretSpec, isInternal: Bool = false) {
        self.id = id
        self.spec = spec
        self.isInternal = isInternal
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        id = try fields.decode(SecretID.self, forKey: .id)
        meta = try fields.decode(ObjectMeta.self, forKey: .meta)
        spec = try fields.decode(SecretSpec.self, forKey: .spec)
        isInternal = try fields.value(.isInternal, or: false)
    }

    package var name: String { spec.name }
    package var stack: String? { spec.labels[StackLabel.namespace] }

    /// The secret without its data, as the managers return it (SEC-6).
    package var redacted: Secret {
        var copy = self
        copy.spec.data = .withheld
        return copy
    }
}

package struct SecretSpec: Hashable, Codable, Sendable {
    package var name: String
    package var labels: [String: String]
    package var data: SecretData
    /// The driver that stores the data, or `nil` if the managers store it.
    package var driver: DriverSpec?
    /// The template driver that expands the data for each task, or `nil` for none (LIF-52).
    package var templating: DriverSpec?

    package init(
        name: String,
        labels: [String: String] = [:],
        data: SecretData,
        driver: DriverSpec? = nil,
        templating: DriverSpec? = nil
    ) {
        self.name = name
        self.labels = labels
        self.data = data
        self.driver = driver
        self.templating = templating
    }
}

/// The data of a secret, either as submitted or as stored.
package enum SecretData: Hashable, Sendable {
    /// Plaintext from a client.
    ///
    /// The data is encrypted as soon as the cluster's session receives it.
    case plain([UInt8])
    /// Ciphertext, whose key is kept outside the cluster's state.
    ///
    /// `size` is the plaintext size in bytes (SEC-1).
    case sealed([UInt8], size: Int)
    /// The data is not available, because Docker never returns a secret's data.
    case withheld

    /// The plaintext size in bytes, or `nil` if it is unknown.
    package var size: Int? {
        switch self {
        case .plain(let bytes): bytes.count
        case .sealed(_, let size): size
        case .withheld: nil
        }
    }
}
