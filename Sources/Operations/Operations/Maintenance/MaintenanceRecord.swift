package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a maintenance run, stored in the labels of a config.
///
/// The node command is not stored. It may contain credentials, and skep must never run a command
/// that it read from the cluster.
package struct MaintenanceRecord: Sendable {
    package static let configName = "skep-maintenance"
    private static let labels = RecordLabels(
        name: "skep.maintenance",
        explanation: "The labels of this config record a run of skep maintenance."
    )

    package let plan: MaintenancePlan
    let config: Config

    package init?(in store: Store) {
        self.init(store.config(named: Self.configName))
    }

    package init?(_ config: Config?) {
        guard let config, config.name == Self.configName,
            let plan = Self.labels.record(MaintenancePlan.self, in: config.spec),
            plan.version == MaintenancePlan.currentVersion
        else { return nil }
        self.config = config
        self.plan = plan.withoutCommand
    }

    var lease: Lease { Self.labels.lease(of: config) }

    /// Whether a skep is running the maintenance now.
    ///
    /// Otherwise it was interrupted.
    package func isActive(at now: Moment) -> Bool { lease.isActive(at: now) }

    package var removal: ClusterCommand { .removeConfig(config.id) }

    static func write(_ plan: MaintenancePlan, owner: String, in store: Store) -> ClusterCommand {
        let text = (try? OrderedJSON.compact(plan.withoutCommand)) ?? ""
        return labels.write(text, owner: owner, to: configName, in: store)
    }
}
