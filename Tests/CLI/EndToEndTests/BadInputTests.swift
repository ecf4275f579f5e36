import Foundation
import ProgramKit
import Testing

extension EndToEndTests {
    /// Runs commands on invalid, oversized and unusual files.
    @Suite struct BadInputTests {
        /// Runs a shell line in a directory where the file `f` contains `text`.
        private func run(_ line: String, _ text: String = "") async throws -> Command.Output {
            let home = try Home()
            try home.write(text, to: "f")
            defer { withExtendedLifetime(home) {} }
            return try await Command(
                ["sh", "-c", "skep() { \"$0\" \"$@\"; }; " + line, Skep.binary],
                environment: home.environment.merging(["DOCKER_HOST": "unix://\(home.state)"]) {
                    $1
                },
                directory: home.directory.path
            ).runMerged()
        }

        @Test(arguments: [
            "skep stack specs -c f s", "skep plan -c f s", "skep deploy -c f s",
            "skep config check f", "skep learn --check f",
            #"printf '"\\u001b[31m" = 1' > f; skep theme check ./f"#,
            #"skep "$(printf '%s\033[31m' --)""#,
        ])
        func `escapes control characters in errors`(line: String) async throws {
            let result = try await run(line, #""\e[31m": 1"#)
            #expect(result.code != 0)
            #expect(result.output.contains(#"\u001b[31m"#) && !result.output.contains("\u{1B}"))
        }

        @Test func `JSON output keeps the value of escaped characters`() async throws {
            let file = #"services: {a: {image: a, user: "\e\x9b\u202e\u200d"}}"#
            let output = try await run("skep stack specs -c f s", file).output
            #expect(output.contains(#""\u001b\u009b\u202e"# + "\u{200D}\""))
        }

        @Test(arguments: ["-c f", "-c - < f", "-c /dev/stdin"])
        func `a file, stdin and a pipe are decoded alike`(source: String) async throws {
            func specs(_ encoding: String) async throws -> String {
                try await run(
                    "iconv -f UTF-8 -t \(encoding) f > g; mv g f; cat f | skep stack specs s \(source)",
                    "services:\n  a: {image: a, user: é}\n"
                ).output
            }
            #expect(try await specs("UTF-16").contains(#""User": "é""#))
            #expect(try await specs("LATIN1").hasSuffix(":2: the file is not valid UTF-8\n"))
        }

        @Test(arguments: [
            ("skep stack specs -c /dev/zero s", "too large (the limit is 16777216 bytes)"),
            ("skep stack specs -c - s < /dev/zero", "too large (the limit is 16777216 bytes)"),
            ("skep config check /dev/zero", "too large (the limit is 1048576 bytes)"),
            ("skep learn --check /dev/zero", "too large (the limit is 1048576 bytes)"),
            ("skep theme check /dev/zero", "too large (the limit is 262144 bytes)"),
            ("skep theme check ./", "cannot read this file: is a directory"),
            ("skep theme check ./f", "a key has more than 32 dotted parts"),
            ("skep stack config -c .", "read .: is a directory"),
        ])
        func `reports why a file cannot be read`(line: String, reason: String) async throws {
            let result = try await run(line, String(repeating: "a.", count: 30_000) + "a = 1")
            #expect(result.code == 1 && result.output.contains(reason))
        }
    }
}
