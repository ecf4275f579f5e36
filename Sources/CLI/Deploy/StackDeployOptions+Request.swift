import Compose
import Grammar
import Operations
import Procedures
import Stacks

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
            throw RunError(error)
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
