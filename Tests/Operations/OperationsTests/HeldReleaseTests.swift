import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct HeldReleaseTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster()
        try cluster.create { $0.update = UpdateConfig(parallelism: 1, delay: .seconds(10)) }
    }

    private func plan(_ kind: ServiceRequest.Kind, accepting risk: RiskKind? = nil) throws
        -> ChangePlan
    {
        let accepted = risk.map { [RiskAcceptance($0)] } ?? []
        return ServiceRequest(kind, of: try cluster.service().id)
            .plan(in: cluster.snapshot, accepting: accepted)
    }

    private mutating func send(_ kind: ServiceRequest.Kind) throws {
        try cluster.skep(#require(plan(kind).admitted().first).command)
    }

    @Test(arguments: [false, true])
    mutating func `a failing update refuses other changes, unless they stop it`(isStuck: Bool)
        throws
    {
        try cluster.docker(
            cluster.update {
                $0.task.container.image = isStuck ? "plain:2.0" : "plain:crash"
                if isStuck { $0.task.resources.reservations.memoryBytes = 1 << 50 }
            }
        )
        cluster.run(.seconds(30))
        let label = ServiceRequest.Kind.labels([try #require(KeyEdit("a=1"))])
        for kind in [label, .scale(3), .scale(5), .restart] {
            #expect(try plan(kind).refusal?.override.description == "release:web")
            #expect(try plan(kind, accepting: .release).refusal == nil)
        }
        for kind in [ServiceRequest.Kind.scale(0), .rollback(to: nil), .image("plain:3.0")] {
            #expect(try plan(kind).refusal == nil)
        }
    }

    @Test mutating func `a healthy update allows a scale`() throws {
        try send(.image("plain:2.0"))
        cluster.run(.seconds(8))
        #expect(try plan(.scale(5)).refusal == nil)
    }

    @Test mutating func `a new release ends a pause, and has the service's own update config`()
        throws
    {
        let config = try cluster.service().spec.update
        try send(.image("plain:2.0"))
        cluster.run(.seconds(2))
        try send(.pause)
        cluster.run(.seconds(30))
        try send(.image("plain:3.0"))
        cluster.run(.seconds(120))
        #expect(cluster.images() == Array(repeating: "plain:3.0", count: 4))
        #expect(try cluster.service().spec.update == config)
    }

    @Test mutating func `a new release does not inherit the config of a rollback`() throws {
        try send(.image("plain:2.0"))
        cluster.run(.seconds(120))
        try send(.scale(5))
        try send(.rollback(to: nil))
        try #require(try cluster.service().spec.marker?.kind == .rollback)
        let spec = try #require(try plan(.image("plain:3.0")).commands.first?.spec)
        #expect(spec.marker == nil && spec.update?.delay == .seconds(10))
    }
}
