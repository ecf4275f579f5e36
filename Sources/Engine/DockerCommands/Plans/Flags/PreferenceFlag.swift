import SwarmModel
import Basics

/// Parses a placement preference such as `spread=node.labels.zone`.
enum PreferenceFlag {
    static func read(_ text: String) throws(InvalidValue) -> String {
        let (strategy, descriptor) = CommaFields.pair(text)
        guard let descriptor, !strategy.isEmpty else {
            throw InvalidValue(
                "placement preference must be of the format \"<strategy>=<arg>\""
            )
        }
        if strategy == "spread" { return descriptor }
        throw InvalidValue(
            "unsupported placement preference \(strategy) (only spread is supported)"
        )
    }
}

/// The source of a Windows container's credential spec, as specified on the command line.
enum TypedCredentials: Hashable, Sendable {
    case none
    /// A config, referenced by name.
    case config(String)
    case file(String)
    case registry(String)
}

/// Parses `config://NAME`, `file://NAME` or `registry://NAME`.
///
/// An empty value means no credential spec.
enum CredentialFlag {
    static func read(_ text: String) throws(InvalidValue) -> TypedCredentials {
        if text.isEmpty { return .none }
        for (scheme, make) in schemes where text.hasPrefix(scheme) {
            return make(String(text.dropFirst(scheme.count)))
        }
        throw InvalidValue(
            "invalid credential spec: value must be prefixed with \"config://\", \"file://\", or "
                + "\"registry://\""
        )
    }

    private static let schemes: [(String, @Sendable (String) -> TypedCredentials)] = [
        ("config://", { .config($0) }), ("file://", { .file($0) }),
        ("registry://", { .registry($0) }),
    ]
}
