import SwarmModel

/// How to find out whether a change was carried out whose answer never came.
enum ChangeTrace: Sendable {
    /// Something of that name is in a list then, which had another identifier or none before.
    case creation(list: EngineRequest, name: String, known: String?)
    /// The object has another version then, and the spec that was sent.
    case update(path: String, version: UInt64, before: JSONValue, after: JSONValue?)
    /// The object is gone then.
    case removal(path: String)
    /// The container runs no more then.
    case ending(path: String)

    /// What the engine's state says about it.
    enum Finding: Hashable, Sendable {
        /// It was carried out; the identifier of what it made, if it made anything.
        case done(id: String?)
        /// All is as it was.
        case untouched
        /// Somebody else changed the object since.
        case overtaken
    }

    /// Reads off a request what it leaves behind; `nil` for what leaves nothing to be seen.
    ///
    /// - Parameters:
    ///   - request: what was sent.
    ///   - before: the object's spec before; without it, that is not told from somebody else's change.
    ///   - known: finds an identifier for the name of what is to be created.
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
                // What a rollback brings back is not what it sends.
                let isRollback = request.query.contains { $0.name == "rollback" }
                self = .update(
                    path: String(path.dropLast("/update".count)),
                    version: version,
                    before: before ?? body,
                    after: isRollback ? JSONValue?.none : body
                )
            } else {
                return nil
            }
        }
    }

    /// What tells.
    var question: EngineRequest {
        switch self {
        case .creation(let list, _, _): list
        case .update(let path, _, _, _), .removal(let path), .ending(let path):
            EngineRequest(.get, path)
        }
    }

    /// Whether only the engine that was asked can tell, as of containers and volumes.
    var isLocal: Bool {
        let path = question.path
        return path.hasPrefix("/containers/") || path.hasPrefix("/volumes/")
    }

    /// Reads the answer to ``question``; `nil` for an object that is not there.
    func finding(in answer: JSONValue?) -> Finding {
        switch self {
        case .creation(_, let name, let known):
            let found = answer?.elements.first { ($0["Spec"]?["Name"] ?? $0["Name"])?.text == name }
            let id = (found?["ID"] ?? found?["Id"])?.text
            return id == nil || id == known ? .untouched : .done(id: id)
        case .removal: return answer == nil ? .done(id: nil) : .untouched
        case .ending:
            return answer?["State"]?["Running"]?.flag == true ? .untouched : .done(id: nil)
        case .update(_, let version, let before, let after):
            guard let answer else { return .overtaken }
            guard answer["Version"]?["Index"]?.integer != Int64(exactly: version) else {
                return .untouched
            }
            let spec = answer["Spec"] ?? .object([])
            guard let after else {
                return spec.saysTheSame(as: before) ? .untouched : .done(id: nil)
            }
            let change = SpecChange(before: before, after: after)
            if change.isIn(spec) { return .done(id: nil) }
            // A service gets new versions by what becomes of it, too.
            if spec.saysTheSame(as: before) { return .untouched }
            return answer["PreviousSpec"].map(change.isIn) == true ? .done(id: nil) : .overtaken
        }
    }
}

/// What a change wanted to be different.
private struct SpecChange {
    let before: JSONValue
    let after: JSONValue

    /// Whether a spec has it, though the engine may have put more words to it.
    func isIn(_ spec: JSONValue) -> Bool {
        if spec.applying(changeFrom: before, to: after).saysTheSame(as: spec) { return true }
        guard let wanted = try? after.decoded(ServiceSpec.self),
            let old = try? before.decoded(ServiceSpec.self), !Self.areSame(old, wanted),
            let found = try? spec.decoded(ServiceSpec.self)
        else { return false }
        return Self.areSame(found, wanted)
    }

    /// Whether managers take both for the same: they write out what a client leaves to them.
    private static func areSame(_ one: ServiceSpec, _ other: ServiceSpec) -> Bool {
        one == other || SpecDifference.between(one, other).isEmpty
    }
}
