import Compose
import SwarmModel
import Testing

@Suite struct YAMLTests {
    @Test func `resolves anchors, aliases and merge keys`() throws {
        let stack = try load(
            """
            x-base: &base
              image: web:1
              labels: &labels {a: "1", b: "2"}
            x-more: &more
              image: other:1
              hostname: h
            services:
              web:
                <<: [*base, *more]
                labels:
                  <<: *labels
                  b: "3"
              api:
                <<: *more
                user: &user root
                working_dir: *user
            """
        )
        #expect(stack.container?.image == "web:1")
        #expect(stack.container?.hostname == "h")
        #expect(stack.container?.labels == ["a": "1", "b": "3"])
        #expect(stack.spec("api")?.task.container.directory == "root")
    }

    @Test func `keeps asterisks that are not aliases`() throws {
        let stack = try load(
            service("command: [\"*\", 'a*b', a*b]\nlabels:\n  k*: |\n    * one\n    * two\n")
        )
        #expect(stack.container?.args == ["*", "a*b", "a*b"])
        #expect(stack.container?.labels == ["k*": "* one\n* two\n"])
    }

    @Test(arguments: [
        ("a: *b", "a.yml:1: yaml: unknown anchor 'b' referenced"),
        ("a: &b [*b]", "a.yml:1: yaml: anchor 'b' value contains itself"),
        ("a: &b\n  c: *b", "a.yml:2: yaml: anchor 'b' value contains itself"),
        (
            "a:\n  <<: 3",
            "a.yml:2: yaml: `<<` needs a mapping or a list of mappings, found the number 3"
        ),
        ("? [a]\n: b", "a.yml:1: yaml: a key must be a string, found a list"),
        ("a: !!int b", "a.yml:1:4: yaml: cannot decode !!str `b` as a !!int"),
        ("%YAML 1.2\n---\na: 1", "a.yml:1:1: yaml: found incompatible YAML document"),
        (
            "a: [1",
            "a.yml:2:1: yaml: did not find expected ',' or ']' while parsing a flow sequence"
        ),
        ("a: b: c", "a.yml:1:5: yaml: mapping values are not allowed in this context"),
        (
            "a: \"b",
            "a.yml:1:6: yaml: found unexpected end of stream while scanning a quoted scalar"
        ),
        ("a:\n\t- b", "a.yml:2:1: yaml: found character that cannot start any token"),
    ])
    func `reports YAML errors with their line number`(text: String, expected: String) {
        #expect(rejection(text).hasPrefix(expected))
    }

    @Test(
        arguments: [
            ("services:\n  web:\n\timage: a", "line 3 contains a tab (U+0009)"),
            ("services:\n  web:\n    image: a\n  \tuser: u", "line 4 contains a tab (U+0009)"),
            ("services:\n\u{A0} web:\n    image: a", "line 2 contains a no-break space (U+00A0)"),
            ("services:\n  web:\n    image:\u{A0}a", "line 3 contains a no-break space (U+00A0)"),
            ("services:\n  web:\n    image: a\u{A0}", "line 3 contains a no-break space (U+00A0)"),
            ("services:\n  web:\n    user:\u{3000}u\n    image: a", "line 3 contains a full-width"),
        ],
        [StackRules.stack, .compose]
    )
    func `names an invisible character and its line`(
        example: (text: String, advice: String),
        rules: StackRules
    ) {
        #expect(rejection(example.text, rules: rules).contains(example.advice))
    }

    @Test func `a duplicate key error includes both line numbers`() {
        #expect(
            rejection(service("hostname: a\nuser: u\nhostname: b"))
                == "a.yml:6: yaml: mapping key \"hostname\" already defined at line 4"
        )
        #expect(
            rejection("services:\n  web:\n    image: a\n    'image': b\n")
                == "a.yml:4: yaml: mapping key \"image\" already defined at line 3"
        )
    }

    @Test func `limits alias expansion in any position`() {
        let levels = (1...9).map { level in
            let inner = Array(repeating: "*l\(level - 1)", count: 9).joined(separator: ", ")
            return "l\(level): &l\(level) [\(inner)]"
        }
        let bomb = (["l0: &l0 [a]"] + levels).joined(separator: "\n")
        #expect(rejection(bomb).hasSuffix("more than 50000 values after expanding aliases"))
        let inKey = (["l0: &l0 [a]"] + levels.prefix(3)).joined(separator: "\n") + "\n? *l3\n: b"
        #expect(rejection(inKey) == "a.yml:5: yaml: a key must be a string, found a list")
    }

    @Test(arguments: ["[", "{a: ", "- ", "? "])
    func `rejects excessive nesting`(opening: String) {
        let text = "a:\n  " + String(repeating: opening, count: 100_000)
        let message = rejection(text)
        #expect(
            message.hasSuffix("nested deeper than 50 levels") || message.contains("nesting level"),
            "\(message)"
        )
        let shallow = String(repeating: "[", count: 60) + String(repeating: "]", count: 60)
        #expect(rejection("a: " + shallow) == "a.yml:1: yaml: nested deeper than 50 levels")
    }

    @Test func `counts nesting through aliases toward the limit`() {
        let one = String(repeating: "[", count: 30) + String(repeating: "]", count: 30)
        let two = String(repeating: "[", count: 30) + "*one" + String(repeating: "]", count: 30)
        #expect(
            rejection("a: &one \(one)\nb: \(two)\n")
                == "a.yml:2: yaml: nested deeper than 50 levels"
        )
    }

    @Test(arguments: [
        ("0644", "420"), ("0x10", "16"), ("0b11", "3"), ("0o17", "15"), ("1_000", "1000"),
        ("1.10", "1.1"), ("1e3", "1000"), ("1e21", "1e+21"), ("1e-7", "1e-07"), (".5", "0.5"),
        ("-0", "0"), ("1.5e-4", "0.00015"),
        ("123456789012345678901234567890", "1.2345678901234568e+29"),
        ("0888", "888"), ("yes", "yes"), ("12:30", "12:30"),
        ("2024-01-01", "2024-01-01 00:00:00 +0000 UTC"),
        ("0x", "0x"), ("1.2.3", "1.2.3"), ("+5", "5"), ("'0644'", "0644"), ("!!str 7", "7"),
    ])
    func `converts plain scalars in an environment to strings as docker does`(
        written: String,
        expected: String
    ) throws {
        let stack = try load(service("environment:\n  A: \(written)"))
        #expect(stack.container?.environment == ["A=\(expected)"])
    }
}
