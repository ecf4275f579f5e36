import Basics
import Cells
import Testing

@testable import Console

/// Compares the fast path for cursor keys with the regular path.
@Suite struct CursorStepTests {
    private static let moves = ["j", "j", "j", "j", "k", "k", "G", "g", "<C-f>", "<C-b>"]
    private static let others = [
        "<space>", "<tab>", "<esc>", "<esc>", "<enter>", "U", "u", "S", "F", "<f8>", "m", "s",
        ":tasks<enter>", ":tasks<enter>", ":services<enter>", ":nodes<enter>", ":deck<enter>",
        "/web<enter>", "/nothing<enter>", "<right>", ":theme nosuch<enter><esc>",
    ]
    private static let sizes = [(80, 24), (200, 50), (120, 12), (30, 6)]

    /// Two consoles that receive the same keys.
    ///
    /// One uses the fast path where possible.
    private struct Pair {
        var short: TabTests.TabsDriver
        var long: TabTests.TabsDriver
        var memory = DrawingMemory()
        var steps = 0
        let cluster = DemoCluster().builder

        init(_ size: Size, tabs: Int = 1) {
            short = TabTests.TabsDriver(size: size)
            for _ in 0..<tabs { short.open(cluster) }
            long = short
            _ = view(short.tabs, size: size, keeping: &memory)
        }

        mutating func type(_ keys: String, _ note: Comment? = nil) throws {
            for key in try #require(Key.sequence(keys)) { press(key, note) }
        }

        private mutating func press(_ key: Key, _ note: Comment?) {
            let wake = long.tabs.nextWake
            let effects = long.tabs.update(.input(.key(key)))
            guard let step = short.tabs.stepCursor(by: key, at: cluster.wall, keeping: &memory)
            else {
                #expect(short.tabs.update(.input(.key(key))) == effects, note)
                _ = view(short.tabs, size: short.tabs.size, keeping: &memory)
                return
            }
            steps += 1
            let whole = view(long.tabs, size: long.tabs.size)
            #expect(render(step.frame) == render(whole), note)
            #expect(step.frame == whole, note)
            #expect(step.effects == effects, note)
            #expect(long.tabs.nextWake.map { $0 == step.wake ?? wake } ?? true, note)
        }
    }

    @Test(arguments: UInt64(1)...16)
    func `the fast path produces the same frame, effects and wakeup as the regular path`(
        seed: UInt64
    ) throws {
        var random = SeededGenerator(seed: seed)
        let (columns, rows) = Self.sizes[Int(seed) % Self.sizes.count]
        var pair = Pair(Size(columns: columns, rows: rows), tabs: seed % 3 == 0 ? 2 : 1)
        try pair.type("jj")
        for _ in 0..<60 {
            let from = Int.random(in: 0..<3, using: &random) == 0 ? Self.others : Self.moves
            let keys = try #require(from.randomElement(using: &random))
            try pair.type(keys, "seed \(seed), \(keys)")
        }
        #expect(pair.steps >= 2)
    }

    @Test func `redraws the title and two rows and shares the rest with the previous frame`()
        throws
    {
        var pair = Pair(Size(columns: 120, rows: 40))
        try pair.type(":tasks<enter>g")
        let before = try #require(pair.memory.frame)
        try pair.type("j")
        let after = try #require(pair.memory.frame)
        let written = (0..<40).filter { row in
            before.row(row).withUnsafeBufferPointer { one in
                after.row(row).withUnsafeBufferPointer { one.baseAddress != $0.baseAddress }
            }
        }
        #expect(written == [3, 5, 6])
    }

    @Test(arguments: [":", "m", "?", "/"])
    func `j does not use the fast path in a prompt, menu or text page`(keys: String) throws {
        var pair = Pair(Size(columns: 120, rows: 40))
        try pair.type(keys + "j")
        #expect(pair.steps == 0)
    }
}
