import Basics
import Compose
import SwarmModel
import Testing

/// Loads the text with the rules of `docker compose`.
private func load(
    _ text: String,
    environment: [String: String] = [:],
    dotEnv: String? = nil,
    files: [String: String] = [:]
) throws(ComposeError) -> ComposeStack {
    try load(text, rules: .compose, environment: environment, dotEnv: dotEnv, files: files)
}

private func rejection(
    _ text: String,
    environment: [String: String] = [:],
    files: [String: String] = [:]
) -> String {
    rejection(text, rules: .compose, environment: environment, files: files)
}

@Suite struct InterpolationTests {
    private static let environment = ["S": "sss", "E": ""]

    private func result(_ template: String) -> String {
        let quoted = template.replacing("'", with: "''")
        do throws(ComposeError) {
            let stack = try load(service("command: ['\(quoted)']"), environment: Self.environment)
            return stack.container?.args.first ?? "nothing"
        } catch {
            return error.message
        }
    }

    @Test(arguments: [
        ("$S", "sss"), ("${S}", "sss"), ("x${S}y$S-z", "xsssysss-z"), ("$$S", "$S"),
        ("$$$S", "$sss"),
        ("${U}", ""), ("$U", ""), ("${U-d}", "d"), ("${U:-d}", "d"), ("${E-d}", ""),
        ("${E:-d}", "d"),
        ("${S-d}", "sss"), ("${S:-d}", "sss"), ("${S+a}", "a"), ("${S:+a}", "a"), ("${E+a}", "a"),
        ("${E:+a}", ""), ("${U+a}", ""), ("${U:+a}", ""), ("${S?no}", "sss"), ("${E?no}", ""),
        ("${U-${V-deep}}", "deep"), ("${U:-${V:-${S}}}", "sss"), ("${U:-$S}", "sss"),
        ("${U:-$$S}", "$S"), ("${U:-a}b}", "ab}"), ("${U:-{}}", "{}"), ("${U:-a:-b}", "a:-b"),
        ("${U:-}}", "}"), ("${U-}", ""), ("$", "$"), ("a $ b", "a $ b"), ("$1", "$1"),
        ("a}b", "a}b"),
        ("${S}:80${S:-x}", "sss:80sss"), ("${U:-${S:?no}}", "sss"), ("${S:-${U:?no}}", "sss"),
        ("", ""), ("$s", ""),
    ])
    func `interpolates templates as docker compose does`(template: String, expected: String) {
        #expect(result(template) == expected)
    }

    @Test(arguments: [
        "${", "${}", "${S", "${1}", "${S:=x}", "${S B}", "${é}", "${S/-x}", "${U:-${S}", "${U-${}",
    ])
    func `rejects malformed templates`(template: String) {
        #expect(
            result(template)
                == "a.yml:4: invalid interpolation format for services.web.command[0]: "
                + "\"\(template)\"; you may need to escape any $ with another $"
        )
    }

    @Test func `reports a missing required variable with its message`() {
        #expect(
            result("${U:?set it}")
                == "a.yml:4: error while interpolating services.web.command[0]: "
                + "required variable U is missing a value: set it"
        )
        #expect(result("${U?}").hasSuffix("required variable U is missing a value"))
        #expect(result("${E:?${S}}").hasSuffix("required variable E is missing a value: sss"))
    }

    @Test func `limits the nesting depth of defaults`() {
        let nested = String(repeating: "${U:-", count: 200) + String(repeating: "}", count: 200)
        #expect(result(nested).hasSuffix("variables are nested deeper than 20 levels"))
    }

    @Test func `limits the size of a file after interpolation`() throws {
        let big = String(repeating: "x", count: 100_000)
        let many = String(repeating: "$B", count: 100)
        #expect(
            rejection(service("hostname: \(many)"), environment: ["B": big])
                == "a.yml:4: services.web.hostname: the file exceeds 4194304 characters "
                + "after expanding variables"
        )
        let doubling = (1...40).map { "V\($0)=$V\($0 - 1)$V\($0 - 1)" }.joined(separator: "\n")
        let error = #expect(throws: ComposeError.self) {
            try load(service(""), dotEnv: "V0=xx\n" + doubling)
        }
        #expect(error?.message.hasSuffix("4194304 characters after expanding variables") == true)
    }

    @Test func `does not interpolate keys and warns once per unset variable`() throws {
        let stack = try load(
            service("labels: {$S: $S}\nhostname: $A$B\nuser: $A"),
            environment: Self.environment
        )
        #expect(stack.container?.labels == ["$S": "sss"])
        #expect(
            stack.warnings.map(\.message) == [
                "The \"A\" variable is not set. Defaulting to a blank string.",
                "The \"B\" variable is not set. Defaulting to a blank string.",
            ]
        )
    }

    @Test func `parses interpolated strings as numbers or booleans where needed`() throws {
        let stack = try load(
            service("tty: ${T}\ndeploy:\n  replicas: \"${N:-3}\"\nports:\n  - \"${P}:80\""),
            environment: ["T": "yes", "P": "8080"]
        )
        #expect(stack.spec()?.mode == .replicated(replicas: 3))
        #expect(stack.container?.tty == true)
        #expect(stack.spec()?.endpoint?.ports.map(\.publishedPort) == [8080])
        #expect(
            rejection(service("deploy:\n  replicas: $N"), environment: ["N": "many"])
                == "a.yml:5: services.web.deploy.replicas: expected an integer, found the string \"many\""
        )
    }

    @Test(arguments: UInt64(1)...50)
    func `leaves text without a dollar sign unchanged`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let alphabet = Array("abc {}:-?+.'\\/_#")
        let length = Int.random(in: 0...40, using: &random)
        let text = String((0..<length).compactMap { _ in alphabet.randomElement(using: &random) })
        #expect(result(text) == text)
    }
}

