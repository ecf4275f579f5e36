package import ArgumentParser
import SwarmModel
package import SwarmStore
package import Synchronization

/// A shell's request for the names of a cluster's objects.
///
/// The parser only records it, and the program answers it. With an asynchronous completion,
/// ArgumentParser would abort every synchronous parse.
package struct NameCompletion: Sendable {
    package static let requested = Mutex<NameCompletion?>(nil)

    package let words: [String]
    package let prefix: String
    package let read: @Sendable (Store) -> [String]
}

extension CompletionKind {
    package static var services: CompletionKind { names { $0.services.map(\.name) } }
    package static var stacks: CompletionKind { names { $0.services.compactMap(\.stack) } }
    package static var nodes: CompletionKind { names { $0.nodes.map(\.displayName) } }

    package static var servicesAndStacks: CompletionKind {
        names { $0.services.map(\.name) + $0.services.compactMap(\.stack) }
    }

    private static func names(_ read: @escaping @Sendable (Store) -> [String]) -> CompletionKind {
        .custom { words, _, prefix in
            NameCompletion.requested.withLock {
                $0 = NameCompletion(words: words, prefix: prefix, read: read)
            }
            return []
        }
    }
}
