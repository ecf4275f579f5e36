import Basics
import Foundation
import NodeCalls
import SwarmModel
import Testing

@testable import CLI

final class DiskCacheTests {
    private let home = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    private let cache: DiskCache
    private let node: NodeID
    private let start = WallTime(nanoseconds: 1_000_000_000_000)

    init() throws {
        cache = DiskCache(environment: ["HOME": home.path])
        node = try #require(NodeID(String(repeating: "a", count: 25)))
    }

    deinit { try? FileManager.default.removeItem(at: home) }

    private func measure(freeGiB: Int64?, isCostly: Bool = false) {
        let space = freeGiB.map { DiskSpace(total: 100 << 30, free: $0 << 30) }
        cache.store(space, of: node, isCostly: isCostly, at: start)
    }

    private func disk(after seconds: Int) -> NodeDisk? {
        cache.disk(of: node, at: start + .seconds(seconds))
    }

    /// The disk is nearly full at 10 GiB, and a GiB takes 51.2 seconds at 20 MiB per second.
    @Test(arguments: [(11, 51), (20, 512), (90, 900)] as [(Int64, Int)])
    func `a measurement is used until the disk can be nearly full`(freeGiB: Int64, seconds: Int) {
        measure(freeGiB: freeGiB)
        #expect(disk(after: seconds - 1)?.space?.free == freeGiB << 30)
        #expect(disk(after: seconds) == nil && disk(after: -1) == nil)
    }

    @Test(arguments: [10, 0, nil] as [Int64?])
    func `a nearly full disk is measured each time`(freeGiB: Int64?) {
        measure(freeGiB: 90)
        measure(freeGiB: freeGiB)
        #expect(disk(after: 0) == nil)
    }

    @Test func `a node that did not respond stays unknown for five minutes`() {
        measure(freeGiB: nil, isCostly: true)
        #expect(disk(after: 299) == NodeDisk(space: nil, at: start))
        #expect(disk(after: 300) == nil)
    }
}
