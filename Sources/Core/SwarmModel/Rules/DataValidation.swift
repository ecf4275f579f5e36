import Basics

/// The control API's validation of secret and config specs.
///
/// - Source: SEC-1 to SEC-4.
package enum DataValidation {
    /// Returns the first validation error for a new secret, or `nil` if it is valid.
    ///
    /// Only the engine can check whether a driver is installed.
    package static func rejection(of spec: SecretSpec) -> EngineError? {
        if let rejection = NameRules.rejection(ofDataName: spec.name) { return rejection }
        if let driver = spec.driver {
            return driver.name.isEmpty
                ? .rpc(.invalidArgument, "secret driver must have a name") : nil
        }
        guard case .sealed(_, let size) = spec.data, (1..<512_000).contains(size) else {
            return .rpc(
                .invalidArgument,
                "secret data must be larger than 0 and less than 512000 bytes"
            )
        }
        return nil
    }

    /// Returns the first validation error for a new config, or `nil` if it is valid.
    package static func rejection(of spec: ConfigSpec) -> EngineError? {
        if let rejection = NameRules.rejection(ofDataName: spec.name) { return rejection }
        if (1..<1_024_000).contains(spec.data.count) { return nil }
        return .rpc(
            .invalidArgument,
            "config data must be larger than 0 and less than 1024000 bytes"
        )
    }

    /// Validates a secret update, which may change only labels.
    ///
    /// Data in the request must equal the stored data. The caller compares them, because the stored
    /// data is encrypted.
    ///
    /// - Parameters:
    ///   - secret: The stored secret.
    ///   - name: The name in the request.
    ///   - hasSameData: Whether the request's data equals the stored data, or `nil` if it has no
    ///     data.
    /// - Returns: The error, or `nil` if the update is valid.
    package static func rejection(
        ofUpdating secret: Secret,
        name: String,
        hasSameData: Bool?
    ) -> EngineError? {
        secret.name == name && hasSameData ?? true ? nil : onlyLabels
    }

    /// Returns the error for a config update, or `nil` if only labels change.
    package static func rejection(ofUpdating config: Config, to spec: ConfigSpec) -> EngineError? {
        config.name == spec.name && (spec.data.isEmpty || spec.data == config.spec.data)
            ? nil : onlyLabels
    }

    private static let onlyLabels = EngineError.rpc(
        .invalidArgument,
        "only updates to Labels are allowed"
    )
}
