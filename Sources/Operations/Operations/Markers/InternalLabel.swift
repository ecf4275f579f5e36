package import Localization
package import SwarmModel

/// The labels in which skep stores its own state, which only a raw view shows.
package enum InternalLabel {
    private static let markers = Set(
        ServiceMarker.labels + [NodeMarker.runLabel, Service.stoppedLabel, DataPin.label]
    )
    /// The labels of the configs that are skep's records, and what each one keeps.
    private static let records: [(label: String, purpose: LocalizedText)] = [
        ("skep.deploying", "the progress of a deployment"),
        ("skep.maintenance", "the progress of a maintenance run"),
        ("skep.volume", "the location of a volume"),
        ("skep.releases", "the releases of a service"),
        ("skep.deploy", "a deployment in a stack's history"),
        ("skep.data-nodes", "the nodes with a service's data"),
        (ChangeHistory.label, "the history of changes"),
    ]

    package static func contains(_ key: some StringProtocol) -> Bool {
        if key.hasPrefix(DataPin.nodeLabelPrefix) { return true }
        return key.hasPrefix("skep.")
            && (markers.contains(String(key)) || purpose(ofRecord: key) != nil)
    }

    fileprivate static func purpose(ofRecord key: some StringProtocol) -> LocalizedText? {
        records.first { key == $0.label || key.hasPrefix($0.label + ".") }?.purpose
    }
}

extension [String: String] {
    package var withoutInternalLabels: Self { filter { !InternalLabel.contains($0.key) } }
}

extension Config {
    /// Whether the config is one of skep's records.
    package var isInternal: Bool { spec.labels.keys.contains { InternalLabel.contains($0) } }

    /// What skep keeps in the config, or `nil` if it is not one of its records.
    package var recordPurpose: LocalizedText? {
        spec.labels.keys.sorted().lazy.compactMap { InternalLabel.purpose(ofRecord: $0) }.first
    }
}
