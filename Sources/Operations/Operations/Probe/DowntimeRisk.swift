package import SwarmModel

/// A setting that loses requests during an update, as far as the spec alone shows it.
package enum DowntimeRisk: Sendable {
    case singleReplica, noHealthCheck

    /// These keep data even if the service has no mount, so two tasks would have different data.
    private static let dataStores: Set<Substring> = [
        "cassandra", "consul", "couchdb", "elasticsearch", "etcd", "influxdb", "kafka", "mariadb",
        "mongo", "mysql", "postgres", "rabbitmq", "redis", "valkey", "zookeeper",
    ]

    package func applies(to spec: ServiceSpec) -> Bool {
        guard !Workload(of: spec).exits else { return false }
        switch self {
        case .singleReplica:
            // Two tasks must not write to the same data, so stop-first is right for a database.
            return spec.mode.replicas == 1 && spec.update?.order != .startFirst
                && spec.task.container.mounts.allSatisfy(\.readOnly)
                && !Self.mustRunAlone(spec.task.container)
                && (spec.labels[DataUse.overlapLabel] ?? "allow") == "allow"
        case .noHealthCheck:
            return spec.receivesRequests && !spec.task.container.hasHealthCheck
        }
    }

    /// Whether the container is a data store, or a controller that would do its work twice.
    private static func mustRunAlone(_ container: ContainerSpec) -> Bool {
        container.programName.map(dataStores.contains) == true || container.mountsDockerSocket
    }
}
