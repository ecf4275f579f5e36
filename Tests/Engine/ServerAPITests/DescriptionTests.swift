import ServerAPI
import Foundation
import Testing

/// Compares the documentation of the served API with its routes.
@Suite struct DescriptionTests {
    private static let directory = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .appending(path: "docs/dev")

    private static func lines(of file: String) throws -> [Substring] {
        try String(contentsOf: directory.appending(path: file), encoding: .utf8)
            .split(separator: "\n")
    }

    /// Returns the endpoints in `openapi.yaml`, where paths are indented by two spaces and methods
    /// by four.
    private static func described() throws -> [String] {
        var calls: [String] = []
        var path = ""
        for line in try lines(of: "openapi.yaml") {
            if line.hasPrefix("components:") { break }
            if line.hasPrefix("  /") { path = String(line.dropFirst(2).dropLast()) }
            let word = line.dropFirst(4)
            guard line.hasPrefix("    "), word.hasSuffix(":"), !word.hasPrefix(" ") else {
                continue
            }
            calls.append("\(word.dropLast().uppercased()) \(path)")
        }
        return calls
    }

    /// Returns the endpoints in the table of `engine-api.md`.
    private static func listed() throws -> [String] {
        try lines(of: "engine-api.md").compactMap { line in
            guard line.hasPrefix("| `") else { return nil }
            return String(line.dropFirst(3).prefix { $0 != "`" })
        }
    }

    @Test func `API-15 both documents list exactly the served endpoints`() throws {
        let served = Route.served.map { "\($0.method) \($0.path)" }.sorted()
        #expect(served.count > 80)
        #expect(try Self.described().sorted() == served)
        #expect(try Self.listed().sorted() == served)
    }

    @Test func `API-15 no route shadows another route`() {
        let routes = Route.served.compactMap { call in
            let parts = call.path.split(separator: "/").map { $0 == "{name}" ? "thing" : "\($0)" }
            return Route(method: call.method, parts: parts)
        }
        #expect(routes.count == Route.served.count)
        #expect(Set(routes).count == routes.count - 1, "all but the HEAD of a ping")
    }
}
