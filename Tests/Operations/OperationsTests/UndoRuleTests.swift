import Basics
import ClusterSession
import Localization
import SuiteKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing
import UndoKit

@testable import Operations
@testable import Stacks

/// Plays every short history of a stack, and compares the undo after each with ``UndoModel``.
struct UndoRuleTests {
    enum Action: CaseIterable {
        case deploy, crash, rejected, killed, prune, docker, dockerCrash, scale, election, undo
        /// A deployment that fails and rolls itself back.
        case atomic
        /// The next action starts before these have finished.
        case startDeploy, startUndo

        static let basic = allCases.filter { ![.atomic, .startDeploy, .startUndo].contains($0) }
    }

    @Test(arguments: Action.allCases)
    func `an undo follows the rule after up to two actions`(first: Action) throws {
        try History().check(first, then: Action.allCases, depth: 2)
    }

    /// In each, a crash loop hides a release, or the same crash is deployed twice.
    private static let repeatedCrashes: [[Action]] = [
        [.crash, .crash, .deploy],
        [.crash, .docker, .dockerCrash, .docker],
        [.crash, .docker, .dockerCrash, .rejected],
        [.crash, .undo, .dockerCrash, .deploy],
        [.deploy, .rejected, .dockerCrash, .dockerCrash],
        [.docker, .dockerCrash, .undo],
        [.dockerCrash, .deploy, .crash, .undo],
        [.dockerCrash, .deploy, .docker, .dockerCrash],
        [.dockerCrash, .deploy, .dockerCrash, .dockerCrash],
    ]

    private static let overlaps: [[Action]] = [
        [.deploy, .deploy, .startUndo],
        [.docker, .docker, .startUndo, .startUndo],
        [.deploy, .deploy, .startUndo, .docker],
        [.deploy, .deploy, .startUndo, .undo],
        [.deploy, .atomic, .deploy, .undo],
        [.crash, .deploy, .crash],
    ]

    @Test(arguments: repeatedCrashes + overlaps)
    func `an undo follows the rule after a crash loop or an overlap`(actions: [Action]) throws {
        var history = try History()
        for action in actions { try history.play(action) }
        try history.undo()
    }

    @Suite(.optIn(.long)) struct Long {
        @Test(arguments: Action.basic)
        func `an undo follows the rule after up to four actions`(first: Action) throws {
            try History().check(first, then: Action.basic, depth: 4)
        }

        @Test(arguments: Action.allCases)
        func `an undo follows the rule after up to three actions that can overlap`(first: Action)
            throws
        {
            try History().check(first, then: Action.allCases, depth: 3)
        }
    }

    private struct ServiceState: Equatable {
        var tag: String
        var replicas = 1
    }

    private typealias Stack = [String: ServiceState]

    private struct History {
        private var cluster: TestCluster
        private var model = UndoModel()
        private var actions: [Action] = []
        /// One bad release is undone once, so an undo changes nothing in these two states (G2).
        private var isUndoing = false
        private var hasRolledItselfBack = false
        /// The stack before the last action, if the undo of that action has no reason to refuse.
        private var routineTarget: Stack?

        init() throws {
            cluster = try TestCluster(workers: 1)
            try cluster.set(.drain, of: "node1")
            let first = ServiceState(tag: "0")
            try cluster.deploy(request(["api": first, "cache": first, "web": first]))
            cluster.run(.seconds(120))
            observe()
        }

        private mutating func observe() {
            let working = live.filter { name, service in
                service.tag != "crash"
                    && cluster.images("s_" + name)
                        == Array(repeating: "plain:" + service.tag, count: service.replicas)
            }
            model.observe(live.mapValues(\.tag), working: working.keys)
        }

        private var live: Stack {
            let services = cluster.world.store.services.map { service in
                let tag = service.spec.task.container.image.trimmingPrefix("plain:")
                let state = ServiceState(
                    tag: String(tag),
                    replicas: Int(service.spec.mode.replicas ?? 0)
                )
                return (String(service.name.trimmingPrefix("s_")), state)
            }
            return Dictionary(uniqueKeysWithValues: services)
        }

        func check(_ action: Action, then others: [Action], depth: Int) throws {
            var history = self
            try history.play(action)
            guard depth > 1 else { return try history.undo() }
            for next in others {
                do {
                    try history.check(next, then: others, depth: depth - 1)
                } catch is ExpectationFailedError {
                    // The failure is recorded, and the other histories still run.
                }
            }
        }

