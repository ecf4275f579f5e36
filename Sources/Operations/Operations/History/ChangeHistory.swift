import Basics
package import SwarmModel
package import SwarmStore

/// The configs that store skep's changes, with one label for each ``ChangeEntry``.
///
/// Swarm rejects an update of an outdated version, so two writers never overwrite each other.
package struct ChangeHistory: Sendable {
    static let label = "skep.history"
    private static let series = "skep-history"
    private static let maximumConfigs = 20
    /// With this number, 500 entries remain after the oldest config is removed.
    private static let entriesPerConfig = 27
    /// Far below Raft's limit for one write, because entries still grow when they end.
    private static let bytesPerConfig = 200_000

    /// The configs, oldest first.
    private let configs: [Config]
    private let nextName: String

    package init(in store: Store) {
        let named = store.configs(inSeries: Self.series)
        configs = named.filter(Self.isRecord).sorted {
            ReleaseRecord.generation(of: $0) < ReleaseRecord.generation(of: $1)
        }
        nextName = "\(Self.series).\((named.map(ReleaseRecord.generation).max() ?? 0) + 1)"
    }

    static func isRecord(_ config: Config) -> Bool { config.spec.labels[label] != nil }

    /// A value that changes with every write.
    package var revision: [UInt64] { configs.map(\.meta.version) }

    /// The entries in the order in which they were added.
    package var entries: [ChangeEntry] { configs.flatMap { Self.entries(in: $0) } }

    /// Returns the entries of a config that differ from those of its `earlier` version.
    package static func entries(in config: Config, since earlier: Config? = nil) -> [ChangeEntry] {
        guard isRecord(config) else { return [] }
        return config.spec.labels
            .filter { $0.key.hasPrefix(label + ".") && earlier?.spec.labels[$0.key] != $0.value }
            .sorted { $0.key < $1.key }
            .compactMap { ChangeEntry(stored: $0.value) }
    }

    /// The commands that add an entry, or replace its earlier state.
    package func writes(of entry: ChangeEntry) -> [ClusterCommand] {
        let text = (try? OrderedJSON.compact(entry)) ?? ""
        for config in configs {
            if let key = config.spec.labels.keys.first(where: { $0.hasSuffix(".\(entry.id)") }) {
                return [Self.setting(key, to: text, in: config)]
            }
        }
        if let newest = configs.last, Self.hasRoom(newest) {
            let key = Self.key(of: entry, at: newest.spec.labels.count)
            return [Self.setting(key, to: text, in: newest)]
        }
        let spec = ConfigSpec(
            name: nextName,
            labels: [Self.label: "", Self.key(of: entry, at: 1): text],
            data: Array("The labels of this config are the entries of skep history.\n".utf8)
        )
        return configs.dropLast(Self.maximumConfigs - 1).map { .removeConfig($0.id) }
            + [.createConfig(spec)]
    }

    /// The position has two digits, so that the keys sort in the order of the entries.
    private static func key(of entry: ChangeEntry, at position: Int) -> String {
        "\(label).\(position < 10 ? "0" : "")\(position).\(entry.id)"
    }

    private static func hasRoom(_ config: Config) -> Bool {
        let labels = config.spec.labels
        return labels.count <= entriesPerConfig
            && labels.values.reduce(0) { $0 + $1.utf8.count } < bytesPerConfig
    }

    private static func setting(_ key: String, to text: String, in config: Config) -> ClusterCommand
    {
        var labels = config.spec.labels
        labels[key] = text
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }
}
