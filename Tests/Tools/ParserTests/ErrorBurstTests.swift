import Operations
import Testing

@testable import Reports

struct ErrorBurstTests {
    private func burst(_ lines: [String]) -> ErrorBurst {
        ErrorBurst(MaskedText.lines(lines, of: nil))
    }

    /// A sample has the program's version, a model-labelled part of the cause, and the real output.
    @Test func `names the cause in the crash logs of real programs`() throws {
        let files = try FuzzedParser.files(
            in: "Tests/Tools/ParserTests/Samples/crashes",
            ending: ".txt"
        )
        #expect(files.count >= 20)
        for file in files {
            let rows = file.split(separator: 10, omittingEmptySubsequences: false).map {
                String(decoding: $0, as: UTF8.self)
            }
            let line = burst(Array(rows.dropFirst(2))).line ?? ""
            #expect(line.contains(rows[1].dropFirst(2)), "\(rows[0]): \(line)")
        }
    }

    @Test(arguments: [
        ["09:00:00 ERROR unknown user 'a'", "10:00:00 ERROR the cause"],
        ["09:00:00 ERROR unknown user 'a'", "done", "Error: the cause", "    at main (a.js:1:1)"],
        [
            "Error: unknown user 'a'", "    at get (a.js:1:1)", "Error: the cause",
            "    at main (a.js:2:1)",
        ],
        ["10:00:00 ERROR the cause"] + Array(repeating: "10:00:02 INFO stopping", count: 30),
        ["09:00:00 ERROR unknown user 'a'"] + Array(repeating: "10:00:00 INFO request", count: 30)
            + ["the cause"],
    ])
    func `an error that the process has survived is not the cause`(log: [String]) {
        #expect(burst(log).line?.hasSuffix("the cause") == true)
        #expect(!burst(log).lines.joined().contains("unknown user"))
    }

    @Test func `a cause without a subject keeps the exception that has one`() {
        let log = [
            "a.SQLException: no connection to db:5432", "\tat a.B",
            "Caused by: a.ConnectException: refused",
        ]
        #expect(burst(log).line == "a.ConnectException: refused (\(log[0]))")
    }

    @Test func `a warning never hides the error`() {
        #expect(
            burst(["WARN unknown option 'a'", "ERROR no disk"]).line
                == "WARN unknown option 'a'; ERROR no disk"
        )
    }
}
