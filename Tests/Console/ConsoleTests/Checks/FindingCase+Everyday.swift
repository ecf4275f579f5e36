import Basics
import ClusterSession
import NodeCalls
import SwarmModel
import SwarmStore
import SwarmWorld

@testable import Console
@testable import Operations

extension FindingCase {
    static let everyday = [
        Self(kind: "disk") {
            try $0.measure("node2", free: 0)
        } repair: {
            try $0.measure("node2", free: 20 << 30)
        },
        Self(kind: "stack-stopped") { live in
            try live.create("shop_web", replicas: 2) { $0.labels[StackLabel.namespace] = "shop" }
            live.run(.seconds(30))
            try live.request(.stop, of: "shop_web")
        } repair: {
            try $0.request(.start, of: "shop_web")
        },
    ]
}

extension LiveCluster {
    /// Reports a measurement of a disk of 40 GiB, or with `nil`, a failed measurement.
    mutating func measure(_ name: String, free: Int64?, logs: [ContainerLogSize]? = nil) throws {
        let space = free.map { DiskSpace(total: 40 << 30, free: $0) }
        let disk = NodeDisk(space: space, logs: logs, at: driver.model.now)
        send(.nodes(NodeCallID(number: 0), .disk(try node(name).id, disk)))
    }

    mutating func request(_ kind: ServiceRequest.Kind, of name: String) throws {
        let request = ServiceRequest(kind, of: try service(name).id)
        for admitted in try request.plan(in: .init(of: store, now: world.now)).admitted() {
            try perform(admitted.command)
        }
        run(.seconds(30))
    }
}
