import Basics
import Cells
import Testing

@testable import Console

/// Compares frames that reuse parts of the previous frame with frames drawn from scratch.
@Suite struct RenderCacheTests {
    private static let keys = [
        "j", "j", "j", "k", "G", "g", "<space>", "<tab>", "<enter>", "<esc>", "<esc>", "w", "t",
        "S",
        ":tasks<enter>", ":services<enter>", ":nodes<enter>", ":deck<enter>", "/web<enter>",
        "/<backspace><backspace><backspace><enter>", "<right>", "<S-right>", "F", "<f8>", "?",
    ]

    private func frame(_ model: ConsoleModel, _ memory: inout RenderCache) -> Grid {
        memory.beginFrame()
        return view(model, size: model.size, keeping: &memory)
    }

    @Test(arguments: UInt64(1)...8)
    func `a frame with cached parts equals a full redraw`(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let size = [Size(columns: 80, rows: 24), Size(columns: 200, rows: 50)].randomElement(
            using: &random
        )
        var driver = ConsoleDriver(size: size ?? Size(columns: 80, rows: 24))
        var cluster = DemoCluster().builder
        var memory = RenderCache()
        for _ in 0..<40 {
            let keys = Self.keys.randomElement(using: &random) ?? "j"
            if let sequence = Key.sequence(keys) {
                for key in sequence { driver.send(.input(.key(key))) }
            }
            if Int.random(in: 0..<6, using: &random) == 0 { driver.pass(.seconds(1)) }
            if Int.random(in: 0..<8, using: &random) == 0 {
                cluster.now = cluster.now + .seconds(2)
                driver.show(cluster)
            }
            let kept = frame(driver.model, &memory)
            #expect(kept == view(driver.model, size: driver.model.size), "seed \(seed), \(keys)")
        }
    }

    @Test func `a cursor move rebuilds no rows and changes only the names`() {
        var driver = ConsoleDriver()
        driver.type(":tasks shop_web<enter>g")
        var memory = RenderCache()
        let before = frame(driver.model, &memory)
        driver.type("j")
        memory.beginFrame()
        var painter = Painter(model: driver.model, size: driver.model.size)
        swap(&painter.memory, &memory)
        painter.draw()
        #expect(painter.rowsBuilt == 0)
        let runs = GridDiff(from: before, to: painter.grid).runs
        // The changed runs are two rows and the row number in the border.
        #expect(runs.map(\.columns.count) == [119, 119, 1])
    }
}
