import SwarmModel

/// Describes how to check whether a change was applied when its response was lost.
enum ChangeTrace: Sendable {
    /// An object was created if the list contains this name with an ID other than `known`.
    case creation(list: EngineRequest, name: String, known: String?)
    /// An object was updated if it has a new version and the spec that was sent.
    case update(path: String, version: UInt64, before: JSONValue, after: JSONValue?)
    /// An object was removed if it no longer exists.
    case removal(path: String)
    /// A container was stopped if it is no longer running.
    case ending(path: String)

    /// The result of checking the engine's state.
    enum Finding: Hashable, Sendable {
        /// The change was applied.
        ///
        /// Carries the ID of the created object, if any.
        case done(id: String?)
        /// The object is unchanged.
        case untouched
        /// Another client has changed the object since.
        case overtaken
    }

    /// Derives the expected effect of a request, or returns `nil` if the effect cannot be observed.
    ///
    /// - Parameters:
    ///   - request: the request that was sent.
    ///   - before: the object's previous spec, needed to distinguish it from another client's
    ///     change.
    ///   - known: looks up the existing ID for the name of the object to create.
    init?(_ request: EngineRequest, before: JSONValue?, known: (EngineList, String) -> String?) {
        let path = request.path
        switch request.method {
        case .get, .head, .put: return nil
        case .delete:
            self = .removal(path: path.hasPrefix("/containers/") ? path + "/json" : path)
        case .post:
            if path.hasPrefix("/containers/"), path.hasSuffix("/stop") {
                self = .ending(path: path.dropLast("/stop".count) + "/json")
            } else if path.hasSuffix("/create"), let name = request.body?["Name"]?.text,
                let list = EngineList.allCases.first(where: { path == "/\($0.word)s/create" })
            {
                let query = [EngineRequest.filters(["name": [name]])]
                let listing = EngineRequest(.get, "/\(list.word)s", query: query)
                self = .creation(list: listing, name: name, known: known(list, name))
            } else if path.hasSuffix("/update"), let body = request.body,
                let version = request.query.first(where: { $0.name == "version" })?.value,
                let version = UInt64(version)
            {
                // The spec that a rollback restores is not the spec in its request.
                let isRollback = request.query.contains { $0.name == "rollback" }
                self = .update(
                    path: String(path.dropLast("/update".count)),
                    version: version,
                    before: before ?? body,
                    after: isRollback ? nil : body
                )
            } else {
                return nil
            }
        }
    }

    /// The read request whose response shows whether the change was applied.
    var question: EngineRequest {
        switch self {
        case .creation(let list, _, _): list
        case .update(let path, _, _, _), .removal(let path), .ending(let path):
            EngineRequest(.get, path)
        }
    }

    /// Whether only the engine that received the change can verify it, as with containers and
    /// volumes.
    var isLocal: Bool {
        let path = question.path
        return path.hasPrefix("/containers/") || path.hasPrefix("/volumes/")
    }

    /// Interprets the response to ``question``.
    ///
    /// Pass `nil` if the object does not exist.
    func finding(in response: JSONValue?) -> Finding {
        switch self {
        case .creation(_, let name, let known):
            let found = response?.elements.first {
                ($0["Spec"]?["Name"] ?? $0["Name"])?.text == name
            }
            let id = (found?["ID"] ?? found?["Id"])?.text
            return id == nil || id == known ? .untouched : .done(id: id)
        case .removal: return response == nil ? .done(id: nil) : .untouched
        case .ending:
            return response?["State"]?["Running"]?.flag == true ? .untouched : .done(id: nil)
        case .update(_, let version, let before, let after):
            guard let response else { return .overtaken }
            guard response["Version"]?["Index"]?.integer != Int64(exactly: version) else {
                return .untouched
            }
            let spec = response["Spec"] ?? .object([])
            guard let after else {
                return spec.isEquivalent(as: before) ? .untouched : .done(id: nil)
            }
            let change = SpecChange(before: before, after: after)
            if change.isIn(spec) { return .done(id: nil) }
            // Status changes also increment a service's version.
            if spec.isEquivalent(as: before) { return .untouched }
            return response["PreviousSpec"].map(change.isIn) == true ? .done(id: nil) : .overtaken
        }
    }
}

/// The difference that an update was meant to make to a spec.
private struct SpecChange {
    let before: JSONValue
    let after: JSONValue

    /// Whether a spec contains the change, ignoring fields that the engine may have added.
    func isIn(_ spec: JSONValue) -> Bool {
        if spec.applying(changeFrom: before, to: after).isEquivalent(as: spec) { return true }
        guard let desired = try? after.decoded(ServiceSpec.self),
            let old = try? before.decoded(ServiceSpec.self), !Self.areSame(old, desired),
            let found = try? spec.decoded(ServiceSpec.self)
        else { return false }
        return Self.areSame(found, desired)
    }

    /// Whether two specs are equivalent once the managers have filled in the defaults.
    private static func areSame(_ one: ServiceSpec, _ other: ServiceSpec) -> Bool {
        one == other || SpecDifference.between(one, other).isEmpty
    }
}
