import Basics
import ClusterSession
import EngineClient
import Foundation
import Testing

struct LogSorterTests {
    @Test(arguments: [FileManager.default.temporaryDirectory.path, "/no/such/directory"])
    func `sorts more lines than fit in memory, and keeps the order of equal times`(
        directory: String
    )
        throws
    {
        var random = SeededGenerator(seed: 1)
        let tasks = (0..<4).map { _ in TaskID(using: &random) }
        let node = NodeID(using: &random)
        let lines = (0..<5_000).map { number in
            LogLine(
                moment: .zero + .seconds(Int.random(in: 0..<50, using: &random)),
                task: tasks[number % 4],
                node: number % 3 == 0 ? nil : node,
                stream: number % 2 == 0 ? .stdout : .stderr,
                text: number % 7 == 0 ? "" : "줄 \(number)"
            )
        }
        var sorter = LogSorter(directory: directory, memoryLimit: 100_000)
        for line in lines { sorter.add([line]) }
        var sorted: [LogLine] = []
        while case let next = try sorter.take(), !next.isEmpty { sorted += next }
        #expect(sorted == lines.sorted { $0.moment < $1.moment })
    }
}
