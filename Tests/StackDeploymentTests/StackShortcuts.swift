import Basics
import SwarmModel
import ClusterSession
import Compose
import SwarmStore
@testable import StackDeployment

extension StackDryRun {
    /// - Parameters:
    ///   - stack: the parsed Compose files.
    ///   - name: the stack's name.
    /// - Throws: `invalidStackName`.
    init(_ stack: ComposeStack, as name: String) throws(ComposeError) {
        self.init(try StackRequest(stack, as: name))
    }
}

extension StackPlan {
    /// Creates a plan from the store alone, without any lookups.
    ///
    /// - Throws: `invalidStackName`.
    init(
        _ stack: ComposeStack,
        as name: String,
        in store: Store,
        prune: Bool = false
    ) throws(ComposeError) {
        let options = StackOptions(prune: prune)
        self.init(try StackRequest(stack, as: name, options: options), in: store)
    }
}

extension StackDeployer {
    @discardableResult
    func deploy(
        _ request: StackRequest,
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) -> [ServiceID] {
        try await send(request, isStopped: isStopped, report: report).map(\.id)
    }
}
