import ClusterSession
package import Console
import SwarmModel
import Synchronization

/// The console's message queue, which keeps only the latest snapshot of each tab.
///
/// Any task may post. A single loop takes all queued items at once, so a burst of changes costs one
/// frame.
package final class Inbox: Sendable {
    enum Item: Sendable {
        /// A message and its tab.
        ///
        /// A `nil` tab means that the message is for the terminal.
        case message(ConsoleMessage, TabID?)
        /// The result of opening a cluster for a new tab, and the tab that requested it.
        case found(Result<ConsoleStart, EngineError>, request: Int?)
    }

    private struct Waiting {
        var items: [Item] = []
        var snapshots: [TabID: ClusterSnapshot] = [:]
        var isClosed = false

        /// Appends log lines to the last queued message if it belongs to the same stream.
        ///
        /// An engine may send each line separately, and a message per line would cost more than the
        /// line itself.
        ///
        /// - Returns: whether the lines were appended.
        mutating func join(_ lines: [LogLine], of stream: LogStreamID, to tab: TabID?) -> Bool {
            guard case .message(.logLines(stream, var joined, ended: false), tab)? = items.last
            else { return false }
            items.removeLast()
            joined += lines
            items.append(.message(.logLines(stream, joined, ended: false), tab))
            return true
        }
    }

    private let waiting = Mutex(Waiting())
    private let wakeup: AsyncStream<Void>
    private let ring: AsyncStream<Void>.Continuation

    package init() {
        (wakeup, ring) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    package func post(_ message: ConsoleMessage, to tab: TabID? = nil) {
        waiting.withLock { waiting in
            if case .snapshot(let snapshot) = message, let tab {
                waiting.snapshots[tab] = snapshot
            } else if case .logLines(let stream, let lines, ended: false) = message,
                waiting.join(lines, of: stream, to: tab)
            {
                return
            } else {
                waiting.items.append(.message(message, tab))
            }
        }
        ring.yield()
    }

    func post(_ found: Result<ConsoleStart, EngineError>, request: Int?) {
        waiting.withLock { $0.items.append(.found(found, request: request)) }
        ring.yield()
    }

    /// Wakes the loop without posting a message.
    package func wake() { ring.yield() }

    package func close() {
        waiting.withLock { $0.isClosed = true }
        ring.finish()
    }

    /// Waits for items and takes them, or returns `nil` if the inbox is closed.
    func take(_ iterator: inout AsyncStream<Void>.Iterator) async -> [Item]? {
        guard await iterator.next() != nil else { return nil }
        return takeWaiting()
    }

    package func makeIterator() -> AsyncStream<Void>.Iterator { wakeup.makeAsyncIterator() }

    /// Takes all queued items without waiting.
    func takeWaiting() -> [Item] {
        waiting.withLock { waiting in
            let snapshots = waiting.snapshots.sorted { $0.key < $1.key }
                .map { Item.message(.snapshot($0.value), $0.key) }
            defer {
                waiting.items.removeAll()
                waiting.snapshots.removeAll()
            }
            return snapshots + waiting.items
        }
    }
}

/// Posts messages to the console's queue on behalf of one tab.
struct TabInbox: Sendable {
    let inbox: Inbox
    let tab: TabID

    func post(_ message: ConsoleMessage) { inbox.post(message, to: tab) }
}
