import Testing

@testable import YAMLText

@Suite struct YAMLTextTests {
    @Test func `parses a document exactly as written`() throws {
        let text = "# first\n&x a: [1, '2', *x]\na: |\n  b\n---\nsecond: 1\n"
        let root = try #require(try YAMLElement.document(in: text.utf8, depth: 10))
        let members = try #require(root.members)
        #expect(members.map(\.key.text) == ["a", "a"])
        #expect(
            members.map(\.key.location) == [.init(line: 2, column: 1), .init(line: 3, column: 1)]
        )
        #expect(members[0].key.anchor == "x")
        let items = try #require(members[0].value.items)
        guard case .scalar("1", isPlain: true) = items[0].content,
            case .scalar("2", isPlain: false) = items[1].content
        else {
            Issue.record("\(items)")
            return
        }
        #expect(members[1].value.text == "b\n")
        #expect(try YAMLElement.document(in: "# nothing".utf8, depth: 10) == nil)
    }

    @Test func `resolves aliases in settings`() throws {
        let root = try #require(try YAMLElement.settings(in: "a: &x [1]\nb: *x\nc: ~".utf8))
        let members = try #require(root.members)
        #expect(members[1].value.items?.map(\.text) == ["1"])
        #expect(members[2].value.isNull)
    }

    @Test(arguments: [
        ("a: 1\nb: 2\na: 3", "3:1: duplicate key \"a\""),
        ("a: *x", "1:4: found undefined alias"),
        ("a: 1\n---\nb: 2", "2:1: multiple documents are not supported"),
        ("a: 'b", "1:6: found unexpected end of stream"),
        ("a: 1\nb: \u{1}", "2:1: control characters are not allowed"),
        (String(repeating: "[", count: 100_000), "1:101: nested deeper than 100 levels"),
    ])
    func `errors include their line and column`(text: String, message: String) {
        #expect {
            _ = try YAMLElement.settings(in: text.utf8)
        } throws: {
            "\($0)" == message
        }
    }
}
