import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// Waits until the containers of stopped services have exited, so that a start adds no second writer.
package struct ContainerWait: ClusterOperation {
    private var stopping: [Service]

    package init(before starting: [Service], in snapshot: ClusterSnapshot) {
        stopping = starting.filter(\.spec.writesData)
        observe(snapshot)
    }

    package var isOver: Bool { stopping.isEmpty }
    package var status: String {
        isOver
            ? "the containers have exited"
            : "waiting for \(Amount.list(stopping.map(\.name))) to exit"
    }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] { [] }

    package mutating func observe(_ snapshot: ClusterSnapshot) {
        stopping = stopping.compactMap { snapshot.store.service($0.id) }.filter {
            snapshot.store.isStopping($0, now: snapshot.observed)
        }
    }

    package mutating func stop(_ reason: StopReason) { stopping = [] }
}
