package import SwarmModel

/// A setting that loses requests during an update, as far as the spec alone shows it.
package enum DowntimeRisk: Sendable {
    case singleReplica, noHealthCheck

    package func applies(to spec: ServiceSpec) -> Bool {
        guard !Workload(of: spec).exits else { return false }
        switch self {
        case .singleReplica:
            // Two tasks must not write to the same data, so stop-first is right for a database.
            return spec.mode.replicas == 1 && spec.update?.order != .startFirst
                && spec.task.container.mounts.allSatisfy(\.readOnly)
                && spec.labels[DataUse.overlapLabel] ?? "allow" == "allow"
        case .noHealthCheck:
            return spec.endpoint?.ports.isEmpty == false && !spec.task.container.hasHealthCheck
        }
    }
}
