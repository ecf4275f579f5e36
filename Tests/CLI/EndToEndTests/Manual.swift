import Foundation

/// The manual's pages and the commands that they contain.
enum Manual {
    static let root = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../..").standardized

    /// Text to type: a line of a code block without its comment, or an inline code span.
    struct Line: Sendable, CustomStringConvertible {
        let page: String
        let number: Int
        let text: String
        let isInSentence: Bool

        var arguments: [String] { text.split(separator: " ").map { String($0) } }
        /// Whether the text only names a command, in which case it may omit required arguments.
        var isName: Bool { isInSentence && !text.contains(" ") }
        var description: String { "\(page):\(number): \(text)" }
    }

    /// Returns the user documentation pages, except the generated key reference.
    static func pages() throws -> [String] {
        let reference = try pages(in: "docs/reference").filter { !$0.hasSuffix("/keys.md") }
        return try ["README.md", "stacks/README.md"] + pages(in: "docs") + reference
    }

    static func pages(in directory: String) throws -> [String] {
        let names = try FileManager.default.contentsOfDirectory(
            atPath: root.appending(path: directory).path
        )
        return names.filter { $0.hasSuffix(".md") }.sorted().map { "\(directory)/\($0)" }
    }

    static func text(of page: String) throws -> String {
        try String(contentsOf: root.appending(path: page), encoding: .utf8)
    }

    /// Returns the code on all pages, in order.
    static func lines() throws -> [Line] {
        try pages().flatMap { page in try lines(in: text(of: page), of: page) }
    }

    private static func lines(in text: String, of page: String) -> [Line] {
        var lines: [Line] = []
        var isFenced = false
        for (index, line) in text.split(separator: "\n", omittingEmptySubsequences: false)
            .enumerated()
        {
            if line.hasPrefix("```") {
                isFenced.toggle()
            } else if isFenced || line.hasPrefix("    ") {
                let remark = line.firstRange(of: "  #")?.lowerBound ?? line.endIndex
                let code = line[..<remark].trimmingCharacters(in: .whitespaces)
                lines.append(Line(page: page, number: index + 1, text: code, isInSentence: false))
            } else {
                for match in line.matches(of: /`([^`]+)`/) {
                    let code = String(match.output.1)
                    lines.append(
                        Line(page: page, number: index + 1, text: code, isInSentence: true)
                    )
                }
            }
        }
        return lines
    }

    /// Returns the content of a page's first code block in the given language.
    static func block(in language: String, of page: String) throws -> String? {
        let parts = try text(of: page).components(separatedBy: "```\(language)\n")
        return parts.dropFirst().first?.components(separatedBy: "```").first
    }
}
