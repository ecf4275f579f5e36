package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a maintenance run, stored in the labels of a config.
///
/// The node command is not stored. It may contain credentials, and skep must never run a command
/// that it read from the cluster.
package struct MaintenanceRecord: Sendable {
    package static let configName = "skep-maintenance"
    static let heartbeatInterval = Duration.seconds(15)
    /// A run without a heartbeat for this long counts as interrupted.
    ///
    /// The timeout outlasts a leader election and a request that times out during the election.
    package static let heartbeatTimeout = Duration.seconds(60)
    private static let planLabel = "skep.maintenance"
    private static let ownerLabel = "skep.maintenance.owner"
    private static let heartbeatLabel = "skep.maintenance.heartbeat"

    package let plan: MaintenancePlan
    /// Identifies the process that runs the maintenance.
    ///
    /// It is empty after that process stopped.
    package let owner: String
    let config: Config

    package init?(in store: Store) {
        guard let config = store.config(named: Self.configName),
            let text = config.spec.labels[Self.planLabel],
            let plan = try? JSONValue(bytes: Array(text.utf8)).decoded(MaintenancePlan.self),
            plan.version == MaintenancePlan.currentVersion
        else { return nil }
        self.config = config
        self.plan = plan.withoutCommand
        owner = config.spec.labels[Self.ownerLabel] ?? ""
    }

    /// Whether a skep is running the maintenance now.
    ///
    /// Otherwise it was interrupted.
    package func isActive(at now: Moment) -> Bool {
        !owner.isEmpty && now - config.meta.updatedAt < Self.heartbeatTimeout
    }

    package var removal: ClusterCommand { .removeConfig(config.id) }

    static func write(_ plan: MaintenancePlan, owner: String, in store: Store) -> ClusterCommand {
        var labels = [ownerLabel: owner]
        labels[planLabel] = try? OrderedJSON.compact(plan.withoutCommand)
        guard let config = store.config(named: configName) else {
            let data = Array("The labels of this config record a run of skep maintenance.\n".utf8)
            return .createConfig(ConfigSpec(name: configName, labels: labels, data: data))
        }
        labels[heartbeatLabel] = "\(config.meta.version)"
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }
}
