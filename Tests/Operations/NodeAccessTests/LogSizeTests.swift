import SuiteKit
import Testing

@testable import NodeAccess

@Suite(.optIn(.system)) struct LogSizeTests {
    /// Searches a log of lines of 500 bytes, from which a rotation removes some after each request.
    private func search(lines: Int, removing removed: Int = 0) async -> (
        bytes: Int64, requests: Int
    )? {
        var first = 1_000_000_000
        var requests = 0
        var result: Int64?
        await LogSizeReader.search(isRotated: removed > 0) { tail in
            requests += 1
            first += removed
            let count = min(lines, tail ?? lines)
            let sampled = min(count, 256)
            return LogSample(
                time: "\(first + lines - count)",
                lines: sampled,
                bytes: Int64(sampled) * 500,
                isWhole: count < 256
            )
        } report: { bytes, isComplete in
            if isComplete { result = bytes }
        }
        return result.map { ($0, requests) }
    }

    @Test(arguments: [0, 100, 256, 300, 5_000, 3_000_000, 200_000_000])
    func `a few requests find the size within 11 percent`(lines: Int) async throws {
        let found = try #require(await search(lines: lines))
        #expect(abs(found.bytes - Int64(lines) * 500) <= Int64(lines) * 55)
        #expect(found.requests <= 16)
    }

    @Test func `a rotation during the search does not make the log look endless`() async throws {
        let found = try #require(await search(lines: 60_000, removing: 100))
        #expect((25_000_000...35_000_000).contains(found.bytes))
    }
}
