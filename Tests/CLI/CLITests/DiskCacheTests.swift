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

    private func measure(freeGiB: Int64?, isSilent: Bool = false) {
        let space = freeGiB.map { DiskSpace(total: 100 << 30, free: $0 << 30) }
        cache.store(space, of: node, isSilent: isSilent, at: start)
    }

    private func disk(after seconds: Int) -> NodeDisk? {
        cache.disk(of: node, at: start + .seconds(seconds))
    }

    @Test func `a disk with much room is measured once a minute`() {
        measure(freeGiB: 23)
        #expect(disk(after: 59)?.space?.free == 23 << 30)
        #expect(disk(after: 60) == nil && disk(after: -1) == nil)
    }

    @Test(arguments: [22, 0, nil] as [Int64?])
    func `a disk that may soon be nearly full is measured each time`(freeGiB: Int64?) {
        measure(freeGiB: 90)
        measure(freeGiB: freeGiB)
        #expect(disk(after: 0) == nil)
    }

    @Test func `a node that did not respond stays unknown for five minutes`() {
        measure(freeGiB: nil, isSilent: true)
        #expect(disk(after: 299) == NodeDisk(space: nil, at: start))
        #expect(disk(after: 300) == nil)
    }
}
