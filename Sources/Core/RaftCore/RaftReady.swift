extension RaftPeer {
    /// The work that the host must do for a peer, in this order.
    ///
    /// 1. Write ``snapshot``, ``entries`` and ``hardState`` to disk atomically
    ///   (``Disk/write(_:)``). Data that is lost before this write was never acknowledged.
    /// 2. Send ``messages``.
    /// 3. Restore the host's state from the snapshot, then apply ``committed``.
    /// 4. Complete ``reads``.
    package struct Ready: Sendable {
        var raw = RawReady()

        package init() {}

        /// The term, vote and commit index, if they changed.
        package var hardState: RaftHardState? { raw.hardState }
        /// The role and leader, if they changed.
        package var softState: RaftSoftState? { raw.softState }
        /// A snapshot from the leader, which replaces the whole log and the state.
        package var snapshot: Snapshot? { raw.snapshot.map(Snapshot.init(raw:)) }
        /// The entries to write.
        ///
        /// They replace all entries on disk at or after the first entry's index.
        package var entries: [Entry] { raw.entries.map(Entry.init) }
        package var messages: [Message] { raw.messages.map(Message.init) }
        /// The newly committed entries, which the caller must apply to its state machine.
        package var committed: [Entry] { raw.committed.map(Entry.init) }
        package var reads: [RaftRead] { raw.reads }

        /// Whether any data must be written to disk before the messages are sent.
        package var mustWrite: Bool {
            raw.hardState != nil || raw.snapshot != nil || !raw.entries.isEmpty
        }
    }

    package struct Entry: Sendable {
        let raw: RawEntry

        package var index: UInt64 { raw.index }

        package var payload: Payload? {
            guard raw.kind == .payload, let body = raw.body else { return nil }
            return unsafeDowncast(body, to: PayloadBox<Payload>.self).payload
        }

        package var membershipChange: RaftMembershipChange? { raw.membershipChange }
    }

    /// The state as of an index, which replaces all entries through that index.
    package struct Snapshot: Sendable {
        let raw: RawSnapshot

        package var position: RaftPosition { raw.position }
        package var membership: RaftMembership { raw.membership }
        package var state: State {
            unsafeDowncast(raw.body, to: PayloadBox<State>.self).payload
        }
    }

    /// A message from one peer to another.
    package struct Message: Sendable {
        let raw: RawMessage

        package var from: RaftID { raw.from }
        package var to: RaftID { raw.to }
        package var kind: RaftMessageKind { raw.kind }
        package var entries: [Entry] { raw.entries.map(Entry.init) }
        package var snapshot: Snapshot? { raw.snapshot.map(Snapshot.init(raw:)) }
    }
}
