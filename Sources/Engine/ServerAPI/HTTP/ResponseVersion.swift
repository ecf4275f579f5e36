import SwarmModel

/// The API version that a response is formatted for.
///
/// A field appears from the version that added it until the version that removed it.
///
/// A client that specifies no version gets the newest fields plus those removed since 1.44, so that
/// unversioned scripts keep working.
///
/// - Source: moby api/docs/CHANGELOG.md, or daemon/server/router where the two differ.
package struct ResponseVersion: Hashable, Sendable {
    package let version: APIVersion
    /// Whether the client specified the version.
    package let isNamed: Bool

    package init(_ version: APIVersion, isNamed: Bool = true) {
        self.version = version
        self.isNamed = isNamed
    }

    package static let newest = ResponseVersion(.newest, isNamed: false)

    /// Whether to include fields that were added in 1.`minor`.
    func has(_ minor: Int) -> Bool { version >= APIVersion(1, minor) }

    /// Whether to include fields that were removed in 1.`minor`.
    func keeps(until minor: Int) -> Bool { !isNamed || !has(minor) }
}

extension JSONValue {
    /// Returns the object without the given members.
    func without(_ keys: String...) -> JSONValue {
        guard case .object(let members) = self else { return self }
        return .object(members.filter { !keys.contains($0.key) })
    }

    /// Returns the object without the given members if they are empty.
    func withoutEmpty(_ keys: String...) -> JSONValue {
        guard case .object(let members) = self else { return self }
        return .object(
            members.filter { !keys.contains($0.key) || !["", .null, [], [:]].contains($0.value) }
        )
    }
}
