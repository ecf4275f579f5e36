import Basics
import Testing

@testable import DockerCommands

struct DockerGrammarTests {
    private static func read(_ line: String) throws -> Invocation {
        let arguments = line.split(separator: " ", omittingEmptySubsequences: false).map(
            String.init
        )
        guard case .call(let call) = try DockerGrammar.read(["docker"] + arguments) else {
            throw DockerCommandError("help")
        }
        return call
    }

    private static func failure(_ line: String) -> DockerCommandError? {
        do {
            _ = try read(line)
            return nil
        } catch {
            return error as? DockerCommandError
        }
    }

    @Test(arguments: [
        "service create --name web -p 80:80 -t img", "service create --name=web -p80:80 -t img",
        "service create -tp 80:80 --name web img", "service create -p=80:80 --tty=1 --name web img",
        "service create -tp80:80 --name web -- img",
    ])
    func `accepts every flag syntax`(line: String) throws {
        #expect(
            try Self.read(line)
                == Invocation(
                    command: ["service", "create"],
                    flags: ["name": ["web"], "publish": ["80:80"], "tty": ["true"]],
                    arguments: ["img"]
                )
        )
    }

    @Test func `flags can follow arguments unless a container command follows`() throws {
        let update = try Self.read("service update web --force --detach=false")
        #expect(update.arguments == ["web"])
        #expect(update.flags == ["force": ["true"], "detach": ["false"]])
        let create = try Self.read("service create -t img ping -c 3")
        #expect(create.arguments == ["img", "ping", "-c", "3"])
        let exec = try Self.read("exec -it web ls -l")
        #expect(exec.command == ["container", "exec"])
        #expect(exec.flags == ["interactive": ["true"], "tty": ["true"]])
        #expect(exec.arguments == ["web", "ls", "-l"])
    }

    @Test func `values of a repeated flag keep their order`() throws {
        let call = try Self.read("service create -e B=1 --env A=2 --env= img")
        #expect(call.values("env") == ["B=1", "A=2", ""])
    }

    @Test(arguments: [
        ("ps", ["container", "ls"]), ("container list", ["container", "ls"]),
        ("images", ["image", "ls"]), ("stack up x", ["stack", "deploy"]),
        ("stack down x", ["stack", "rm"]), ("service remove x", ["service", "rm"]),
        ("system info", ["info"]), ("-v", ["version"]),
    ])
    func `resolves aliases to the canonical command name`(line: String, name: [String]) throws {
        #expect(try Self.read(line).command == name)
    }

    /// Recorded with docker 28.2.2.
    @Test(arguments: [
        (
            "service create --replicas x a", "\"x\" for \"--replicas\"", "ParseUint",
            "invalid syntax"
        ),
        (
            "service create --replicas -1 a", "\"-1\" for \"--replicas\"", "ParseUint",
            "invalid syntax"
        ),
        (
            "swarm init --data-path-port 99999999999",
            "\"99999999999\" for \"--data-path-port\"", "ParseUint", "value out of range"
        ),
        (
            "service create -d=maybe a", "\"maybe\" for \"-d, --detach\"", "ParseBool",
            "invalid syntax"
        ),
        ("ps -n x", "\"x\" for \"-n, --last\"", "ParseInt", "invalid syntax"),
    ])
    func `validates numbers and boolean flags`(
        line: String,
        location: String,
        function: String,
        reason: String
    ) {
        let value = location.prefix { $0 != " " }
        let message = Self.failure(line)?.message.prefix { $0 != "\n" }
        #expect(
            message.map(String.init)
                == "invalid argument \(location) flag: strconv.\(function): parsing \(value): \(reason)"
        )
    }

    /// Recorded with docker 28.2.2.
    @Test(arguments: [
        ("5", "missing unit in duration \"5\""), ("5x", "unknown unit \"x\" in duration \"5x\""),
        ("x5", "invalid duration \"x5\""), ("1s5", "missing unit in duration \"1s5\""),
        (".", "invalid duration \".\""), ("1.5.5s", "missing unit in duration \"1.5.5s\""),
        ("", "invalid duration \"\""), ("9999999h", "invalid duration \"9999999h\""),
    ])
    func `validates durations`(value: String, reason: String) {
        let message = Self.failure("service create --update-delay=\(value) a")?.message
        let start = "invalid argument \"\(value)\" for \"--update-delay\" flag: time: "
        #expect(message?.hasPrefix(start + reason + "\n") == true)
    }

    @Test(arguments: [
        ("0x10", "16"), ("0b11", "3"), ("017", "15"), ("0o17", "15"), ("1_000", "1000"), ("0", "0"),
        ("08", nil), ("0x", nil), ("1__0", nil), ("_1", nil), ("", nil), ("１", nil),
    ])
    func `parses numbers as Go does`(typed: String, number: String?) {
        let call = try? Self.read("service create --replicas=\(typed) a")
        #expect(call?.value("replicas") == number)
    }

    /// Recorded with docker 28.2.2.
    @Test(arguments: [
        (
            "service ls --foo", 125,
            """
            unknown flag: --foo

            Usage:  docker service ls [OPTIONS]

            Run 'docker service ls --help' for more information
            """
        ),
        (
            "stop", 1,
            """
            docker: 'docker stop' requires at least 1 argument

            Usage:  docker stop [OPTIONS] CONTAINER [CONTAINER...]

            See 'docker stop --help' for more information
            """
        ),
        (
            "node update a b", 1,
            """
            docker: 'docker node update' requires 1 argument

            Usage:  docker node update [OPTIONS] NODE

            Run 'docker node update --help' for more information

            Did you mean 'docker node update a', repeated for each argument?
            """
        ),
        (
            "stack deploy todo.yml todo", 1,
            """
            docker: 'docker stack deploy' requires 1 argument

            Usage:  docker stack deploy [OPTIONS] STACK

            Run 'docker stack deploy --help' for more information

            Did you mean 'docker stack deploy -c todo.yml todo'?
            """
        ),
        (
            "service list x", 1,
            """
            docker: 'docker service ls' accepts no arguments

            Usage:  docker service ls [OPTIONS]

            Run 'docker service ls --help' for more information
            """
        ),
        (
            "secret create a b c", 1,
            """
            docker: 'docker secret create' requires at least 1 and at most 2 arguments

            Usage:  docker secret create [OPTIONS] SECRET [file|-]

            Run 'docker secret create --help' for more information
            """
        ),
        (
            "service foo", 1,
            """
            docker: unknown command: docker service foo

            Usage:  docker service

            Run 'docker service --help' for more information
            """
        ),
        (
            "foo", 1,
            """
            docker: unknown command: docker foo

            Run 'docker --help' for more information
            """
        ),
        (
            "service logs --tail", 125,
            """
            flag needs an argument: --tail

            Usage:  docker service logs [OPTIONS] SERVICE|TASK

            Run 'docker service logs --help' for more information
            """
        ),
    ])
    func `invalid usage produces docker's error`(line: String, status: Int32, message: String) {
        #expect(Self.failure(line) == DockerCommandError(message, status: status))
    }

    @Test(arguments: [
        ("servce ls", "'docker service ls'"), ("scale web=3", "'docker service scale web=3'"),
        ("service create --replica 3 a", "--replicas"), ("service update --env A=1 a", "--env-add"),
        ("stack deploy -f a.yml x", "--compose-file"),
        ("service create -v /a:/b x", "--mount"), ("service update --port 80 x", "--publish-add"),
        ("stack --compose-file a.yml deploy x", "'docker stack deploy --compose-file a.yml x'"),
        ("run -d nginx", "'docker service create -d nginx'"),
        ("run --rm nginx", "'docker service create [OPTIONS] IMAGE [COMMAND] [ARG...]'"),
        ("service delete web", "'docker service rm web'"),
        ("compose up", "'docker stack deploy -c FILE STACK'"),
        ("service ls --nothing-like-it", nil),
    ])
    func `suggests the intended command if it is unambiguous`(line: String, meant: String?) {
        let message = Self.failure(line)?.message ?? ""
        let hint = message.split(separator: "\n").last.flatMap { last in
            last.hasPrefix("Did you mean ") ? String(last.dropFirst(13).dropLast()) : nil
        }
        #expect(hint == meant)
    }

    @Test(arguments: ["-H tcp://node:2375 ps", "--context other ps", "-D ps"])
    func `rejects global flags such as --host and --context`(line: String) {
        let failure = Self.failure(line)
        #expect(failure?.status == 125)
        #expect(failure?.message.hasSuffix("always run against the current cluster") == true)
    }

    @Test func `a value that is validated later is rejected in the same format`() throws {
        let call = try Self.read("service create --publish x a")
        let failure = DockerGrammar.rejection(
            of: "x",
            for: "publish",
            in: call,
            because: "invalid containerPort: x"
        )
        #expect(
            failure.message.hasPrefix(
                """
                invalid argument "x" for "-p, --publish" flag: invalid containerPort: x

                Usage:  docker service create [OPTIONS] IMAGE
                """
            )
        )
        #expect(failure.status == 125)
    }

    /// Any line that the command table allows must parse back to its parts, in every syntax.
    @Test(arguments: UInt64(0)..<300)
    func `a line generated from the command table parses back`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let commands = CommandTable.docker.commands.filter { !$0.isGroup }
        let command = try #require(commands.randomElement(using: &random))
        var argv: [String] = []
        var flags: [String: [String]] = [:]
        for _ in 0..<Int.random(in: 0...6, using: &random) {
            guard let flag = command.flags.randomElement(using: &random) else { break }
            let value = Self.value(of: flag, using: &random)
            flags[flag.name, default: []].append(value)
            let isShort = flag.letter != nil && Bool.random(using: &random)
            let name = isShort ? "-\(flag.letter ?? "?")" : "--\(flag.name)"
            switch Int.random(in: 0...2, using: &random) {
            case 0 where flag.kind != .toggle: argv += [name, value]
            case 1 where flag.kind != .toggle && isShort && !value.isEmpty && value.first != "=":
                argv.append(name + value)
            case 2 where flag.kind == .toggle && value == "true": argv.append(name)
            default: argv.append(isShort && value.isEmpty ? "--\(flag.name)=" : "\(name)=\(value)")
            }
        }
        let arguments = command.arguments.filter { !$0.isOptional || Bool.random(using: &random) }
            .map { _ in Self.texts.randomElement(using: &random) ?? "" }
        let path = try #require(command.names.randomElement(using: &random))
        let line = (["docker"] + path + argv + ["--"] + arguments).map(ShellQuoting.quoted)
            .joined(separator: " ")
        let run = ShellRun(try ShellScript.read(line))
        guard case .run(let call) = run.next() else {
            Issue.record("\(line) runs nothing")
            return
        }
        let expected = Invocation(command: command.path, flags: flags, arguments: arguments)
        #expect(try DockerGrammar.read(call.arguments) == .call(expected), "\(line)")
    }

    private static let texts = [
        "web", "-x", "--name", "a b", "it's", "\"", "$ip", "a=b,c=d", "한글 이름", "", "\\", "#",
        "`ls`",
        "*", "a\nb", ">", "{{.Name}}", "=",
    ]

    private static func value(of flag: DockerFlag, using random: inout SeededGenerator) -> String {
        switch flag.kind {
        case .toggle: Bool.random(using: &random) ? "true" : "false"
        case .int, .uint, .uint32: String(Int.random(in: 0...9_999, using: &random))
        case .float: "0.25"
        case .duration, .length: "1m30s"
        case .filter: "label=\(texts.randomElement(using: &random) ?? "")"
        default: texts.randomElement(using: &random) ?? ""
        }
    }
}
