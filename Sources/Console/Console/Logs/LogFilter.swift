import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// A filter for log records, which are lines with their stack traces.
///
/// A record must match every term.
///
/// `word` requires the word, `a|b` requires either word, and `!word` excludes it. `-r PATTERN` is a
/// regular expression, quoted if it contains spaces. `level=error` and `level>=warning` match the
/// level. `node:NAME`, `task:NAME`, `stderr` and `stdout` match the line's source.
struct LogFilter: Hashable, Sendable {
    private enum Test: Hashable, Sendable {
        /// Matches any of the given texts or levels.
        case text([TextSearch], levels: [LogLevel])
        /// A pattern that describes the start or the end of the raw line.
        case anchored(TextSearch)
        case lowestLevel(LogLevel)
        case node(String)
        case task(String)
        case stream(LogLine.Stream)
    }

    private struct Term: Hashable, Sendable {
        let test: Test
        let isInverse: Bool
    }

    /// The start of the term that keeps the lines of at least one level.
    static let lowestLevel = "level>="

    /// The filter as the user typed it.
    let text: String
    private let terms: [Term]
    /// The first syntax error.
    ///
    /// Invalid terms are ignored.
    let problem: LocalizedText?

    static let none = LogFilter("")

    init(_ text: String) {
        self.text = text
        var terms: [Term] = []
        var problem: LocalizedText?
        var arguments = CommandArguments.split(filter: text)[...]
        while var (word, typed) = arguments.popFirst() {
            let isInverse = word.count > 1 && word.hasPrefix("!")
            if isInverse {
                word.removeFirst()
                typed = typed.hasPrefix("!") ? String(typed.dropFirst()) : word
            }
            // Pasted JSON can have a space between a key and its value.
            if typed.hasSuffix("\":"), let value = arguments.popFirst() {
                word = word + " " + value.word
                typed = typed + " " + value.typed
            }
            if word == "-r" {
                guard let pattern = arguments.popFirst()?.word else { break }
                let search = TextSearch(pattern: pattern)
                problem = problem ?? search.problem
                let isAnchored = pattern.hasPrefix("^") || pattern.hasSuffix("$")
                let test = isAnchored ? Test.anchored(search) : .text([search], levels: [])
                if search.problem == nil { terms.append(Term(test: test, isInverse: isInverse)) }
            } else {
                terms.append(Term(test: Self.test(word, typed: typed), isInverse: isInverse))
            }
        }
        self.terms = terms
        self.problem = problem
    }

    private static func test(_ word: String, typed: String) -> Test {
        if word == "stderr" { return .stream(.stderr) }
        if word == "stdout" { return .stream(.stdout) }
        if word.hasPrefix("node:") { return .node(String(word.dropFirst(5))) }
        if word.hasPrefix("task:") { return .task(String(word.dropFirst(5))) }
        if let level = level(in: word[...], after: lowestLevel) { return .lowestLevel(level) }
        // The quotes in pasted JSON are part of the text.
        let choices = (word.split(separator: "|") + typed.split(separator: "|")).uniqued()
        return .text(
            choices.map { TextSearch(text: String($0)) },
            levels: choices.compactMap { level(in: $0, after: "level=") }
        )
    }

    private static func level(in word: Substring, after prefix: String) -> LogLevel? {
        word.hasPrefix(prefix) ? LogLevel(name: String(word.dropFirst(prefix.count))) : nil
    }

    var isEmpty: Bool { terms.isEmpty }

    /// Whether a pattern has needed too many steps for a line, which then did not match.
    var hasReachedLimit: Bool {
        terms.contains { term in
            switch term.test {
            case .text(let searches, _): searches.contains(where: \.hasReachedLimit)
            case .anchored(let search): search.hasReachedLimit
            default: false
            }
        }
    }

    /// Whether the filter excludes whole tasks.
    var selectsTasks: Bool {
        terms.contains {
            switch $0.test {
            case .node, .task: true
            case .text, .anchored, .lowestLevel, .stream: false
            }
        }
    }

    /// Returns the rest of the first term with a prefix.
    func value(after prefix: String) -> String? {
        CommandArguments.split(filter: text).first { $0.word.hasPrefix(prefix) }
            .map { String($0.word.dropFirst(prefix.count)) }
    }

    /// Returns the filter's text with another value for a kind of term, or without that kind.
    func text(setting prefix: String, to value: String?) -> String {
        let others = CommandArguments.split(filter: text).filter { !$0.word.hasPrefix(prefix) }
        let term = value.map { [CommandArguments.quoted(prefix + $0)] } ?? []
        return (others.map(\.typed) + term).joined(separator: " ")
    }

    /// Returns whether a record matches, using `names` to resolve its task and node.
    func keeps(_ record: inout SearchedRecord, names: LogNames) -> Bool {
        let line = record.line
        return terms.allSatisfy { term in
            let holds =
                switch term.test {
                case .text(let searches, let levels):
                    record.level.map(levels.contains) == true || record.contains(anyOf: searches)
                case .anchored(let search): record.raw.contains(where: search.isFound)
                case .lowestLevel(let level): record.level.isAtLeast(level)
                case .node(let name): line.node.map { names.node($0) == name } ?? false
                case .task(let name): names.isTask(line.task, called: name)
                case .stream(let stream): line.stream == stream
                }
            return holds != term.isInverse
        }
    }
}

/// The lines of a record, in every form in which the screen can show them.
struct SearchedRecord {
    /// The cost of parsing and formatting a line, relative to searching it.
    private static let formatCost = 24

    /// The first line.
    let line: LogLine
    let level: LogLevel?
    let raw: [String]
    private var formatted: [String]?

    init(_ line: LogLine, rest: [LogLine] = [], level: LogLevel?) {
        self.line = line
        self.level = level
        raw = [line.plainText] + rest.map(\.plainText)
    }

    /// The work that the record has taken, in bytes of plain text search.
    var cost: Int {
        let size = raw.reduce(0) { $0 + $1.utf8.count + 64 }
        return formatted?.isEmpty == false ? size * Self.formatCost : size
    }

    mutating func contains(anyOf searches: [TextSearch]) -> Bool {
        func isFound(in text: String) -> Bool { searches.contains { $0.isFound(in: text) } }
        if raw.contains(where: isFound) { return true }
        if formatted == nil { formatted = Self.forms(of: raw[0]) }
        return formatted?.contains(where: isFound) == true
    }

    private static func forms(of text: String) -> [String] {
        // Only these characters can give a line fields.
        guard text.utf8.contains(where: { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "=") })
        else { return [] }
        let parsed = ParsedLine(text)
        let fields = parsed.fields.flatMap { [$0.key + "=" + $0.value, $0.key + ": " + $0.value] }
        return fields + [parsed.formatted?.text.string].compactMap(\.self)
    }
}

/// Resolves the names of the tasks and nodes in a log.
struct LogNames: Sendable {
    let cluster: ClusterState?

    func node(_ id: NodeID) -> String { cluster?.nodeName(id).string ?? id.short }

    /// Returns whether a task matches a name: `web.3`, `shop_web.3`, `3` or an ID prefix.
    func isTask(_ id: TaskID, called name: String) -> Bool {
        if !name.isEmpty, id.description.hasPrefix(name) { return true }
        guard let cluster, let task = cluster.store.task(id) else { return false }
        let names = [cluster.slotName(of: task).string, cluster.shortSlotName(of: task).string]
        return names.contains { $0 == name || $0.hasSuffix("." + name) }
    }
}
