import Operations
import SwarmModel

/// The level, message and fields of one log line.
///
/// A line in no known format is its own message, so parsing never fails.
package struct ParsedLine: Sendable {
    package struct Field: Sendable {
        package enum Role: Sendable {
            case level, message, time, status, error, other
            /// A field that is the same in most lines, such as the process ID.
            case boilerplate
        }

        /// The key, with dots between the keys of nested objects.
        package let key: String
        package let value: String
        package let role: Role

        init(key: String, value: String) {
            self.key = key
            self.value = value
            role = Self.roles[key] ?? .other
        }

        private static let roles: [String: Role] = {
            let groups: [(Role, String)] = [
                (.level, "level lvl severity log.level @l Level LogLevel"),
                (.level, "levelname level_name loglevel log_level"),
                (
                    .message,
                    "msg message short_message @m @mt Message RenderedMessage MessageTemplate event"
                ),
                (.time, "time timestamp ts @timestamp @t Timestamp asctime t.$date"),
                (.status, "status statusCode status_code StatusCode DownstreamStatus"),
                (.status, "res.statusCode http.status_code http.response.status_code"),
                (.error, "error err attr.error error.message err.message exception Exception @x"),
                (.boilerplate, "pid hostname v caller @i ecs.version process.pid host.hostname"),
            ]
            let pairs = groups.flatMap { role, keys in
                keys.split(separator: " ").map { (String($0), role) }
            }
            return Dictionary(uniqueKeysWithValues: pairs)
        }()
    }

    /// The level, or `nil` if the line declares none and does not look like an error.
    package var level: LogLevel?
    /// Whether the line states its level, as opposed to having it guessed from its words.
    package var isDeclared = false
    package var message = ""
    package var fields: [Field] = []
    /// Whether the line is JSON or logfmt with a level or a message.
    package var isStructured = false

    /// Parses a line that has no color codes.
    package init(_ text: String) {
        let fields = text.utf8.count <= MaskedText.longestStructured ? Self.fields(of: text) : nil
        if let fields {
            read(fields)
            if !isStructured { message = text }
        } else {
            PlainLine(text).read(into: &self)
        }
    }

    /// The message with the error that a field adds, which tells two failures apart.
    package var summary: String {
        guard isStructured, let error = errorField, error.value != message else { return message }
        let cause = String(error.value.prefix { !$0.isNewline })
        return message.isEmpty ? cause : "\(message): \(cause)"
    }

    /// The fields to show after the level and the message.
    package var details: [Field] {
        let shown = fields.filter { field in
            switch field.role {
            case .level: level(named: field.value) == nil
            case .message: field.value != message
            case .time, .boilerplate: false
            case .status, .error, .other: true
            }
        }
        return shown + fields.filter { $0.role == .boilerplate }
    }

    private var errorField: Field? {
        fields.first { $0.role == .error && !PlainLine.absences.contains($0.value.lowercased()) }
    }

    private mutating func read(_ found: [Field]) {
        fields = found
        // `event` is the message of structlog, but an ordinary field next to another message.
        let messages = found.filter { $0.role == .message }
        message = (messages.first { $0.key != "event" } ?? messages.first)?.value ?? ""
        level = declaredLevel
        isDeclared = level != nil
        isStructured = isDeclared || !messages.isEmpty
        let status = found.first { $0.role == .status }?.value
        // Traefik's access log has no message, and the same level for every request.
        guard !isDeclared || message.isEmpty && level == .info else { return }
        level = status.flatMap { Int($0) }.flatMap(LogLevel.init(status:)) ?? level
        let isFailure = status.flatMap(LogLevel.init(name:)).isAtLeast(.error)
        if level == nil, isFailure || errorField != nil || PlainLine(message).hasErrorWord {
            level = .error
        }
    }

    /// Whether the line has a numeric level on a scale that skep cannot tell.
    var hasUnknownLevel: Bool {
        !isDeclared && fields.contains { $0.role == .level && Int($0.value) != nil }
    }

    private var declaredLevel: LogLevel? {
        for field in fields where field.role == .level {
            if let level = level(named: field.value) { return level }
        }
        // Serilog's compact format omits the level Information (clef-json.org, "Reified properties").
        if fields.first?.key == "@t" { return .info }
        guard fields.first?.key == "t.$date" else { return nil }
        return fields.first { $0.key == "s" }?.value.utf8.first.flatMap(LogLevel.init(initial:))
    }

    private func level(named name: String) -> LogLevel? {
        if let number = Int(name) {
            // Libraries count up or down from 0, and only a format's own fields tell which.
            if ["reqId", "app"].allSatisfy({ key in fields.contains { $0.key == key } }),
                number < 10
            {
                return LogLevel(nextcloud: number)
            }
            let isSyslog = { fields.contains { ["short_message", "facility"].contains($0.key) } }
            return number >= 10 || isSyslog() ? LogLevel(number: number) : nil
        }
        // slog writes levels between its own as `ERROR+2`.
        return LogLevel(name: name) ?? LogLevel(name: String(name.prefix(while: \.isLetter)))
    }

    private static func fields(of text: String) -> [Field]? {
        guard let object = JSONValue(logLine: text) else { return Logfmt.fields(of: text) }
        var fields: [Field] = []
        func add(_ members: [JSONValue.Member], under path: String) {
            for member in members {
                let key = path.isEmpty ? member.key : path + "." + member.key
                if member.value.members.isEmpty {
                    fields.append(Field(key: key, value: member.value.text ?? member.value.brief))
                } else {
                    add(member.value.members, under: key)
                }
            }
        }
        add(object.members, under: "")
        return fields
    }
}
