import ClusterSession
import FoundationEssentials
import SwarmModel

/// A list from an engine, decoded object by object so that an invalid object does not affect the
/// rest.
struct EngineListing<Value: Decodable & Sendable>: Sendable {
    private(set) var values: [Value] = []
    private(set) var unreadable: [UnreadableObject] = []
    /// The objects by their JSON, because most of a large list is the same in the next response.
    private var decoded: [Data: Value] = [:]

    /// Decodes the list.
    ///
    /// - Throws: an error if the bytes are not a list, such as a truncated response.
    /// - Parameters:
    ///   - bytes: the response body.
    ///   - kind: Docker's name for the object type.
    ///   - previous: an earlier response, whose unchanged objects are not decoded again.
    ///   - reference: converts an ID into an object reference.
    init(
        _ bytes: [UInt8],
        of kind: String,
        after previous: Self? = nil,
        reference: (String) -> ObjectReference?
    ) throws {
        let decoder = JSONDecoder()
        for json in try Self.elements(of: bytes) {
            let known = previous?.decoded[json].map(Entry.read)
            switch try known ?? decoder.decode(Entry.self, from: json) {
            case .read(let value):
                values.append(value)
                decoded[json] = value
            case .failed(let outline, let reason):
                let object = UnreadableObject(
                    reference: reference(outline.id),
                    kind: kind,
                    name: outline.name ?? outline.id,
                    reason: reason
                )
                unreadable.append(object)
            }
        }
    }

    private static func elements(of bytes: [UInt8]) throws -> [Data] {
        var scanner = JSONScanner(bytes)
        var elements: [Data] = []
        // An engine may encode an empty list as null.
        if !scanner.takesNull() { try scanner.elements { elements.append(Data(try $0.skip())) } }
        try scanner.expectEnd()
        return elements
    }

    private enum Entry: Decodable {
        case read(Value)
        case failed(ObjectOutline, String)

        init(from decoder: any Decoder) throws {
            do {
                self = .read(try Value(from: decoder))
            } catch {
                self = .failed(ObjectOutline(from: decoder), error.readingProblem)
            }
        }
    }
}

/// The ID and name of an object, which can be read even if the rest cannot be decoded.
private struct ObjectOutline {
    private enum CodingKeys: String, CodingKey {
        case id = "ID"
        case networkID = "Id"
        case name = "Name"
        case spec = "Spec"
        case description = "Description"
        case hostname = "Hostname"
    }

    var id = ""
    var name: String?

    init(from decoder: any Decoder) {
        guard let fields = try? decoder.container(keyedBy: CodingKeys.self) else { return }
        func text(_ key: CodingKeys, in other: CodingKeys? = nil) -> String? {
            let location =
                other.map { try? fields.nestedContainer(keyedBy: CodingKeys.self, forKey: $0) }
                ?? fields
            let text = try? location?.decodeIfPresent(String.self, forKey: key)
            return text?.isEmpty == false ? text : nil
        }
        id = text(.id) ?? text(.networkID) ?? ""
        name = text(.name, in: .spec) ?? text(.hostname, in: .description) ?? text(.name)
    }
}

extension Error {
    /// The location and cause of a decoding error.
    var readingProblem: String {
        guard let error = self as? DecodingError else { return "\(self)" }
        let (context, key): (DecodingError.Context, (any CodingKey)?) =
            switch error {
            case .typeMismatch(_, let context), .valueNotFound(_, let context),
                .dataCorrupted(let context):
                (context, nil)
            case .keyNotFound(let key, let context): (context, key)
            @unknown default: (.init(codingPath: [], debugDescription: "\(error)"), nil)
            }
        var path = context.codingPath.map { part in
            part.intValue.map { "\($0)" } ?? part.stringValue
        }
        if let key {
            path.append(key.stringValue)
            return path.joined(separator: ".") + " is missing"
        }
        return path.isEmpty
            ? context.debugDescription
            : path.joined(separator: ".") + ": " + context.debugDescription
    }
}
