import Basics

/// Edits a live cluster's specs as raw JSON, which preserves the fields that skep does not model.
extension JSONValue {
    /// Parses a JSON document.
    ///
    /// - Throws: ``JSONError`` if the input is invalid.
    package init(bytes: [UInt8]) throws(JSONError) { self = try JSONParser.parse(bytes) }

    /// Encodes a value as JSON.
    ///
    /// - Throws: Any error that the value's `encode(to:)` throws.
    package init(encoding value: some Encodable) throws {
        self = try JSONParser.parse(Array(OrderedJSON.compact(value).utf8))
    }

    /// Decodes this JSON as the given type.
    ///
    /// - Throws: ``JSONError`` with a message for the client.
    package func decoded<Value: Decodable>(_ type: Value.Type) throws(JSONError) -> Value {
        try JSONValueDecoder.decode(type, from: self)
    }

    mutating func set(_ value: JSONValue?, for key: String) {
        guard case .object(var members) = self else { return }
        let index = members.lastIndex { $0.key == key }
        switch (index, value) {
        case (let index?, let value?): members[index] = Member(key: key, value: value)
        case (let index?, nil): members.remove(at: index)
        case (nil, let value?): members.append(Member(key: key, value: value))
        case (nil, nil): return
        }
        self = .object(members)
    }

    /// Returns the value for a key, matched case-sensitively.
    private func exact(_ key: String) -> JSONValue? { members.last { $0.key == key }?.value }

    /// Whether two values are equal, ignoring the order of object keys.
    package func isEquivalent(as other: JSONValue) -> Bool {
        switch (self, other) {
        case (.object(let mine), .object(let theirs)):
            mine.count == theirs.count
                && mine.allSatisfy { member in
                    other.exact(member.key).map { member.value.isEquivalent(as: $0) } ?? false
                }
        case (.array(let mine), .array(let theirs)):
            mine.count == theirs.count && zip(mine, theirs).allSatisfy { $0.isEquivalent(as: $1) }
        default: self == other
        }
    }

    /// Returns this spec with `change` applied to the fields that skep models.
    package func changed<Spec: Codable>(as type: Spec.Type, _ change: (inout Spec) -> Void) throws
        -> JSONValue
    {
        let before = try decoded(type)
        var after = before
        change(&after)
        return applying(
            changeFrom: try JSONValue(encoding: before),
            to: try JSONValue(encoding: after)
        )
    }

    /// Applies the change from `before` to `after` to this value.
    ///
    /// Both may lack fields that this value has.
    ///
    /// Only the differences are applied. Keys that appear in neither copy are kept, including those
    /// of objects inside arrays. Scalars are replaced whole.
    package func applying(changeFrom before: JSONValue?, to after: JSONValue) -> JSONValue {
        if let before, before.isEquivalent(as: after) { return self }
        if case .array(let desired) = after, case .array(let mine) = self,
            let known = before?.elements, known.count == mine.count
        {
            return .array(Self.applying(changeFrom: known, to: desired, in: mine))
        }
        guard case .object(let desired) = after, case .object = self else { return after }
        var result = self
        for member in desired {
            let known = before?.exact(member.key)
            if let known, known.isEquivalent(as: member.value) { continue }
            result[member.key] =
                exact(member.key)?.applying(changeFrom: known, to: member.value) ?? member.value
        }
        for member in before?.members ?? [] where after.exact(member.key) == nil {
            // When an object is removed, keep its fields that `before` did not contain.
            let rest = exact(member.key)?.remainder(without: member.value)
            result[member.key] = rest
        }
        return result
    }

    /// Returns this object without the fields in `known`, or `nil` if no fields remain.
    private func remainder(without known: JSONValue) -> JSONValue? {
        guard case .object = self, case .object = known else { return nil }
        let rest = applying(changeFrom: known, to: .object([]))
        return rest.members.isEmpty ? nil : rest
    }

    /// Returns the `desired` array elements, keeping the fields that their counterparts have in
    /// `mine` but not in `known`.
    private static func applying(
        changeFrom known: [JSONValue],
        to desired: [JSONValue],
        in mine: [JSONValue]
    ) -> [JSONValue] {
        var free = Set(known.indices)
        func take(_ isIt: (JSONValue) -> Bool) -> Int? {
            let found = free.sorted().first { isIt(known[$0]) }
            if let found { free.remove(found) }
            return found
        }
        // Match the unchanged elements first, so that none is mistaken for a changed element.
        let same = desired.map { element in take { $0.isEquivalent(as: element) } }
        return zip(desired, same).map { element, index in
            if let index { return mine[index] }
            guard let index = take({ $0.isSameThing(as: element) }) else { return element }
            return mine[index].applying(changeFrom: known[index], to: element)
        }
    }

    /// The keys that identify list elements in a spec: the target for mounts and networks, the port
    /// number for ports, the ID for secrets and configs, and otherwise the name.
    private static let marks = ["Target", "TargetPort", "SecretID", "ConfigID", "Name"]

    private func isSameThing(as other: JSONValue) -> Bool {
        guard let mark = Self.marks.first(where: { exact($0) != nil }) else { return false }
        return exact(mark) == other.exact(mark)
    }
}
