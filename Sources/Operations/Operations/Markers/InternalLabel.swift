package import SwarmModel

/// The labels in which skep stores its own state, which only a raw view shows.
package enum InternalLabel {
    private static let markers = Set(
        ServiceMarker.labels + [NodeMarker.runLabel, Service.stoppedLabel]
    )
    /// The labels of the configs that are skep's records.
    private static let records = [
        "skep.deploying", "skep.maintenance", "skep.volume", "skep.releases", "skep.deploy",
        "skep.data-nodes",
    ]

    package static func contains(_ key: some StringProtocol) -> Bool {
        key.hasPrefix("skep.")
            && (markers.contains(String(key))
                || records.contains { key == $0 || key.hasPrefix($0 + ".") })
    }
}

extension [String: String] {
    package var withoutInternalLabels: Self { filter { !InternalLabel.contains($0.key) } }
}

extension Config {
    /// Whether the config is one of skep's records.
    package var isInternal: Bool { spec.labels.keys.contains { InternalLabel.contains($0) } }
}
