import SwarmModel
import ClusterSession
import SwarmStore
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
            guard let store = await store(for: words) else { return [] }
            // A node chooses its own name, and a shell can expand a candidate.
            return Set(read(store)).filter {
                $0.hasPrefix(prefix) && $0.wholeMatch(of: /\w[\w.-]*/) != nil
            }.sorted()
        }
    }

    /// Reads the cluster that a command line selects, or gives up after two seconds.
    private static func store(for words: [String]) async -> Store? {
        func value(of names: String...) -> String? {
            // bash splits a word at = and at the colons of an address.
            let line = words.joined(separator: " ").replacing(/\s?([=:])\s?/) {
                $0.1 == "=" ? " " : ":"
            }
            return line.split(separator: " ").drop { !names.contains(String($0)) }.dropFirst().first
                .map(String.init)
        }
        // Opening a state directory would start its cluster.
        guard value(of: "--state") == nil else { return nil }
        let choice: EngineChoice =
            value(of: "-H", "--host").map { .host($0) } ?? value(of: "--context").map {
                .context($0)
            } ?? .usual
        // A task group would wait for a connection that cannot be canceled.
        let (results, sink) = AsyncStream.makeStream(of: Store?.self)
        let tasks = [
            Task {
                let session = try? await choice.attach()
                let store = await session?.snapshot().store
                await session?.close()
                sink.yield(store)
            },
            Task {
                try? await Task.sleep(for: .seconds(2))
                sink.finish()
            },
        ]
        defer { for task in tasks { task.cancel() } }
        for await store in results { return store }
        return nil
    }
}
