import ClusterSession
import Compose
import Grammar
import NodeAccess
import Operations
import Stacks
import SwarmModel

extension StackDeployOptions {
    /// Loads the Compose files.
    ///
    /// - Parameter progress: receives the warnings.
    /// - Returns: the deployment request.
    /// - Throws: an error with the file and line.
    func request(_ progress: ProgressLine) throws -> StackRequest {
        do {
            let stack = try StackFiles.load(input.files, rules: rules)
            for warning in stack.warnings(isOrdered: ordered) { progress.warn(warning) }
            var request = try StackRequest(stack, as: name, options: options)
            request.rollout = rollout
            request.rollout.owner = .current()
            return request
        } catch {
            throw CLIError(error)
        }
    }
}

extension ComposeStack {
    /// The warnings to print.
    ///
    /// `depends_on` has an effect in an ordered deployment.
    func warnings(isOrdered: Bool) -> [String] {
        warnings.compactMap { warning in
            guard isOrdered, case .withoutEffect(let options) = warning else {
                return warning.message
            }
            let others = options.filter { $0 != "depends_on" }
            return others.isEmpty ? nil : ComposeWarning.withoutEffect(others).message
        }
    }
}

extension StackRequest {
    /// Looks up the images and objects, and asks the nodes about the data of the changed services.
    func prepared(in session: any ClusterSession) async throws(StackError) -> StackRequest {
        var request = try await lookedUp(in: session)
        let store = await session.snapshot().store
        if store.services(of: .stack(name.text)).contains(where: \.hasUnfinishedUpdate) {
            var lenient = request
            lenient.rollout.accepted.append(RiskAcceptance(.release))
            request.rollout.accepted += await session.consent(toFix: lenient.sentSpecs(in: store))
        }
        let services = request.restartedServices(in: store)
        request.inventories = await NodeEngines.inventories(for: services, in: session)
        return request
    }
}
