package import Basics
package import SwarmModel
import SwarmStore

/// The specs and options of a ``StackDeployment``, which another skep needs to resume it.
package struct DeploymentPlan: Codable, Sendable {
    /// A service of the stack.
    package struct Item: Codable, Sendable {
        package let name: String
        /// The spec to send, or `nil` if the service is unchanged.
        package internal(set) var spec: ServiceSpec?
        /// The service's settings when the spec was planned.
        ///
        /// Release 0.2.0 does not store them.
        private var base: ServiceSettings?

        package init(name: String, spec: ServiceSpec?, replacing service: Service? = nil) {
            self.name = name
            self.spec = spec
            if spec != nil, let service { base = ServiceSettings(service.userSpec) }
        }

        /// The spec to send now, with the live value of each setting that the deployment does not change.
        func spec(in store: Store) -> ServiceSpec? {
            guard let planned = spec, let base, let live = store.service(named: name)?.userSpec
            else { return spec }
            var spec = planned
            base.revert(&spec, to: live)
            spec.task.forceUpdate = max(spec.task.forceUpdate, live.task.forceUpdate)
            // The replica of a cron run would start another run with the new release.
            let startsRun = Workload(of: spec).kind == .scheduled && !live.isSameRelease(as: spec)
            if startsRun || spec.mode.isJob { spec.mode = planned.mode }
            return spec
        }

        /// Whether the service has the spec, except for the settings that have changed since.
        fileprivate func isApplied(in store: Store) -> Bool {
            guard let spec = spec?.withoutMarker, let live = store.service(named: name)?.userSpec
            else { return false }
            guard let base else { return live.isSameSpec(as: spec) }
            var expected = live
            base.revert(&expected, to: spec)
            return live.isSameRelease(as: spec) && live.isSameSpec(as: expected)
        }
    }

    /// The services, in the order of their dependencies.
    package var waves: [[Item]]
    /// The services to remove after the last wave has succeeded.
    package var pruned: [ServiceID] = []
    /// Whether a failure undoes the deployment.
    package var isAtomic = false
    package var sendsRegistryAuth = false
    package var allowsNoEligibleNode = false
    /// Whether the user gave gates, which are never stored.
    package var hasGates = false
    package var accepted: [String] = []
    /// The values for the stack's deployment history.
    package var message = ""
    package var files: [String] = []
    package var changes: [String] = []

    package init(waves: [[Item]]) { self.waves = waves }

    package var acceptances: [RiskAcceptance] { accepted.compactMap { RiskAcceptance($0) } }

    var specs: [ServiceSpec] { waves.joined().compactMap(\.spec) }

    package func spec(of name: String) -> ServiceSpec? {
        waves.joined().first { $0.name == name }?.spec?.withoutMarker
    }

    /// Returns the plan without the specs that were already sent, so that no job runs twice.
    ///
    /// Any client can edit the record, so the result is `nil` if it changes another stack.
    func remainder(of stack: String, keeping kept: [String], in store: Store) -> DeploymentPlan? {
        for item in waves.joined() {
            let isOwnService = store.service(named: item.name).map { $0.stack == stack } ?? true
            let isOwnSpec = item.spec.map {
                $0.name == item.name && $0.labels[StackLabel.namespace] == stack
            }
            guard isOwnService, isOwnSpec != false else { return nil }
        }
        var plan = self
        plan.pruned = pruned.compactMap { store.service($0) }
            .filter { $0.stack == stack && !kept.contains($0.name) }.map(\.id)
        plan.waves = waves.map { wave in
            wave.map { item in
                kept.contains(item.name) || item.isApplied(in: store)
                    ? Item(name: item.name, spec: nil) : item
            }
        }
        return plan
    }
}