        mutating func play(_ action: Action) throws {
            let isClean = Set(actions).isSubset(of: [
                .deploy, .prune, .docker, .scale, .election, .undo,
            ])
            let before = live
            defer {
                let isDeployment = [.deploy, .prune, .docker, .crash, .rejected, .killed].contains(
                    action
                )
                routineTarget = isClean && isDeployment ? before : nil
            }
            actions.append(action)
            switch action {
            case .scale:
                let count = UInt64(actions.count + 2)
                try cluster.docker(
                    cluster.update("s_api") { $0.mode = .replicated(replicas: count) }
                )
            case .election: try cluster.restart("node1")
            case .undo:
                try undo()
                cluster.run(.seconds(60))
                try cluster.superviseAll(1)
            case .startUndo: return try undo()
            case .startDeploy: return try deploy(action)
            case .atomic: try deployAtomically()
            default: try deploy(action)
            }
            cluster.run(.seconds(130))
            if actions.dropLast().last == .startUndo { try cluster.superviseAll(1) }
            isUndoing = false
            observe()
        }

        private mutating func deployAtomically() throws {
            cluster.run(.seconds(130))
            observe()
            let before = live
            // The rollback would also repair a service that was already failing.
            guard before["web"]?.tag != "crash" else { return }
            var file = before
            file["api"]?.tag = "\(actions.count)"
            file["web"]?.tag = "crash"
            var request = try request(file)
            request.rollout.isAtomic = true
            cluster.run(try cluster.deployment(of: request))
            try #require(live == before, "\(actions)")
            hasRolledItselfBack = true
        }

        private mutating func deploy(_ action: Action) throws {
            let before = live
            let tag = "\(actions.count)"
            var file = before
            file["api"]?.tag = tag
            file["web"]?.tag = [.crash, .dockerCrash].contains(action) ? "crash" : tag
            if action == .deploy { file["api"]?.replicas = 2 }
            if action == .prune || action == .rejected {
                file["cache"] = before["cache"] == nil ? ServiceState(tag: tag) : nil
            }
            let isRecorded = action != .docker && action != .dockerCrash
            if isRecorded {
                try cluster.run(cluster.deployment(of: request(file))) { cluster, command in
                    guard command.spec?.name == "s_web" else { return cluster.recorded(command) }
                    if action == .killed { return nil }
                    return action == .rejected
                        ? .failure(EngineError(status: 403, message: "denied"))
                        : cluster.recorded(command)
                }
            } else {
                try cluster.deployWithDocker(request(file))
            }
            let isComplete = action != .killed && action != .rejected
            if !isComplete { file["web"] = before["web"] }
            try #require(live == file, "\(actions)")
            (isUndoing, hasRolledItselfBack) = (false, false)
        }

        mutating func undo() throws {
            let before = live
            if let undo = try? cluster.undo() {
                try cluster.complete(undo)
                // Only a crash loop erases what docker did.
                if undo.rollback?.target.uncertain.isEmpty == false {
                    try #require(
                        before["web"]?.tag == "crash" && actions.contains(.dockerCrash),
                        "\(actions)"
                    )
                }
            }
            let (old, new) = (before.mapValues(\.tag), live.mapValues(\.tag))
            try #require(
                model.stackFault(from: old, to: new) == nil,
                "\(actions): \(old) became \(new)"
            )
            if let routineTarget {
                try #require(live == routineTarget, "\(actions): \(cluster.undoRejection)")
            }
            if isUndoing || hasRolledItselfBack { try #require(live == before, "\(actions)") }
            // Only a scale sets more than two replicas (G9).
            if let count = before["api"]?.replicas, count > 2 {
                try #require(live["api"]?.replicas == count, "\(actions)")
            }
            model.undo(from: old, to: new)
            if live != before { isUndoing = true }
        }

        private func request(_ stack: Stack) throws -> StackRequest {
            let services = stack.map { name, service in
                "\(name): {image: 'plain:\(service.tag)', deploy: {replicas: \(service.replicas), restart_policy: {delay: 15s}}}"
            }
            return try cluster.request(services.sorted(), prune: true)
        }
    }
}
