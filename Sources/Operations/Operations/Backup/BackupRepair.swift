import SwarmModel

/// Recovers the services that have no spec in a backup.
///
/// Backups of release `6b996cd2` have `"spec": null` for each service with a ``ServiceMarker``.
package struct BackupRepair {
    package struct Damage: Sendable, CustomStringConvertible {
        /// Whether the service could not be recovered.
        package let isLoss: Bool
        package let description: String
    }

    typealias SavedService = SwarmBackup.SavedService

    private(set) var services: [SavedService] = []
    private(set) var damage: [Damage] = []

    init(_ saved: [SavedService], configs: [ConfigSpec]) {
        let entries = saved.map { withLatestRelease($0) }
        services = entries.filter { !$0.name.isEmpty }
        guard services.count < entries.count else { return }
        let known = Set(services.map(\.name))
        let deployed = Self.lastDeployed(in: configs).filter { !known.contains($0.name) }
        // Services are saved in the order of their names. A deployed service that does not sort
        // into a gap was removed before the backup, and must not come back.
        for gap in entries.split(whereSeparator: { !$0.name.isEmpty }) {
            let before = entries[..<gap.startIndex].last?.name
            let after = entries[gap.endIndex...].first?.name
            let candidates = deployed.filter { service in
                service.name > (before ?? "") && after.map { service.name < $0 } ?? true
            }
            let position = [before.map { "after \($0)" }, after.map { "before \($0)" }]
            fill(gap.count, from: candidates, at: position.compactMap(\.self))
        }
    }

    /// The last release of a history has the spec that the service had at the time of the backup.
    private mutating func withLatestRelease(_ saved: SavedService) -> SavedService {
        guard saved.name.isEmpty, let spec = saved.releases.last?["spec"],
            let name = spec["Name"]?.text
        else { return saved }
        noteRecovery(of: name, from: "its release history")
        return SavedService(spec: spec, releases: saved.releases)
    }

    private mutating func fill(_ count: Int, from candidates: [SavedService], at position: [String])
    {
        let isAmbiguous = candidates.count > count
        let found = isAmbiguous ? [] : candidates
        services += found
        for service in found {
            noteRecovery(
                of: service.name,
                from: "its stack's last deployment, without later changes such as scaling"
            )
        }
        var text = "a service has no spec and cannot be recovered."
        if isAmbiguous {
            text += " It may be \(candidates.map(\.name).joined(separator: " or "))."
        } else if !position.isEmpty {
            text += " Its name sorts \(position.joined(separator: " and "))."
        }
        damage += repeatElement(Damage(isLoss: true, description: text), count: count - found.count)
    }

    private mutating func noteRecovery(of name: String, from source: String) {
        let text = "service \(name) has no spec. It is recovered from \(source)."
        damage.append(Damage(isLoss: false, description: text))
    }

    /// Reads the newest deployment record of each stack, in the format that the same release wrote.
    private static func lastDeployed(in configs: [ConfigSpec]) -> [SavedService] {
        func number(_ config: ConfigSpec) -> Int { Int(config.labels["skep.deploy"] ?? "") ?? 0 }
        let records = Dictionary(grouping: configs.filter { number($0) > 0 }) {
            $0.labels[StackLabel.namespace]
        }
        let newest = records.values.compactMap { $0.max { number($0) < number($1) } }
        return newest.compactMap { try? JSONValue(bytes: $0.data) }.flatMap { record in
            (record["Services"]?.elements ?? []).map { spec in
                SavedService(
                    spec: spec.replacingIDsWithNames { record["Networks"]?[$0]?.text },
                    releases: []
                )
            }
        }.sorted { $0.name < $1.name }
    }
}
