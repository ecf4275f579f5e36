import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@Suite struct SnapshotRetentionTests {
    @Test func `the gaps between a day's snapshots grow with their age`() throws {
        var moments: [Moment] = []
        for second in 0..<86_400 {
            moments.append(.zero + .seconds(second))
            if moments.count > 48, let least = SnapshotRetention.leastMissed(of: moments) {
                moments.remove(at: least)
            }
        }
        #expect(moments.count == 48)
        #expect(moments.first == .zero)
        let last = try #require(moments.last)
        #expect(last == .zero + .seconds(86_399))
        for (earlier, later) in zip(moments, moments.dropFirst()) {
            let gap = (later - earlier).nanoseconds
            let age = (last - earlier).nanoseconds
            // A half-hour gap is too long within the last hour, but acceptable within the last day.
            #expect(gap <= max(2_000_000_000, age / 2), "\(earlier) to \(later)")
        }
    }

    @Test func `drops a huge cluster's snapshot if it shares little with the next one`() {
        var random = SeededGenerator(seed: 1)
        let spec = ServiceSpec(
            name: "web",
            task: TaskSpec(container: ContainerSpec(image: "web")),
            mode: .replicated(replicas: 0)
        )
        let service = Service(id: ServiceID(using: &random), spec: spec)
        var store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        store.put(service)
        var past = [(second: 0, store: store)]
        func keep(at second: Int) -> [Int] {
            _ = store.takeChanges()
            past.append((second, store))
            SnapshotRetention.thin(
                &past,
                to: 96,
                moment: { .zero + .seconds($0.second) },
                store: \.store
            )
            return past.map(\.second)
        }
        let ids = (0...SnapshotRetention.hugeCount).map { _ in TaskID(using: &random) }
        for (slot, id) in ids.enumerated() {
            store.create(SwarmTask(id: id, service: service, slot: slot + 1, now: .zero))
        }
        #expect(keep(at: 1) == [0, 1])
        for id in ids.prefix(100) { store.raiseDesired(of: id, to: .shutdown) }
        #expect(keep(at: 2) == [0, 1, 2])
        #expect(past[1].store.taskCount(apartFrom: store) == 100)
        for id in ids { store.raiseDesired(of: id, to: .remove) }
        #expect(keep(at: 3) == [0, 3])
    }

    @Test func `always keeps the first and the latest snapshot`() {
        let moment = Moment.zero
        #expect(SnapshotRetention.leastMissed(of: []) == nil)
        #expect(SnapshotRetention.leastMissed(of: [moment, moment + .seconds(1)]) == nil)
        // The clock does not advance.
        #expect(SnapshotRetention.leastMissed(of: [moment, moment, moment]) == 1)
        let moments = [0, 10, 20, 21, 30].map { moment + .seconds($0) }
        #expect(SnapshotRetention.leastMissed(of: moments) == 1)
        #expect(
            SnapshotRetention.leastMissed(of: [0, 10, 11, 20, 40].map { moment + .seconds($0) })
                == 2
        )
    }
}
