import Basics
import YAMLText

/// An error in a lesson file, with its location.
package struct LessonProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package let file: String
    package let line: Int
    /// The key path, such as `steps[0] › goal[1]`, or empty at the top level.
    package let path: String
    package let message: String

    package init(file: String, line: Int, path: String = "", message: String) {
        self.file = file
        self.line = line
        self.path = path
        self.message = message
    }

    package var description: String {
        let location = path.isEmpty ? "" : "\(path): "
        return "\(file):\(line): \(location)\(message)"
    }
}

/// Collects errors so that they can be reported together.
final class LessonProblems {
    let file: String
    private(set) var all: [LessonProblem] = []
    /// The languages that every text must provide.
    var languages: [String] = []

    init(file: String) { self.file = file }

    func add(_ message: String, at line: Int, _ path: String) {
        all.append(LessonProblem(file: file, line: line, path: path, message: message))
    }
}

/// A value in a lesson file, with its location.
struct LessonField {
    let node: YAMLElement
    let path: String
    let problems: LessonProblems

    var line: Int { node.location.line }

    func complain(_ message: String) { problems.add(message, at: line, path) }

    /// The scalar value.
    ///
    /// Any other node records an error and yields an empty string.
    var text: String {
        if let text = node.text { return text }
        complain("must be a string")
        return ""
    }

    /// The list items.
    ///
    /// A single value is treated as a list with one item.
    var items: [LessonField] {
        guard let items = node.items else { return node.isNull ? [] : [self] }
        return items.enumerated().map { index, item in
            LessonField(node: item, path: "\(path)[\(index)]", problems: problems)
        }
    }

    var flag: Bool {
        switch text.lowercased() {
        case "true", "yes", "on": return true
        case "false", "no", "off": return false
        default:
            complain("must be true or false")
            return false
        }
    }

    func duration() -> Duration {
        if let duration = GoDuration.parse(text), duration >= .zero { return duration }
        complain("invalid duration \(text): use a form such as 30s or 1m30s")
        return .zero
    }

    func number(_ range: ClosedRange<Int>) -> Int {
        if let number = Int(text), range.contains(number) { return number }
        complain("must be an integer from \(range.lowerBound) to \(range.upperBound)")
        return range.lowerBound
    }

    /// Parses a value that must be one of `known`.
    func word(_ known: [String]) -> String {
        let text = text
        guard !known.contains(text) else { return text }
        let nearest = NearestWord.nearest(to: text, among: known)
        let hint = nearest.map { "; did you mean \"\($0)\"?" } ?? ""
        complain("\"\(text)\" is not one of \(known.joined(separator: ", "))\(hint)")
        return known[0]
    }

    /// Returns the entries of a mapping in file order.
    ///
    /// `keys` lists the allowed keys, and `nil` allows any key.
    func members(_ keys: [String]? = nil) -> [(key: String, field: LessonField)] {
        guard let members = node.members else {
            if !node.isNull { complain("must be a mapping (KEY: value)") }
            return []
        }
        return members.map { member in
            let key = member.key.text ?? ""
            let inner = path.isEmpty ? key : "\(path) › \(key)"
            let field = LessonField(node: member.value, path: inner, problems: problems)
            if let keys, !keys.contains(key) {
                let nearest = NearestWord.nearest(to: key, among: keys)
                let hint =
                    nearest.map { "; did you mean \"\($0)\"?" }
                    ?? "; valid keys are \(keys.joined(separator: ", "))"
                problems.add("unknown key \"\(key)\"\(hint)", at: member.key.location.line, path)
            }
            return (key, field)
        }
    }

    /// Returns the entries by key, and records an error for each missing required key.
    func table(_ keys: [String], needed: [String] = []) -> [String: LessonField] {
        let members = members(keys).filter { !$0.field.node.isNull }
        let table = Dictionary(
            members.map { ($0.key, $0.field) },
            uniquingKeysWith: { one, _ in one }
        )
        for key in needed where table[key] == nil { complain("\(key) is missing") }
        return table
    }
}

extension LessonField {
    /// Parses a localized text.
    ///
    /// `languages` lists the required languages, and `nil` requires none.
    func localized(in languages: [String]?) -> LessonText {
        guard node.members != nil else {
            let text = text
            if let languages, languages != ["en"], !languages.isEmpty {
                complain("must be provided in \(languages.joined(separator: " and "))")
            }
            return LessonText(["en": text])
        }
        var texts: [String: String] = [:]
        for (code, field) in members() {
            let isCode =
                (2...3).contains(code.utf8.count)
                && code.allSatisfy { $0.isASCII && $0.isLowercase }
            if !isCode {
                field.complain("invalid language code \"\(code)\": use a code such as en, ko or de")
            }
            texts[code] = field.text
        }
        for code in languages ?? [] where texts[code, default: ""].isEmpty {
            complain("the \(code) text is missing")
        }
        return LessonText(texts)
    }
}
