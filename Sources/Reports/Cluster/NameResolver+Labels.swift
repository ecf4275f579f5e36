import Localization
package import Operations
package import SwarmModel

extension NameResolver {
    /// Reads the arguments of `label`: `[node|service] NAME [KEY=VALUE|KEY- …]`.
    package func labelChange(_ words: [String]) throws(PromptError) -> (
        subject: ObjectReference, edits: [KeyEdit]
    ) {
        let hasKind =
            words.count > 1 && ["node", "service"].contains(words[0]) && KeyEdit(words[1]) == nil
        let edits = try words.dropFirst(hasKind ? 2 : 1).map { word throws(PromptError) in
            guard let edit = KeyEdit(word) else {
                throw PromptError("invalid argument \(word): expected KEY=VALUE or KEY-")
            }
            return edit
        }
        guard hasKind else { return (try nodeOrService(words.first ?? ""), edits) }
        return (
            words[0] == "node" ? .node(try node(words[1]).id) : .service(try service(words[1]).id),
            edits
        )
    }

    private func nodeOrService(_ name: String) throws(PromptError) -> ObjectReference {
        let node = try self.nodeIfAny(name)
        let service = try? self.service(name)
        guard let node else {
            guard let service else { throw PromptError("no such node or service: \(name)") }
            return .service(service.id)
        }
        guard let service else { return .node(node.id) }
        // An exact name takes precedence over a prefix match.
        let isNode = node.displayName == name
        guard isNode != (service.name == name) else {
            throw PromptError(
                "ambiguous name: use label node \(name) or label service \(name)"
            )
        }
        return isNode ? .node(node.id) : .service(service.id)
    }
}
