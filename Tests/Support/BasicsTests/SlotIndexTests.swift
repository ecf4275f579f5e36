import Basics
import Testing

struct SlotIndexTests {
    /// Compares the index with a dictionary.
    ///
    /// A failure reports its seed.
    @Test(arguments: [1, 2, 3] as [UInt64])
    func `the index returns the same results as a dictionary`(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var index = ObjectIndex()
        var model: [TaskID: Int] = [:]
        var ids: [TaskID] = []
        for step in 0..<20_000 {
            if random.next() % 3 == 0, let id = ids.popLast(), let position = model[id] {
                index.remove(id.digits, at: position)
                model[id] = nil
            } else {
                let id = TaskID(using: &random)
                index.add(id.digits, at: step)
                model[id] = step
                ids.append(id)
                ids.swapAt(ids.count - 1, Int(random.next() % UInt64(ids.count)))
            }
        }
        #expect(index.count == model.count, "seed \(seed)")
        let found = model.filter { id, position in
            index.position(of: id.digits) { $0 == position } == position
        }
        #expect(found.count == model.count, "seed \(seed)")
        let strangers = (0..<1_000).map { _ in TaskID(using: &random) }
        #expect(strangers.allSatisfy { index.position(of: $0.digits) { _ in false } == nil })
    }

    @Test func `a copy of the index is unaffected by changes to the original`() {
        var random = SeededGenerator(seed: 4)
        let ids = (0..<1_000).map { _ in NodeID(using: &random) }
        var index = ObjectIndex()
        for (position, id) in ids.enumerated() { index.add(id.digits, at: position) }
        let copy = index
        for (position, id) in ids.enumerated() { index.remove(id.digits, at: position) }
        #expect(index.count == 0)
        #expect(ids.allSatisfy { index.position(of: $0.digits) { _ in true } == nil })
        for (position, id) in ids.enumerated() {
            #expect(copy.position(of: id.digits) { $0 == position } == position)
        }
    }

    /// Uses sequential IDs, as test fixtures do.
    @Test func `finds sequential IDs with about one comparison each`() throws {
        var index = ObjectIndex()
        let ids = try (0..<5_000).map { number in
            let digits = String(number, radix: 36)
            let text = String(repeating: "0", count: 25 - digits.count) + digits
            return try #require(NodeID(text))
        }
        for (position, id) in ids.enumerated() { index.add(id.digits, at: position) }
        var questions = 0
        for (position, id) in ids.enumerated() {
            let found = index.position(of: id.digits) { candidate in
                questions += 1
                return candidate == position
            }
            #expect(found == position)
        }
        #expect(questions < ids.count + 10)
    }
}
