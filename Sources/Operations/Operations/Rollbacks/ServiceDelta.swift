package import SwarmModel

/// What one deployment did to one service.
package struct ServiceDelta: Hashable, Sendable {
    package let name: String
    /// The spec before, or `nil` if the deployment created the service.
    package let before: ServiceSpec?
    /// The spec that was sent, or `nil` if the deployment removed the service.
    package let after: ServiceSpec?

    /// Returns `nil` if the service did not change.
    package init?(before: ServiceSpec?, after: ServiceSpec?) {
        guard let name = (before ?? after)?.name else { return nil }
        if let before, let after, before.hasNoDifferences(from: after) { return nil }
        self.name = name
        self.before = before
        self.after = after
    }

    /// Returns a later spec without the settings that the deployment changed, unless they have changed again.
    package func revertingSettings(of later: ServiceSpec) -> ServiceSpec {
        guard let before, let after else { return later }
        var spec = later
        ServiceSettings(after).revert(&spec, to: before)
        return spec.withRelease(of: later)
    }
}
