package import Basics
package import SwarmModel
import SwarmStore

/// The specs and options of a ``StagedDeployment``, which another skep needs to resume it.
package struct DeploymentPlan: Codable, Sendable {
    /// A service of the stack.
    package struct Item: Codable, Sendable {
        package let name: String
        /// The spec to send, or `nil` if the service is unchanged.
        package let spec: ServiceSpec?

        package init(name: String, spec: ServiceSpec?) {
            self.name = name
            self.spec = spec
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
                if kept.contains(item.name) { return Item(name: item.name, spec: nil) }
                guard let spec = item.spec, let service = store.service(named: item.name),
                    service.userSpec.hasNoDifferences(from: spec.withoutMarker)
                else { return item }
                return Item(name: item.name, spec: nil)
            }
        }
        return plan
    }
}
