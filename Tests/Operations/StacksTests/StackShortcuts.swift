import Basics
import ClusterSession
import Compose
import Operations
import Sending
import SwarmModel
import SwarmStore

@testable import Stacks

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

extension ClusterSession {
    @discardableResult
    func deploy(
        _ stack: ComposeStack,
        as name: String,
        options: StackOptions = StackOptions(),
        isStopped: () -> Bool = { false },
        report: (String) -> Void
    ) async throws(StackError) -> StackDeployment {
        let request: StackRequest
        do { request = try StackRequest(stack, as: name, options: options) } catch {
            throw .compose(error)
        }
        return try await deploy(request.lookedUp(in: self), isStopped: isStopped, report: report)
    }

    /// Runs a deployment, whose entry is optional so that a test can list the other commands.
    @discardableResult
    func deploy(
        _ request: StackRequest,
        isRecorded: Bool = false,
        isStopped: () -> Bool = { false },
        report: (String) -> Void = { _ in }
    ) async throws(StackError) -> StackDeployment {
        let owner = OperationOwner(author: "ada@build", startedAt: WallTime(nanoseconds: 0))
        var runner = try await OperationRunner(
            StackDeployment(request, in: snapshot(), owner: owner, describedBy: nil)
        )
        runner.operation.isRecorded = isRecorded
        let options = RequestOptions(
            sendsRegistryAuth: request.options.sendsRegistryAuth,
            replacesSpec: true
        )
        var waited = Duration.zero
        var printed = 0
        while !runner.isOver {
            if isStopped() || Task.isCancelled { runner.stop(.interrupted) }
            var snapshot = await snapshot()
            snapshot.now = snapshot.now + waited
            let commands = runner.step(snapshot)
            for message in runner.messages[printed...] { report(message.text) }
            printed = runner.messages.count
            for command in commands {
                do {
                    runner.receive(
                        .success(try await send(command, options: options)),
                        now: snapshot.now
                    )
                } catch {
                    runner.receive(.failure(error), now: snapshot.now)
                }
            }
            if commands.isEmpty { waited += .milliseconds(500) }
        }
        if let error = runner.operation.error { throw error }
        return runner.operation
    }
}
