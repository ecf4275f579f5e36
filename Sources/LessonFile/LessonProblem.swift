import Basics
import Lessons
import YAMLText

/// Something that is wrong with a lesson's file, and where.
package struct LessonProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package let file: String
    package let line: Int
    /// `steps[0] › goal[1]`; empty at the top.
    package let path: String
    package let words: String

    package init(file: String, line: Int, path: String = "", words: String) {
        self.file = file
        self.line = line
        self.path = path
        self.words = words
    }

    package var description: String {
        let place = path.isEmpty ? "" : "\(path): "
        return "\(file):\(line): \(place)\(words)"
    }
}

/// Collects what is wrong, so that all of it is told at once.
final class LessonProblems {
    let file: String
    private(set) var all: [LessonProblem] = []
    /// The languages that every text must have.
    var languages: [String] = []

    init(file: String) { self.file = file }

    func add(_ words: String, at line: Int, _ path: String) {
        all.append(LessonProblem(file: file, line: line, path: path, words: words))
    }
}

/// A value of the file with its place.
struct LessonField {
    let node: YAMLElement
    let path: String
    let problems: LessonProblems

    var line: Int { node.place.line }

    func complain(_ words: String) { problems.add(words, at: line, path) }

    /// A single value; empty, with a complaint, where there is none.
    var text: String {
        if let text = node.text { return text }
        complain("must be a text")
        return ""
    }

    /// A list; a single value is a list of one.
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
        complain("\(text) is no time: write 30s or 1m30s")
        return .zero
    }

    func number(_ range: ClosedRange<Int>) -> Int {
        if let number = Int(text), range.contains(number) { return number }
        complain("must be a whole number from \(range.lowerBound) to \(range.upperBound)")
        return range.lowerBound
    }

    /// One of several words.
    func word(_ known: [String]) -> String {
        let text = text
        guard !known.contains(text) else { return text }
        let nearest = NearestWord.nearest(to: text, among: known)
        let hint = nearest.map { "; did you mean \"\($0)\"?" } ?? ""
        complain("\"\(text)\" is none of \(known.joined(separator: ", "))\(hint)")
        return known[0]
    }

    /// `KEY: value`, in the order of the file; `keys` are those that may stand there, `nil` = any.
    func members(_ keys: [String]? = nil) -> [(key: String, field: LessonField)] {
        guard let members = node.members else {
            if !node.isNull { complain("must be a mapping, KEY: value") }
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
                    ?? "; there may be \(keys.joined(separator: ", "))"
                problems.add("unknown key \"\(key)\"\(hint)", at: member.key.place.line, path)
            }
            return (key, field)
        }
    }

    /// The members by their keys; complains of those that must be there and are not.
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
    /// A text; `languages` are those it must have, `nil` = whatever there is.
    func localized(in languages: [String]?) -> LessonText {
        guard node.members != nil else {
            let text = text
            if let languages, languages != ["en"], !languages.isEmpty {
                complain("must be there in \(languages.joined(separator: " and "))")
            }
            return LessonText(["en": text])
        }
        var words: [String: String] = [:]
        for (code, field) in members() {
            let isCode =
                (2...3).contains(code.utf8.count)
                && code.allSatisfy { $0.isASCII && $0.isLowercase }
            if !isCode { field.complain("\"\(code)\" is no language: write en, ko, de") }
            words[code] = field.text
        }
        for code in languages ?? [] where words[code, default: ""].isEmpty {
            complain("there are no words in \(code)")
        }
        return LessonText(words)
    }
}
