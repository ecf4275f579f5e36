import Basics
@testable import CLI
import ClusterSession
import Forecasting
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests that the tables, `status`, `why`, `wait` and `watch` agree about generated services.
struct DiagnosisAgreementTests {
    @Test(arguments: 0..<4 as Range<UInt64>)
    func `every front end gives the same verdict`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var other = SeededGenerator(seed: seed + 100)
        var swarm = try TestSwarm()
        let names = (1...12).map { "s\($0)" }
        for name in names {
            try swarm.perform(.createService(Self.spec(name, using: &random)))
        }
        var texts: Set<String> = []
        for _ in 0..<25 {
            try change(&swarm, try #require(names.randomElement(using: &random)), using: &random)
            swarm.run(.seconds(try #require([1, 4, 15, 40].randomElement(using: &random))))
            texts.formUnion(expectAgreement(in: swarm))
            try expectWhyAgrees(about: try #require(names.randomElement(using: &other)), in: swarm)
        }
        #expect(texts.count >= 6, "the generator must reach many states: \(texts)")
    }

    private static let images = [
        "web:1.0", "web:2.0", "web:1.0", "web:crash", "web:oneshot", "web:exit7", "web:unhealthy",
    ]

    private static func spec(_ name: String, using random: inout SeededGenerator) -> ServiceSpec {
        func pick<T>(_ options: T...) -> T {
            options[Int.random(in: options.indices, using: &random)]
        }
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: images[pick(0, 1, 2, 3, 4, 5, 6)])),
            mode: pick(
                .replicated(replicas: 1),
                .replicated(replicas: 3),
                .replicated(replicas: 2),
                .global,
                .global,
                .globalJob,
                .replicatedJob(maxConcurrent: 2, totalCompletions: 3)
            )
        )
        spec.task.placement.constraints = pick(
            [],
            [],
            [],
            ["node.hostname == node2"],
            ["node.labels.a == b"]
        )
        spec.task.restart = RestartPolicy(condition: pick(.any, .any, .onFailure, .none))
        spec.task.restart?.maxAttempts = pick(0, 0, 2)
        if !spec.mode.isJob {
            spec.update = UpdateConfig(failureAction: pick(.pause, .rollback, .continue))
            spec.update?.order = pick(.stopFirst, .startFirst)
        }
        return spec
    }

    private func change(
        _ swarm: inout TestSwarm,
        _ name: String,
        using random: inout SeededGenerator
    ) throws {
        let node = "node\(Int.random(in: 2...4, using: &random))"
        let image = Self.images[Int.random(in: Self.images.indices, using: &random)]
        let isOn = Bool.random(using: &random)
        switch Int.random(in: 0..<8, using: &random) {
        case 0: try swarm.set(isOn ? .active : .drain, of: node)
        case 1: try? swarm.power(isOn, node)
        case 2:
            try swarm.update(name) {
                if $0.mode.replicas != nil { $0.mode = .replicated(replicas: isOn ? 4 : 0) }
            }
        case 3:
            try swarm.update(name) {
                $0.task.placement.constraints = isOn ? [] : ["node.labels.a == b"]
            }
        default: try swarm.update(name) { $0.task.container.image = image }
        }
    }

    private func expectWhyAgrees(about name: String, in swarm: TestSwarm) throws {
        let snapshot = swarm.snapshot
        let why = try WhyQuestion(name, in: snapshot, at: swarm.now)
        let report = try PlacementReader(mirror: snapshot.store).report(on: why.question)
        let page = why.page(
            report,
            findings: swarm.findings.listed.about(why.service),
            width: 1_000
        )
        let service = try #require(snapshot.store.service(named: name))
        let diagnosis = ServiceDiagnosis(of: service, in: snapshot)
        guard diagnosis.taskHealth >= .degraded else { return }
        #expect(
            page.contains { $0.text.string.hasSuffix(diagnosis.reasonText) }
                || diagnosis.updateHealth >= .degraded
                    && page.contains { $0.text.string.contains(diagnosis.counts.presentText) },
            "\(page.map(\.text))"
        )
    }

    /// Compares the front ends for every service, and returns the table's status words.
    private func expectAgreement(in swarm: TestSwarm) -> [String] {
        let (snapshot, findings) = (swarm.snapshot, swarm.findings)
        let cluster = ClusterState(snapshot, receivedAt: swarm.now)
        var rollouts = RolloutTrackers()
        rollouts.begin(in: cluster)
        let reader = RowReader(cluster: cluster, rollouts: rollouts, now: snapshot.now)
        var memory = AlertTracker()
        let notice = memory.read(
            findings.all,
            at: swarm.now,
            .init(shortage: .zero, gathering: .zero)
        )
        return snapshot.store.services.map { service in
            let row = reader.cell(.status, of: service).text.string
            let status = findings.all.about(service.id)
            let problems = status.filter { $0.severity > .note }
            var wait = ServiceWatch(service, after: .lastUpdate, now: snapshot.now)
            _ = wait.look(at: snapshot)
            let context: Comment =
                "\(service.name) \(service.spec.mode): \(row), \(wait.state), \(status)"

            #expect(row.hasPrefix("✗") == problems.contains { $0.severity == .failure }, context)
            #expect(reader.isFaulty(.service(service)) == !problems.isEmpty, context)
            #expect(problems.allSatisfy { !$0.reason.isEmpty }, context)
            for finding in status where finding.kind == .replicas && !service.spec.mode.isJob {
                // Unlike docker, the table leaves out the tasks on nodes that are down.
                let counts = ReplicaCounts(of: service, in: snapshot.store)
                #expect(
                    reader.cell(.replicas, of: service).text.string == counts.presentText,
                    context
                )
                #expect(
                    finding.message.hasPrefix("\(counts.running - counts.lost)/\(counts.desired)"),
                    context
                )
            }

            let alerts = notice?.begun.filter { $0.name == service.name }.map(\.words) ?? []
            // The alert about the missing replicas already has the tasks that Swarm passes over.
            let alerting = problems.filter { !($0.isPart && $0.kind == SwarmCheck.passedOver.kind) }
            #expect(alerting.allSatisfy { alerts.contains($0.message) }, context)
            #expect(alerts.allSatisfy { status.map(\.message).contains($0) }, context)

            switch wait.state {
            case .done, .settling: #expect(problems.isEmpty, context)
            case .failed, .rollingBack:
                #expect(
                    !problems.isEmpty || status.contains { $0.rolledBackUpdate != nil },
                    context
                )
            case .turning(_, _, let obstacle):
                // A wait that continues needs a visible cause, unless Swarm is just reacting.
                let isRecent = snapshot.now - service.meta.updatedAt < .seconds(5)
                #expect(!row.hasPrefix("●") || isRecent, context)
                #expect(
                    obstacle.map { text in status.contains { $0.reason.contains(text.prefix(20)) } }
                        != false || problems.isEmpty,
                    context
                )
            case .superseded: Issue.record(context)
            }
            if wait.state == .done, row == "● running" {
                #expect(
                    reader.cell(.replicas, of: service).text.string == "\(wait.up)/\(wait.desired)",
                    context
                )
            }
            return row.filter { !$0.isNumber }
        }
    }
}
