package import SwarmModel

/// The encoding of an event stream: one object per line, in one of three content types.
///
/// - Source: moby daemon/server/router/system, `getEvents`.
package struct EventWriting: Hashable, Sendable {
    private static let sequenceType = "application/json-seq"
    private static let lineTypes = ["application/jsonl", "application/x-ndjson"]

    package let contentType: String
    private let form: ResponseVersion

    /// Selects the content type from the client's `Accept` headers.
    package init(_ form: ResponseVersion, accepted: [String]) {
        self.form = form
        let desired = accepted.flatMap { $0.split(separator: ",") }
            .map { $0.prefix { $0 != ";" }.filter { !$0.isWhitespace }.lowercased() }
        let known = Self.lineTypes + [Self.sequenceType]
        // Before API 1.52, the stream was labeled as JSON although it is not a single JSON
        // document.
        let usual = form.keeps(until: 52) ? APIReply.jsonType : Self.lineTypes[0]
        contentType = desired.first { known.contains($0) } ?? usual
    }

    package func bytes(of event: EngineEvent) throws(EngineError) -> [UInt8] {
        let line = try APIReply.jsonBytes(event.wireForm(form))
        // RFC 7464 requires a record separator before each JSON text.
        return contentType == Self.sequenceType ? [0x1E] + line : line
    }
}

extension EngineEvent {
    /// Returns the event as JSON.
    ///
    /// `status`, `id` and `from` were removed in API 1.52.
    package func wireForm(_ form: ResponseVersion) -> JSONValue {
        var event: JSONValue = [:]
        if form.keeps(until: 52), type == "container" || type == "image" {
            event = event.adding("status", .string(action)).adding("id", .string(id))
            if let image = attributes["image"] { event = event.adding("from", .string(image)) }
        }
        return .object(event.members + json.members)
    }
}
