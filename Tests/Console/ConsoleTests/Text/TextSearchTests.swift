import Reports
import Testing

struct TextSearchTests {
    @Test(arguments: [#"\S+rror"#, #"(\S+)rror"#, #"error|\S+=\d+"#, #"r\S+=\d+|error"#])
    func `finds a match after a long word`(pattern: String) {
        let text = String(repeating: "r", count: 20_000) + " error"
        #expect(TextSearch(pattern: pattern).isFound(in: text))
    }

    @Test(arguments: [#""\S+":"error"#, #"(\S+)=\d+|timeout"#, #"^(\S| )+timeout"#])
    func `searches the longest JSON line that Docker logs`(pattern: String) {
        let fields = (1..<1_000).map { #""k\#($0)":"value","# }.joined()
        let search = TextSearch(pattern: pattern)
        #expect(search.isFound(in: #"{\#(fields)"e":"error timeout"}"#))
        #expect(!search.hasReachedLimit)
    }

    @Test func `reports that a search has ended early`() {
        let search = TextSearch(pattern: "(a+)+$")
        #expect(!search.isFound(in: "b") && !search.hasReachedLimit)
        #expect(!search.isFound(in: String(repeating: "a", count: 60) + "!"))
        #expect(search.hasReachedLimit)
    }
}
