import Basics
import Testing

@testable import ContainerShell

/// Tests which external requests a process makes, and when.
@Suite struct ShellProcessTests {
    private static func drawn<ID: ObjectIdentity>() -> ID {
        var random = SeededGenerator(seed: 5)
        return ID(using: &random)
    }

    private func kit(_ response: @escaping (ShellQuestion) -> ShellOutput) -> ShellKit {
        var kit = ShellKit()
        kit.response = response
        return kit
    }

    @Test func `API-9 looks up an unknown program externally, then reports it as not found`() {
        var kit = ShellKit()
        let alone = kit.run(["nginx", "-g", "daemon off;"])
        #expect(alone.code == 127)
        let inside = kit.sh("echo a; exec nginx")
        #expect(inside.out == "a\n")
        #expect(inside.code == 127)
        #expect(inside.error.hasPrefix("sh: nginx: not found"))
        #expect(kit.missing == ["nginx", "nginx"])
        #expect(!ShellProcess.knows("nginx", kit.files))
        #expect(ShellProcess.knows("/bin/ls", kit.files))
        #expect(!ShellProcess.knows("/nowhere/ls", kit.files))
    }

    @Test func `API-9 a loop writes output over time and does no work while sleeping`() {
        var kit = ShellKit()
        var process = ShellProcess(
            arguments: ["sh", "-c", "while true; do date +%s; sleep 1; done"],
            setting: kit.setting
        )
        var steps: [ShellProcess.Step] = []
        var event = ShellProcess.Event.begin
        for _ in 0..<6 {
            let step = process.step(event, &kit.files, now: kit.now)
            steps.append(step)
            event = .woke
            if case .sleeps(let time) = step { kit.now = kit.now + time }
        }
        let sleeping = ShellProcess.Step.sleeps(.seconds(1))
        #expect(
            steps == [
                .wrote(.out("1800000000\n")), sleeping, .wrote(.out("1800000001\n")), sleeping,
                .wrote(.out("1800000002\n")), sleeping,
            ]
        )
    }

    @Test(arguments: [
        "while true; do :; done", "f() { f; }; f", "while true; do sleep 0; done", "yes",
    ])
    func `API-9 stops a busy loop with a clear error`(line: String) {
        var kit = ShellKit()
        kit.setting.patience = 5_000
        let result = kit.sh(line)
        #expect(result.code == 152 || result.code == 2)
        #expect(
            result.error.contains("a loop that never waits")
                || result.error.contains("nesting is too deep")
        )
    }

    @Test(arguments: [
        ("a=x; while :; do a=\"$a$a\"; done", "the limit is 2097152 bytes"),
        ("echo \(String(repeating: "a", count: 40))b | grep -E '(a*)*c|b'", "1000000 steps"),
        (String(repeating: "env ", count: 200) + "true", "100 nested programs"),
    ])
    func `names the limit that a command exceeds`(line: String, limit: String) {
        var kit = ShellKit()
        let result = kit.sh(line)
        #expect(result.code == 2 && result.error.contains(limit))
    }

    @Test func `API-9 rejects a fork bomb`() {
        var kit = ShellKit()
        let result = kit.sh("b() { b | b & }; b; wait; echo over")
        #expect(result.error.contains("can't fork"))
    }

    // MARK: - Signals

    @Test func `API-9 PID 1 ignores every signal except KILL unless it sets a trap`() {
        var kit = ShellKit()
        kit.setting.isFirst = true
        func run(_ line: String, _ signal: UInt8) -> Int32? {
            kit.run(["sh", "-c", line], [.signal(signal)]).code
        }
        let start = kit.now
        #expect(run("sleep 5", 15) == 0)
        #expect(kit.now - start >= .seconds(5))
        #expect(run("sleep 5", 9) == 137)
        #expect(run("trap 'exit 3' TERM; while true; do sleep 1; done", 15) == 3)
        #expect(run("trap 'exit 4' TERM; sleep 100000 & wait", 15) == 4)
        #expect(run("trap '' TERM; sleep 1; exit 5", 15) == 5)
        kit.setting.isFirst = false
        #expect(run("sleep 5", 15) == 143)
        #expect(kit.run(["sleep", "5"], [.signal(2)]).code == 130)
    }

    @Test func `API-9 a process can signal PID 1 of its container`() {
        var asked: [ShellQuestion] = []
        var kit = ShellKit()
        kit.response = {
            asked.append($0)
            return ShellOutput()
        }
        #expect(kit.sh("kill -9 1; kill -s INT 1; kill 99 || echo none").out == "none\n")
        #expect(asked == [.signalFirst(2)])
    }

    // MARK: - Cluster access

    @Test func `API-9 ping sends one echo per second and counts the replies`() {
        var count = 0
        var kit = kit { question in
            if case .address("web") = question { return .out("10.0.1.2\n") }
            count += 1
            return ShellOutput(code: count == 2 ? 1 : 0)
        }
        let start = kit.now
        let result = kit.run(["ping", "-c3", "web"])
        #expect(result.code == 0)
        #expect(
            result.out.hasPrefix(
                "PING web (10.0.1.2): 56 data bytes\n64 bytes from 10.0.1.2: seq=0"
            )
        )
        #expect(
            result.out.hasSuffix("3 packets transmitted, 2 packets received, 33% packet loss\n")
        )
        #expect(kit.now - start == .seconds(2))
    }

    @Test func `API-9 reports why a name does not resolve`() {
        var kit = kit { _ in .error("no such service", code: 1) }
        let result = kit.run(["ping", "-c", "1", "nosuch"])
        #expect(result.error == "ping: bad address 'nosuch' (no such service)\n")
        #expect(result.code == 1)
        #expect(kit.sh("ping -q -c 1 localhost | grep -c '0% packet loss'").out == "1\n")
    }

    @Test func `API-9 prints or saves a fetched page`() {
        var asked: [String] = []
        var kit = ShellKit()
        kit.response = { question in
            guard case .fetch(let fetch) = question else { return ShellOutput(code: 1) }
            asked.append("\(fetch.host):\(fetch.port ?? 80)\(fetch.path)")
            return .out("page\n")
        }
        #expect(kit.sh("wget -qO- web").out == "page\n")
        #expect(kit.sh("wget -q http://web:8080/a/b.txt && cat b.txt").out == "page\n")
        #expect(kit.sh("curl -s http://web/x?y=1 | tr a-z A-Z").out == "PAGE\n")
        #expect(kit.sh("wget -q --spider http://web && echo up").out == "up\n")
        #expect(asked == ["web:80/", "web:8080/a/b.txt", "web:80/x?y=1", "web:80/"])
        #expect(kit.run(["wget", "https://web"]).error.contains("https is not simulated"))
    }

    @Test func `API-9 a secret can be read like any other file`() throws {
        let id: SecretID = Self.drawn()
        var kit = kit { $0 == .secret(id) ? .out("s3cret\n") : ShellOutput(code: 1) }
        let entry = FileTree.Entry(.secret(id), modified: kit.now)
        try kit.files.put(entry, at: "/work/key")
        for line in [
            "cat key", "cat < key", "echo $(cat key)", "read x < key; echo $x", "cp key k2; cat k2",
        ] {
            #expect(kit.sh(line).out == "s3cret\n", "\(line)")
        }
        #expect(kit.sh("grep -c s3 key; head -c 2 key").out == "1\ns3")
    }

    // MARK: - Input

    @Test func `API-9 a shell reads commands from stdin`() {
        var kit = ShellKit()
        let lines =
            "x=1\nif [ $x = 1 ]; then\necho one\nfi\ncat <<E\n$x\nE\nread y\nhello\necho $y; exit 4\n"
        let result = kit.run(["sh"], [.input(Array(lines.utf8)), .inputEnded])
        #expect(result == .init(out: "one\n1\nhello\n", code: 4))
    }

    @Test func `API-9 an interactive shell shows a prompt and survives an interrupt`() {
        var kit = ShellKit()
        kit.setting.isTerminal = true
        var process = ShellProcess(arguments: ["sh"], setting: kit.setting)
        func type(_ events: ShellProcess.Event...) -> String { kit.go(&process, events).out }
        #expect(type(.begin) == "/work # ")
        #expect(process.prompt == "/work # ")
        #expect(type(.input(Array("sleep 90000\n".utf8)), .signal(2)) == "/work # ")
        #expect(type(.input(Array("echo $?; for i in 1\n".utf8))) == "> ")
        #expect(type(.input(Array("do echo $i; done\n".utf8))) == "130\n1\n/work # ")
        #expect(
            type(.input(Array("cat\n".utf8)), .input(Array("x\n".utf8)), .inputEnded)
                == "x\n/work # "
        )
        #expect(type(.input(Array("cd\n".utf8))) == "~ # ")
        #expect(kit.go(&process, [.inputEnded]) == .init(out: "\n", code: 0))
    }

    // MARK: - Saving and restoring

    /// A restored process must continue from any state.
    @Test func `API-9 a process can be saved at any step`() throws {
        let line = """
            f() { local n=$1; while [ $n -gt 0 ]; do echo "$n $(date +%s)"; n=$((n-1)); sleep 1; done; }
            trap 'echo bye' EXIT; f 3 | grep -v '^2' > log; cat log | while read a b; do echo "$b:$a"; done
            { sleep 2; echo late; } & echo now; wait; cat <<E | sed s/x/y/
            x$(echo z)
            E
            """
        var plain = ShellKit()
        let expected = plain.sh(line)
        #expect(expected.out.hasSuffix("now\nlate\nyz\nbye\n"))
        var kit = ShellKit()
        var process = ShellProcess(arguments: ["sh", "-c", line], setting: kit.setting)
        var out = ""
        var event = ShellProcess.Event.begin
        while true {
            let step = process.step(event, &kit.files, now: kit.now)
            event = .woke
            if case .ended(let code) = step {
                #expect(code == expected.code)
                break
            }
            if case .wrote(let output) = step { out += String(decoding: output.out, as: UTF8.self) }
            if case .sleeps(let time) = step { kit.now = kit.now + time }
            let bytes = try BinaryCoder.encode(process)
            process = try BinaryCoder.decode(ShellProcess.self, from: bytes)
            #expect(try BinaryCoder.encode(process) == bytes)
            kit.files = try BinaryCoder.decode(
                FileTree.self,
                from: try BinaryCoder.encode(kit.files)
            )
        }
        #expect(out == expected.out)
        #expect(kit.files == plain.files)
    }

    /// Any sequence of command fragments must run or fail with an error, and never crash or hang.
    @Test(arguments: 0..<40) func `API-9 terminates on arbitrary input`(seed: UInt64) {
        let pieces = [
            "echo", " a ", "$x", "${", "}", "$(", ")", "(", "`", "'", "\"", "\\", "|", "||", "&&",
            "&",
            ";", ";;", "\n", "if", " then ", "fi", "for i in", " do ", "done", "while", "case",
            "esac",
            " in ", "{ ", "$((", "))", "1+", "<", ">", "<<E", "2>&1", "*", "[", "]", "!", "#", "=",
            "x=1",
            "f()", "é", "\0", "%", ":-", "cat ", "sed s/a/", "grep ", "test ", "~", "sleep 1",
            "exit", "-",
        ]
        var random = SeededGenerator(seed: seed)
        for _ in 0..<60 {
            let count = Int(random.next() % 14) + 1
            let line = (0..<count).map { _ in pieces[Int(random.next() % UInt64(pieces.count))] }
                .joined()
            var kit = ShellKit()
            kit.setting.patience = 3_000
            _ = kit.sh(line)
        }
    }

    @Test(arguments: [
        "(", "{ ", "$(", "${a:-", "\"$(", "! ", "if ", "$((", "a() ", "while ", "a=", "`", "-", "!",
    ])
    func `API-9 rejects excessive nesting`(piece: String) {
        var kit = ShellKit()
        let text = String(repeating: piece, count: 4_000)
        for line in [text, "echo " + text, "echo $((" + text + "1))", "test " + text] {
            _ = kit.sh(line)
        }
        _ = kit.run(["expr"] + Array(repeating: "(", count: 4_000))
        _ = kit.run(["test"] + Array(repeating: "!", count: 4_000))
        _ = kit.sh("echo aaaa | grep -E '\(String(repeating: "(a*)*", count: 40))b'")
    }
}
