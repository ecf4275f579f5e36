import PureCalls
import Testing

struct RegularExpressionTests {
    @Test(arguments: [
        ("web", "shop_WEB", true), ("^web", "shop_web", false),
        ("^shop_(web|api)$", "shop_api", true),
        ("^shop_(web|api)$", "shop_apis", false), ("w.b", "w東b", true), ("^..$", "東京", true),
        ("v[0-9]+", "numbers:v3", true), ("v[^0-9]", "v3", false), ("a{2,3}b", "aab", true),
        ("^a{2,3}b", "aaaab", false), ("a{2}", "a", false), ("x*", "", true),
        ("\\bapi\\b", "an api here", true),
        ("\\bapi\\b", "apis", false), ("\\d+\\.\\d+", "10.0", true), ("10\\.0", "1000", false),
        ("[]]", "]", true), ("한글", "이 한글", true), ("(?:ab)+c", "ababc", true), ("a|", "z", true),
        ("[a-c-]", "-", true), ("{", "a{b", true), ("a{x", "a{x", true), ("$", "abc", true),
    ])
    func `matches the supported pattern syntax`(pattern: String, text: String, isFound: Bool) throws
    {
        #expect(try RegularExpression(pattern).isFound(in: text) == isFound)
    }

    @Test(arguments: ["(", ")", "[a", "*a", "\\", "[b-a]", "(a)\\1", "\\C", "((ab){900}){900}"])
    func `rejects an invalid pattern with an error`(pattern: String) {
        #expect(throws: RegularExpression.SyntaxError.self) { try RegularExpression(pattern) }
    }

    @Test func `returns the matches that are not empty`() throws {
        #expect(try RegularExpression("a+").ranges(in: "baab aaa") == [1..<3, 5..<8])
        #expect(try RegularExpression("É").ranges(in: "aéé") == [1..<3, 3..<5])
        #expect(try RegularExpression("x*").ranges(in: "abc") == [])
    }

    @Test func `matches a pathological pattern in linear time`()
        throws
    {
        let pattern = try RegularExpression("(a*)*(a*)*(a|aa)+b")
        #expect(pattern.isFound(in: String(repeating: "a", count: 20_000)) == false)
        #expect(pattern.isFound(in: String(repeating: "a", count: 2_000) + "b"))
    }

    @Test(.timeLimit(.minutes(1)), arguments: ["(a+)+$", "(a|aa)*[bc]", "a*a*a*a*a*a*[bc]"])
    func `stops a hostile pattern at the step limit`(pattern: String) throws {
        let text = String(repeating: "a", count: 5_000) + "!"
        #expect(try !RegularExpression(pattern).isFound(in: text))
    }

    @Test func `finds an ordinary pattern after a long word`() throws {
        let text = String(repeating: "e", count: 1_000) + " an.error"
        #expect(try RegularExpression(#"\S+rror"#).isFound(in: text))
    }
}
