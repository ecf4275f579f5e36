import Basics
import Testing

@testable import DockerCommands

struct ShellScriptTests {
    /// Returns a trace of the line's requests, one entry each.
    ///
    /// Every program prints `printed`.
    private static func trace(
        _ line: String,
        printed: String = "",
        status: Int32 = 0
    ) throws -> [String] {
        var run = ShellRun(try ShellScript.read(line))
        var trace: [String] = []
        while true {
            switch run.next() {
            case .run(let call):
                let input = call.input.map { "\($0.debugDescription) | " } ?? ""
                trace.append(input + call.arguments.joined(separator: "¦"))
                run.respond(ShellRun.Outcome(output: printed, status: status))
            case .write(let text, let file, let isAppended):
                trace.append("\(text.debugDescription) \(isAppended ? ">>" : ">") \(file)")
                run.respond(ShellRun.Outcome())
            case .finished(let pieces, let status):
                let texts = pieces.map { ($0.isError ? "!" : "") + $0.text }
                return trace + texts + (status == 0 ? [] : ["status \(status)"])
            }
        }
    }

    @Test(arguments: [
        ("docker a  b", ["docker¦a¦b"]),
        ("docker 'a b' \"c d\" e\\ f ''", ["docker¦a b¦c d¦e f¦"]),
        (#"docker "a\"b\c" 'd\e' f\\g"#, [#"docker¦a"b\c¦d\e¦f\g"#]),
        ("docker --format={{.Name}} 서비스 '이름 둘'", ["docker¦--format={{.Name}}¦서비스¦이름 둘"]),
        ("docker a # b", ["docker¦a"]),
        ("docker a#b 5$", ["docker¦a#b¦5$"]),
        ("docker a \\\n b", ["docker¦a¦b"]),
        ("docker a; docker b\ndocker c", ["docker¦a", "docker¦b", "docker¦c"]),
        ("docker a && docker b || docker c", ["docker¦a", "docker¦b"]),
        ("docker a > f.yml", ["docker¦a", "\"\" > f.yml"]),
        ("docker a >>f.yml", ["docker¦a", "\"\" >> f.yml"]),
        ("echo -n pw | docker b -", ["\"pw\" | docker¦b¦-"]),
        ("printf 'a\\n' | docker b", ["\"a\\n\" | docker¦b"]),
        ("", []),
        (" ; ", []),
    ])
    func `splits a line as sh does`(line: String, trace: [String]) throws {
        #expect(try Self.trace(line) == trace)
    }

    @Test func `a command after && runs only if the previous command succeeded`() throws {
        let line = "docker a && docker b || docker c; docker d"
        let trace = try Self.trace(line, status: 1)
        #expect(trace == ["docker¦a", "docker¦c", "docker¦d", "status 1"])
    }

    @Test(arguments: [
        ("docker rm $(docker ps -q)", "docker¦rm¦one¦two"),
        ("docker rm \"$(docker ps -q)\"", "docker¦rm¦one\ntwo"),
        ("docker rm a$(docker ps -q)b", "docker¦rm¦aone¦twob"),
        ("docker rm $(docker ps -q | head -1)", "docker¦rm¦one"),
    ])
    func `substitutes the output of an inner command`(line: String, last: String) throws {
        let trace = try Self.trace(line, printed: "one\ntwo\n")
        #expect(trace.prefix(2) == ["docker¦ps¦-q", last])
    }

    @Test func `an unquoted substitution with no output adds no argument`() throws {
        let line = "docker rm $(docker ps -q) \"$(docker ps -q)\""
        #expect(try Self.trace(line).last == "docker¦rm¦")
    }

    @Test(arguments: [
        ("grep web", "web\nweb2\n"),
        ("grep -v web", "API+\n"),
        ("grep -i api", "API+\n"),
        ("grep -iv API", "web\nweb2\n"),
        ("grep 'I+'", "API+\n"),
        ("grep -E '^(web|x)$'", "web\n"),
        ("grep '^\\(web\\|x\\)$'", "web\n"),
        ("grep -F '+'", "API+\n"),
        ("grep -c web", "2\n"),
        ("head -n 1", "web\n"),
        ("tail -1", "API+\n"),
        ("wc -l", "3\n"),
        ("grep web | wc -l", "2\n"),
    ])
    func `filters the output through a pipe`(filter: String, chosen: String) throws {
        let trace = try Self.trace("docker ls | \(filter)", printed: "web\nweb2\nAPI+\n")
        #expect(trace == ["docker¦ls", chosen])
    }

    @Test func `grep fails if no line matches`() throws {
        #expect(try Self.trace("docker ls | grep x") == ["docker¦ls", "status 1"])
    }

    @Test(arguments: [
        ("docker a &", "running in the background (&)"),
        ("docker a `docker b`", "` (backtick)"),
        ("for i in 1 2; do docker a; done", "a loop (for)"),
        ("if docker a; then docker b; fi", "a conditional (if)"),
        ("docker a $ip", "variable expansion ($ip)"),
        ("docker a \"${ip}\"", "variable expansion ($ip)"),
        ("ip=1 docker a", "variable assignment (ip=)"),
        ("docker a < f", "<"),
        ("docker a 2> f", "2>"),
        ("docker a &> f", "&>"),
        ("(docker a)", "("),
        ("docker a $((1 + 1))", "$((…))"),
        ("sudo docker a", "sudo"),
        ("docker a)", "an unmatched )"),
        (String(repeating: "$(", count: 10_000), "nesting $(…) this deeply"),
    ])
    func `rejects unsupported shell syntax and names it in the error`(line: String, form: String) {
        let failure = #expect(throws: DockerCommandError.self) { try ShellScript.read(line) }
        #expect(failure?.message.hasPrefix("\(form) is not supported") == true)
    }

    @Test(arguments: [
        ("docker 'a", "missing closing '"),
        ("docker \"a", "missing closing \""),
        ("docker $(docker a", "missing closing )"),
        ("docker a |", "missing command before or after |"),
        ("| docker a", "missing command before or after |"),
        ("docker a &&", "missing command before or after &&"),
        ("docker a >", "missing file name after >"),
    ])
    func `reports the missing part of an incomplete line`(line: String, message: String) {
        let failure = #expect(throws: DockerCommandError.self) { try ShellScript.read(line) }
        #expect(failure?.message == message)
    }

    @Test func `streams output only if it is not piped, redirected or captured`() throws {
        func isShown(_ line: String) throws -> Bool? {
            guard case .run(let call) = ShellRun(try ShellScript.read(line)).next() else {
                return nil
            }
            return call.isShown
        }
        #expect(try isShown("docker logs -f web") == true)
        #expect(try isShown("docker logs web | grep x") == false)
        #expect(try isShown("docker logs web > f") == false)
        #expect(try isShown("docker rm $(docker ps -q)") == false)
    }

    /// Any input must produce a result or an error, and its completions must extend it.
    @Test(arguments: UInt64(0)..<200) func `handles arbitrary input lines`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let symbols = [
            "docker ", "service ", "create ", "ls ", "--format=", "-", "'", "\"", "$(", ")", "|",
            "&",
            ";", ">", "<", "\\", "\n", "\r\n", " ", "#", "=", ",", "한", "é", "\u{301}", "x ",
            "grep ",
        ]
        for _ in 0..<20 {
            let line = (0..<Int.random(in: 0...14, using: &random))
                .map { _ in symbols.randomElement(using: &random) ?? "" }.joined()
            let completion = DockerCompletion(of: line) { _, _ in [.init("name")] }
            for candidate in completion.candidates {
                #expect(candidate.text.hasPrefix(completion.word), "\(line)")
            }
            guard let script = try? ShellScript.read(line) else { continue }
            var run = ShellRun(script)
            var isFinished = false
            for _ in 0..<50 where !isFinished {
                switch run.next() {
                case .run(let call):
                    _ = try? DockerGrammar.read(call.arguments)
                    run.respond(ShellRun.Outcome(output: "a b\n"))
                case .write: run.respond(ShellRun.Outcome())
                case .finished: isFinished = true
                }
            }
            #expect(isFinished, "\(line)")
        }
    }
}
