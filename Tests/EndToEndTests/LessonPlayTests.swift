import Foundation
import ProgramKit
import Testing

/// Every lesson that comes with the program, gone through by it: each solution by docker's lines and by
/// keys, each wrong turn, and what comes after the closing question.
@Suite struct LessonPlayTests {
    private static let folder = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .appending(path: "lessons")

    private static let files =
        (try? FileManager.default.contentsOfDirectory(atPath: folder.path))?
        .filter { $0.hasSuffix(".yml") }.sorted() ?? []

    @Test(arguments: files)
    func `a lesson can be learned as it says`(file: String) async throws {
        let answer = try await Command(
            [Skep.binary, "learn", "--check", Self.folder.appending(path: file).path],
            environment: Home().environment,
            patience: 300
        ).run()
        #expect(answer.code == 0, "\(answer.output)\(answer.errors)")
    }

    @Test func `there are lessons`() { #expect(Self.files.count > 20) }
}
