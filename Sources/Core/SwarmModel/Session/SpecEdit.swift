/// A spec as Engine API JSON, before and after the user's edit.
package struct SpecEdit: Hashable, Sendable {
    /// The spec before the edit, as indented JSON.
    package var before: String
    /// The user's text, which may be invalid.
    package var after: String

    package init(before: String, after: String) {
        self.before = before
        self.after = after
    }

    /// Creates an edit from an editor's output.
    ///
    /// Trailing newlines do not count as a change.
    package init(before: String, edited: String) {
        let end = edited.lastIndex { !$0.isNewline }.map { edited.index(after: $0) }
        self.init(before: before, after: String(edited[..<(end ?? edited.startIndex)]))
    }

    /// Applies the same change to another version of the spec.
    ///
    /// - Throws: ``JSONError`` if the edited text is not valid JSON.
    package func applied(to spec: JSONValue) throws(JSONError) -> JSONValue {
        spec.applying(
            changeFrom: try JSONValue(bytes: Array(before.utf8)),
            to: try JSONValue(bytes: Array(after.utf8))
        )
    }

    /// Builds the command that applies the edit, for specs that contain only fields that skep
    /// models.
    ///
    /// - Parameters:
    ///   - reference: a service or node.
    ///   - version: the version that the user saw.
    ///   - object: the current object as Engine API JSON.
    /// - Returns: the command to send to the cluster.
    /// - Throws: an error if the edited text is invalid.
    package func command(
        for reference: ObjectReference,
        version: UInt64,
        in object: String
    ) throws(EngineError) -> ClusterCommand {
        do throws(JSONError) {
            let old = try JSONValue(bytes: Array(object.utf8))["Spec"] ?? .object([])
            let tree = try applied(to: old)
            switch reference {
            case .service(let id):
                let spec = try tree.decoded(ServiceSpec.self)
                return .updateService(id, version: version, spec: spec)
            case .node(let id):
                return .updateNode(id, version: version, spec: try tree.decoded(NodeSpec.self))
            default: throw JSONError("only service and node specs can be edited")
            }
        } catch {
            throw EngineError(status: 400, message: error.description)
        }
    }
}
