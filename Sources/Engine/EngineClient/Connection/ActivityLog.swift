import POSIX
package import Basics
import Synchronization

/// The SSH logins and the commands of this process, which a node's own logs show too.
package enum ActivityLog {
    package enum Action: Hashable, Sendable {
        case login, rejectedLogin
        /// A command on the host, or in a container.
        case command([String], container: String?)
    }

    package struct Entry: Sendable {
        package let address: String
        package let action: Action
        package var count = 0
        package var last: WallTime
    }

    private static let limit = 1_000
    private static let stored = Mutex<[Entry]>([])

    /// One entry for each kind of action on an engine's host, the most recent last.
    package static var entries: [Entry] { stored.withLock { $0 } }

    /// Removes an action that was noted when it began, and that has then failed.
    static func withdraw(_ action: Action, at address: String) {
        stored.withLock { entries in
            guard
                let index = entries.lastIndex(where: {
                    $0.address == address && $0.action == action
                })
            else { return }
            entries[index].count -= 1
            if entries[index].count == 0 { entries.remove(at: index) }
        }
    }

    static func note(_ action: Action, at address: String) {
        stored.withLock { entries in
            let index = entries.lastIndex { $0.address == address && $0.action == action }
            let count = index.map { entries.remove(at: $0).count } ?? 0
            entries.append(Entry(address: address, action: action, count: count + 1, last: .now))
            if entries.count > limit { entries.removeFirst() }
        }
    }
}
