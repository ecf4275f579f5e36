@testable import Stacks
import Compose
import SwarmModel
import SwarmStore

/// Computes a deployment's commands for callers that have a store but no session.
enum StackCommands {
    /// Returns the next commands: first networks, secrets and configs, then the services once those
    /// exist.
    ///
    /// - Returns: `[]` if the deployment is complete or cannot proceed.
    /// - Throws: `invalidStackName`.
    static func next(
        for stack: ComposeStack,
        as name: String,
        in store: Store
    ) throws(ComposeError) -> [ClusterCommand] {
        var request = try StackRequest(stack, as: name)
        request.waits = false
        let steps = StackSteps(request, in: store)
        let objects = (steps.networks + steps.secrets + steps.configs).compactMap(\.command)
        if !objects.isEmpty { return objects }
        return steps.services(resolver: steps.stored).compactMap(\.command)
    }
}
