import Basics
import ClusterSession
import Compose
import Console
import ConsoleLoop
import FoundationEssentials
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// Brings a stack to what a request says, notes it in the swarm, and waits for it.
struct StackWork: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine

    /// What came of it.
    struct Outcome: Sendable {
        let services: [ServiceWatch]
        let index: PlanIndex
        /// The number that the swarm remembers it by; `nil` if nothing was new.
        let number: Int?
    }

    /// Waits until nothing is left of a stack of that name that was removed.
    func waitForRemoval(of stack: String) async throws {
        while true {
            let left = StackRemains(of: stack, in: await session.snapshot().store).count
            if left == 0 { return }
            progress.show("stack \(stack) is still being removed: \(left) tasks left to stop")
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Deploys.
    ///
    /// - Parameters:
    ///   - request: the stack, looked up.
    ///   - message: what it is for, to be noted with it.
    /// - Returns: the stack's services, to be waited for.
    /// - Throws: the first refusal, or that it was interrupted.
    func deploy(_ request: StackRequest, message: String) async throws -> Outcome {
        let before = await session.snapshot().store
        let note = StackRecord(of: request, message, in: before)
        let changed = try await carryOut(request)
        let now = try await session.snapshot(
            showing: changed,
            without: request.pruned(in: before),
            telling: progress
        )
        let services = request.serviceNames.compactMap { now.store.service(named: $0) }
        let watches = services.map { service in
            let isChanged = changed.contains(service.id)
            return ServiceWatch(service, after: isChanged ? .change : .presence, now: now.now)
        }
        return Outcome(
            services: watches,
            index: PlanIndex(of: request.name.text, in: now.store),
            number: await remember(note, of: request.name.text)
        )
    }

    private func carryOut(_ request: StackRequest) async throws -> [ServiceID] {
        do throws(StackError) {
            return try await StackDeployer(session: session).deploy(
                request,
                isStopped: { Task.isCancelled },
                report: { event in
                    if event.isComplaint {
                        progress.warn(event.line)
                    } else {
                        progress.note(event.line)
                    }
                }
            )
        } catch {
            throw failure(error)
        }
    }

    /// The reason, after what was done all the same.
    private func failure(_ error: StackError) -> Failure {
        switch error {
        case .halfDone(let reason, let made):
            for step in made { progress.warn("done before it failed: \(step.line)") }
            return failure(reason)
        case .stopped(let left, let unanswered):
            for line in left { progress.warn("not done: \(line)") }
            if let unanswered { progress.warn("perhaps done, nobody answered: \(unanswered)") }
        case .dataChanged(_, _, let next):
            return Failure("\(error.message). --renew makes \(next) in its place")
        default: break
        }
        return Failure(error.message)
    }

    /// Notes the deployment; one that cannot be noted is done all the same.
    private func remember(_ record: StackRecord, of stack: String) async -> Int? {
        do throws(EngineError) {
            return try await StackHistory.note(record, of: stack, in: session) { error in
                progress.show("the cluster does not answer: \(error.message)")
                return await StackHistory.waitBeforeRetry()
            }?.number
        } catch {
            progress.warn("the deployment is not noted in the swarm: \(error.message)")
            return nil
        }
    }
}

extension StackRecord {
    /// A deployment by whoever runs this program, before it is carried out.
    init(of request: StackRequest, _ message: String = "", in store: Store) {
        let environment = ProcessInfo.processInfo.environment
        // A runner's own account says nothing of who has started the pipeline.
        let names = ["GITHUB_ACTOR", "GITLAB_USER_LOGIN"]
        let user = names.lazy.compactMap { environment[$0] }.first { !$0.isEmpty }
        self.init(
            moment: .current,
            author:
                "\(user ?? ProcessInfo.processInfo.userName)@\(ProcessInfo.processInfo.hostName)",
            files: request.files,
            message: message,
            changes: StackPlan(request, in: store).items.filter(\.isSent).map(\.markedText)
        )
    }
}

extension StackPlan.Item {
    /// Whether a deployment sends something for it.
    var isSent: Bool {
        switch change {
        case .unchanged, .fixed, .unreadable, .leftOver(isPruned: false), .refused: false
        case .add, .succeed, .change, .credentials, .resume, .leftOver: true
        }
    }
}
