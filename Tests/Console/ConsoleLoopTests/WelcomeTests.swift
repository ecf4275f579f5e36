import Basics
import Cells
import ConsoleLoop
import Testing

@Suite struct WelcomeTests {
    private func response(to keys: String) throws -> Welcome.Response? {
        var welcome = Welcome()
        var result: Welcome.Response?
        for key in try #require(Key.sequence(keys)) { result = result ?? welcome.press(key) }
        return result
    }

    @Test func `enter starts the demo`() throws {
        #expect(try response(to: "<enter>") == .demo)
    }

    @Test func `accepts a typed node count`() throws {
        #expect(try response(to: "j<enter>") == .empty(nodes: 5))
        #expect(try response(to: "j<backspace>12<enter>") == .empty(nodes: 12))
    }

    @Test(arguments: ["j<backspace><enter>", "j<backspace>0<enter>", "j999<enter>"])
    func `rejects an invalid node count`(keys: String) throws {
        #expect(try response(to: keys) == nil)
    }

    @Test func `offers to attach to a real engine`() throws {
        #expect(try response(to: "jj<enter>") == .attach)
    }

    @Test func `offers to run real replicas`() throws {
        #expect(try response(to: "jjj<enter>") == .local)
    }

    @Test(arguments: ["q", "<esc>", "^c", "k<enter>"])
    func `quits on q, esc, ctrl-c or the last menu item`(keys: String) throws {
        #expect(try response(to: keys) == .quit)
    }

    @Test(arguments: [(1, 1), (10, 3), (40, 12), (80, 24), (200, 50)])
    func `renders at every size`(columns: Int, rows: Int) {
        let size = Size(columns: columns, rows: rows)
        let grid = Welcome().view(size: size)
        #expect(grid.size == size)
        if columns >= 40, rows >= 12 { #expect(grid.text.contains("The demo")) }
    }
}
