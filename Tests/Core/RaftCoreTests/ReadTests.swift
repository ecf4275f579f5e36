import Basics
import Testing

@testable import RaftCore

@Suite struct ReadTests {
    @Test func `serves a read after a quorum confirms the leader`() throws {
        var group = PeerGroup(3)
        group.elect(1)
        try group.propose("a", 1)
        group.deliver()
        try group.read(7, 1)
        #expect(group.reads(1).isEmpty)
        group.deliver()
        #expect(group.reads(1) == [RaftRead(token: 7, index: group[1].commitIndex)])
    }

    @Test func `a follower serves a read after it has applied the leader's read index`()
        throws
    {
        var group = PeerGroup(3)
        group.elect(1)
        group.isLost = { $0.to == 3 && $0.kind == .append }
        try group.propose("a", 1)
        group.deliver()
        try group.read(8, 3)
        group.deliver()
        #expect(group.applied(3) == [])
        #expect(group.reads(3).isEmpty)
        group.isLost = { _ in false }
        group.tick(2)
        #expect(group.applied(3) == ["a"])
        #expect(group.reads(3) == [RaftRead(token: 8, index: group[1].commitIndex)])
    }

    @Test func `a deposed leader serves no reads and fails them when it steps down`()
        throws
    {
        var group = PeerGroup(3)
        group.elect(1)
        group.isolate(1)
        try group.read(9, 1)
        group.deliver()
        #expect(group.reads(1).isEmpty)
        group.tick(20)
        #expect(group.reads(1) == [RaftRead(token: 9, index: nil)])
    }

    @Test func `RFT-4 a new leader serves reads only after it has committed in its own term`()
        throws
    {
        var group = PeerGroup(3)
        group.on(1) { $0.campaign() }
        group.deliver { $0.kind.isAboutVotes }
        try group.read(1, 1)
        group.deliver { [.heartbeat, .heartbeatResponse].contains($0.kind) }
        #expect(group.reads(1).isEmpty)
        group.tick(2)
        #expect(group.reads(1) == [RaftRead(token: 1, index: group[1].commitIndex)])
    }

    @Test func `a sole voter serves reads immediately, and a leaderless peer rejects them`() throws
    {
        var group = PeerGroup(1)
        #expect(throws: RaftRejection.notLeader(leader: nil)) { try group.read(1, 1) }
        group.elect(1)
        try group.read(2, 1)
        #expect(group.reads(1) == [RaftRead(token: 2, index: 2)])
    }
}

extension PeerGroup {
    fileprivate mutating func read(_ token: UInt64, _ id: RaftID) throws(RaftRejection) {
        try on(id) { peer throws(RaftRejection) in try peer.readIndex(token: token) }
    }
}
