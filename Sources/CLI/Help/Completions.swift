import SwarmModel
import SwarmStore
import Synchronization
import ArgumentParser
import EngineClient
import FoundationEssentials
import Theming

// Shell completions for values that are only known at run time.
extension CompletionKind {
    static var themes: CompletionKind { .custom { _, _, _ in ThemeLibrary.ofThisProgram.names } }

    static var dockerContexts: CompletionKind {
        .custom { _, _, _ in
            ["default"] + DockerContexts(environment: ProcessInfo.processInfo.environment).names
        }
    }

    static var services: CompletionKind { names { $0.services.map(\.name) } }
    static var stacks: CompletionKind { names { $0.services.compactMap(\.stack) } }
    static var nodes: CompletionKind { names { $0.nodes.map(\.displayName) } }

    static var servicesAndStacks: CompletionKind {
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
