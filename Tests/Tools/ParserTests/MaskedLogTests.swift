import Basics
import Cells
import Operations
import SwarmModel
import Testing

@testable import Reports

/// Plants passwords in every encoding that the log parser decodes.
struct MaskedLogTests {
    private static let symbols = Array(#"abcXYZ019&<>/\"' é한😀"#)

    private var random = SeededGenerator(seed: 1)

    /// Both ends are recognizable, so that a half of a password is found too.
    private mutating func password(from symbols: [Character]) -> String {
        "QQ" + (0..<8).compactMap { _ in symbols.randomElement(using: &random) } + "QQ"
    }

    private mutating func colored(_ text: String) -> String {
        text.map { Int.random(in: 0..<6, using: &random) == 0 ? "\u{1B}[1;31m\($0)" : "\($0)" }
            .joined()
    }

    private mutating func quoted(_ text: String) -> String {
        let escaped = text.unicodeScalars.map { scalar in
            let isFree = Int.random(in: 0..<4, using: &random) == 0
            if isFree, scalar == "/" || scalar == "\"" || scalar == "\\" { return "\\\(scalar)" }
            guard isFree || scalar < " " || scalar == "\"" || scalar == "\\" else {
                return String(scalar)
            }
            return scalar.utf16.map { "\\u" + String(Int($0) + 0x10000, radix: 16).dropFirst() }
                .joined()
        }
        return "\"" + escaped.joined() + "\""
    }

    private mutating func encodings(of message: String) -> [String] {
        let json = #"{"level":"error","msg":\#(quoted(message))}"#
        return [
            "ERROR " + message, colored("ERROR " + message), json,
            #"{"level":"error","msg":\#(quoted(colored(message)))}"#,
            #"{"level":"error","msg":"failed","err":{"message":\#(quoted(json))}}"#,
            "\u{1B}[31m" + json + "\u{1B}[0m", "level=error msg=" + quoted(message),
            "ERROR unexpected response " + json,
        ]
    }

    private func shown(_ line: String, of task: TaskSpec? = nil) -> String {
        let log = MaskedText.lines([line], of: task)
        let excerpt = LogExcerpt(log, limit: 1)
        return (excerpt.raw + excerpt.lines.map(\.text.string) + [ErrorBurst(log).line ?? ""])
            .joined(separator: "\n")
    }

    /// Also decodes the escapes that a reader could decode.
    private func reveals(_ text: String) -> Bool {
        text.contains("Q") || text.contains("u0051")
    }

    @Test func `a password of the spec is hidden in the form that it has in a URL`() {
        var task = TaskSpec()
        task.container.environment = ["DB_PASSWORD=QQ1@pw/9QQ"]
        #expect(!reveals(shown("ERROR at 100%: no login for app/QQ1%40pw%2f9QQ %C3", of: task)))
    }

    @Test mutating func `a password of the spec is hidden in every encoding`() {
        for _ in 0..<200 {
            let password = password(from: Self.symbols)
            var task = TaskSpec()
            task.container.environment = ["DB_PASSWORD=" + password]
            for line in encodings(of: "login with \(password) was refused") {
                let text = shown(line, of: task)
                #expect(!reveals(text) && text.contains("****"), "\(line)\n\(text)")
            }
        }
    }

    @Test(arguments: [
        "cannot open mysql://app:%@db/shop", "cannot log in password=\"%\" user=app",
        "sent Bearer % to api", "ran redis-cli -a % ping", "password:\t%",
    ])
    mutating func `a named password is hidden in every encoding`(template: String) {
        for _ in 0..<50 {
            let password = password(from: Array("abcXYZ019&<>é한😀"))
            for line in encodings(of: template.replacing("%", with: password)) {
                let text = shown(line)
                #expect(!reveals(text) && text.contains("****"), "\(line)\n\(text)")
            }
        }
    }

    @Test func `a masked JSON line keeps its level and its fields`() {
        let line = #"{"level":"error","msg":"no login with token=QQ","pin_key":4711,"user":"app"}"#
        let excerpt = LogExcerpt(MaskedText.lines([line], of: nil), limit: 1)
        #expect(
            excerpt.lines.map(\.text.string) == [
                "ERROR no login with token=****  pin_key=**** user=app"
            ]
        )
    }

    @Test(arguments: [
        #"open C:\new\table failed"#, "\u{1B}[31mERROR\u{1B}[0m\tdown", #"{"a": "\/"}"#,
    ])
    func `a line without a credential stays as it is`(line: String) {
        #expect(MaskedText.lines([line], of: nil).map(\.string) == [line])
    }

    @Test(arguments: 0...40)
    func `the cut of a long line leaves no part of a password`(distance: Int) {
        var task = TaskSpec()
        task.container.environment = ["TOKEN=QQ two words QQ"]
        let padding = String(repeating: ".", count: MaskedText.usualLimit - distance)
        for secret in [" pg://app:QQabcQQ@db", " QQ two words QQ"] {
            let text = shown(padding + secret + padding, of: task)
            #expect(!reveals(text) && text.contains("…"))
        }
    }

    /// A quadratic search needs hours for each of these.
    @Test(.timeLimit(.minutes(5)), arguments: ["https://a/b,", "key: ", "a:", "\\\\", "token='"])
    func `a line of repeated patterns is masked to its end`(pattern: String) {
        var mask = CredentialMask()
        let line = String(repeating: pattern, count: 500_000 / pattern.count)
        #expect(!reveals(mask.text(line + " password=QQ")))
    }
}
