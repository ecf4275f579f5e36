import Operations
import Basics
import Testing

@testable import Reports

/// Checks the levels and records that the log parser finds.
///
/// A symbol is the initial of a level, `-` for no level, or `+` for a line that continues a record.
/// The samples are the output of real programs, or come from the source that their first line
/// names. Their symbols are model-labelled.
struct LogLevelTests {
    private func symbols(_ lines: [String]) -> [String] {
        LogClassifier.readings(of: lines).map { reading in
            reading.previous != nil ? "+" : reading.level.map { String($0.label.prefix(1)) } ?? "-"
        }
    }

    @Test func `reads the output of real programs`() throws {
        let samples = try FuzzedParser.levelSamples()
        #expect(samples.count >= 30)
        for sample in samples {
            #expect(symbols(sample.lines) == sample.levels, "\(sample.program)")
        }
    }

    @Test(arguments: [
        (#"{"level":30,"msg":"request","error":null}"#, "I"), (#"{"level":50,"msg":"a"}"#, "E"),
        (#"{"level":"info","msg":"retry after error","status":500}"#, "I"),
        (#"{"msg":"request","error":null}"#, "-"), (#"{"msg":"request","error":"timeout"}"#, "E"),
        (#"{"msg":"request","status":503}"#, "E"), (#"{"level":"info","error":"cut off"#, "I"),
        (#"{"t":{"$date":"2027-01-03"},"s":"W","msg":"a"}"#, "W"), (#"{"error":null,"cut"#, "-"),
        ("INFO retrying after ERROR", "I"), ("cannot connect: error 111", "E"),
        ("3 passed, 0 failed", "-"), ("done with error=nil", "-"), (#"done error="" a"#, "-"),
        ("opened /var/log/error.log", "-"), ("no error found", "-"), ("the terror", "-"),
        (#"::1 - - [03/Jan/2027:10:00:00 +0000] "GET /ERROR HTTP/1.0" 200 5 "-" "FATAL""#, "I"),
        ("E0103 10:00:00.000001 1 main.go:5] cannot sync", "E"), ("", "-"),
        ("[2027-01-03 10:00:00] app.WARNING: slow [] []", "W"), ("I am here", "-"),
        (#"{"level":3,"msg":"request"}"#, "-"), (#"{"level":0,"msg":"request failed"}"#, "E"),
        (#"{"reqId":"a","level":4,"app":"core","message":"no disk"}"#, "F"),
        (#"{"reqId":"a","level":1,"app":"core","message":"login failed"}"#, "I"),
        (#"{"version":"1.1","short_message":"no disk","level":3}"#, "E"),
    ])
    func `a declared level wins over words, and an absent error is none`(
        line: String,
        level: String
    ) {
        #expect(symbols([line]) == [level])
    }

    @Test func `repeated errors and a crash after an ordinary line are separate records`() {
        let trace = ["Traceback (most recent call last):", "  File \"a.py\"", "KeyError: 1"]
        #expect(symbols(["INFO started"] + trace + trace).joined() == "IE++E++")
        #expect(symbols(["Error: a", "Error: b", "done"]).joined() == "EE-")
    }

    @Test func `an exception with any name or a long message stays with its error`() {
        let lines = ["ERROR failed", "com.acme.Declined: card", "second line", "\tat A.b", "done"]
        #expect(symbols(lines).joined() == "E+++-")
        #expect(symbols(["INFO ready", "com.acme.Cart: started"]).joined() == "I-")
    }

    @Test(arguments: ["", "[7c1d2e3f-0000-4000-8000-000000000001] "])
    func `a Rails exception stays with its error, with or without a request ID`(tag: String) {
        let lines = [
            "", "ActiveRecord::RecordNotFound (no cart):", "", "app/models/cart.rb:10:in `total'",
            "Started GET",
        ]
        let header = "F, [2027-01-04T10:00:00.000000 #1] FATAL -- : "
        #expect(symbols([header] + lines.map { tag + $0 }).joined() == "F++++-")
    }

    @Test(
        arguments: [
            ("2027-01-04 10:00:00.123 UTC [1] LOG:  ready", "LOG:  ready"),
            ("[Mon Jan 04 10:00:00.191008 2027] [core:notice] ready", "[core:notice] ready"),
            ("1:M 04 Jan 2027 10:00:00.000 * ready", "* ready"),
            (#"10.0.0.2 - - [04/Jan/2027:10:00:00 +0000] "GET /""#, #""GET /""#),
            ("ERROR 2027-01-04 10:00:00 3 jobs failed", "ERROR 3 jobs failed"),
            ("backup at 10:00:00 failed", nil), ("10.0.0.2:5432 refused", nil),
        ] as [(String, String?)]
    )
    func `a timestamp ends where the message starts`(line: String, rest: String?) {
        #expect(LogTimestamp(line)?.replaced(in: line, by: "") == rest)
    }

    @Test func `an excerpt has the error that a long stack trace displaces`() {
        let log = ["INFO ready", "ERROR failed", "a.BException: c"] + (1...40).map { "\tat \($0)" }
        let excerpt = LogExcerpt(MaskedText.lines(log, of: nil), limit: 3)
        #expect(excerpt.raw == log[1...2] + ["…"] + log.suffix(3))
        #expect(excerpt.lines(fitting: 3).prefix(2).map(\.text.string) == Array(log[1...2]))
        #expect(
            LogExcerpt(MaskedText.lines(Array(log.prefix(4)), of: nil), limit: 3).raw
                == Array(log[1...3])
        )
    }

    @Test func `a structured line starts with its level and message`() {
        let line = #"{"time":1,"pid":7,"level":50,"err":{"message":"no column"},"msg":"a\nb"}"#
        let parsed = ParsedLine(line)
        #expect(parsed.formatted?.text.string == #"ERROR a\nb  err.message="no column" pid=7"#)
        #expect(parsed.summary == "a\nb: no column")
        #expect(ParsedLine(#"level=warn msg="a \"b\"" n=1"#).message == #"a "b""#)
    }

    @Test func `a broken or huge line stays text`() {
        let huge = #"{"level":"error","msg":""# + String(repeating: "a", count: 1 << 20) + #""}"#
        for line in [huge, #"{"level":"error","msg":"cut"#] {
            #expect(ParsedLine(line).formatted == nil && ParsedLine(line).level == .error)
        }
    }
}