@Suite struct EnvironmentFileTests {
    @Test func `the .env file supports comments, quotes, export and variables`() throws {
        let dotEnv = """
            # comment
            A=1 # two
            B='x $A # y'
            C="x ${A} \\n \\$A"
            export D = d
            E=a#b
            F=
            G: yaml
            H=${A}z$HOME
            I="a\\tb\\\\c\\"d"
            J='a'b
            K=$$
            L=  sp ace  \n
            """
        let names = "ABCDEFGHIJKL".map { "\"${\($0)}\"" }.joined(separator: ", ")
        let stack = try load(
            service("command: [\(names)]"),
            environment: ["HOME": "/h"],
            dotEnv: dotEnv
        )
        #expect(
            stack.container?.args == [
                "1", "x $A # y", "x 1 \n $A", "d", "a#b", "", "yaml", "1z/h", "a\tb\\c\"d", "a",
                "$",
                "sp ace",
            ]
        )
    }

    @Test func `the environment overrides the .env file`() throws {
        let stack = try load(
            service("hostname: $H-$I"),
            environment: ["H": "outside"],
            dotEnv: "H=inside\nI=$H"
        )
        #expect(stack.container?.hostname == "outside-outside")
    }

    @Test(arguments: [
        ("A=1\nB C=2", ".env:2: unexpected character in variable name \"B C=2\""),
        ("=x", ".env:1: unexpected character in variable name \"=x\""),
        ("A='x", ".env:1: unterminated quoted value"),
        ("A=${", ".env:1: invalid variable in \"${\""),
        ("A=${B:?why}", ".env:1: required variable B is missing a value: why"),
    ])
    func `errors in the .env file include the line number`(text: String, expected: String) {
        let error = #expect(throws: ComposeError.self) { try load(service(""), dotEnv: text) }
        #expect(error?.message == expected)
    }

    @Test func `environment overrides env_file, and empty values come from the host`()
        throws
    {
        let stack = try load(
            service("env_file: [one.env, two.env]\nenvironment: [C=3, D, E, F=]"),
            rules: .stack,
            environment: ["D": "out", "G": "gee", "F": "not this"],
            files: [
                "/project/one.env": "\u{FEFF}A=1\n # no\nB=\"q\" # kept \nC=x\nG\nH\n",
                "/project/two.env": "A=2\r\n",
            ]
        )
        #expect(
            stack.container?.environment == [
                "A=2", "B=\"q\" # kept ", "C=3", "D=out", "E", "F=not this", "G=gee",
            ]
        )
    }

    /// The expected values are the output of `docker compose config` 5.5.
    @Test func `compose rules read env_file as docker compose does`() throws {
        let first = #"""
            export A="a b" # comment
            B=b # comment
            C='$A \' \n'
            D="${A}\t\q\0101\$"
            E="two
            lines"
            F=$OWN
            G=
            H
            """#
        let stack = try load(
            service("env_file: [one.env, two.env]\nenvironment: [OWN=own]"),
            rules: .compose,
            environment: ["G": "outside", "H": "outside"],
            files: ["/project/one.env": first + "\n", "/project/two.env": "I=$B\r\n"]
        )
        #expect(
            stack.container?.environment == [
                "A=a b", "B=b", #"C=$A ' \n"#, "D=a b\t\\qA$", "E=two\nlines", "F=own", "G=",
                "H=outside", "I=b", "OWN=own",
            ]
        )
    }

    @Test func `compose rules support optional and raw env files`() throws {
        let stack = try load(
            service("env_file: [{path: no.env, required: false}, {path: x.env, format: raw}]"),
            rules: .compose,
            files: ["/project/x.env": "A='$B' # c"]
        )
        #expect(stack.container?.environment == ["A='$B' # c"])
    }

    @Test func `reports a missing or invalid env_file by name`() {
        #expect(
            rejection(service("env_file: no.env"))
                == "a.yml:4: open /project/no.env: no such file or directory"
        )
        #expect(
            rejection(
                service("env_file: x.env"),
                rules: .stack,
                files: ["/project/x.env": "\nA B=1"]
            )
                == "/project/x.env:2: invalid env file (/project/x.env): variable 'A B' contains "
                + "whitespaces"
        )
        #expect(
            rejection(service("env_file: x.env"), rules: .stack, files: ["/project/x.env": "=1"])
                == "/project/x.env:1: invalid env file (/project/x.env): no variable name on line '=1'"
        )
    }
}
