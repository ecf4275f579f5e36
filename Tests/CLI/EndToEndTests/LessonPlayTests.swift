import Foundation
import ProgramKit
import Testing

/// Has skep check every bundled lesson: each solution as Docker commands and as keys, each wrong
/// turn, and the outcome of the final question.
@Suite struct LessonPlayTests {
    private static let directory = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .appending(path: "lessons")

    private static let files =
        (try? FileManager.default.contentsOfDirectory(atPath: directory.path))?
        .filter { $0.hasSuffix(".yml") }.sorted() ?? []

    @Test(arguments: files)
    func `each lesson can be completed as written`(file: String) async throws {
        let response = try await Command(
            [Skep.binary, "learn", "--check", Self.directory.appending(path: file).path],
            environment: Home().environment,
            timeout: 300
        ).run()
        #expect(response.code == 0, "\(response.output)\(response.errors)")
    }

    @Test func `finds the lessons`() { #expect(Self.files.count > 20) }
}
