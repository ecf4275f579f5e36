import Grammar
import ClusterSession
import EngineClient
import Stacks
import SwarmStore
import Synchronization

extension NameCompletion {
    func names() async -> [String] {
        guard let store = await store() else { return [] }
        // A node chooses its own name, and a shell can expand a candidate.
        return Set(read(store)).filter {
            $0.hasPrefix(prefix) && $0.wholeMatch(of: /\w[\w.-]*/) != nil
        }.sorted()
    }

    /// Reads the cluster that the command line selects, or times out after two seconds.
    private func store() async -> Store? {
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
        return await lastReport(until: .now + .seconds(2)) { report in
            guard let session = try? await choice.attach() else { return }
            report(await session.snapshot().store)
            await session.close()
        }
    }
}
