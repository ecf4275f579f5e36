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

    /// What the explanations say, as conditions by lesson and step.
    private static let claims: [String: [String: [String]]] = [
        "10-releases.yml": [
            "merge": [
                "once: [{tasks: 5, state: running}]", "never: [{tasks: < 5, state: running}]",
            ],
            "check": [
                "once: [{tasks: 3, state: running}]", "never: [{tasks: < 3, state: running}]",
            ],
            "pace": [
                "once: [{tasks: 3, state: starting}]", "never: [{tasks: < 6, state: running}]",
            ],
        ],
        "11-failed-release.yml": [
            "fail": ["{tasks: 4, image: '*:v3', state: running}"],
            "mend": ["never: [{tasks: < 4, image: '*:v3', state: running}]"],
            "tolerate": [
                "once: [{tasks: 2, image: '*:v3', state: running}]",
                "never: [{tasks: < 2, image: '*:v3', state: running}]",
            ],
        ],
    ]

    /// The claims are not goals, because a learner who takes another path must still pass.
    @Test(arguments: claims.keys.sorted())
    func `the cluster does what a lesson's explanations claim`(file: String) async throws {
        var text = try String(contentsOf: Self.directory.appending(path: file), encoding: .utf8)
        // No condition is judged during a solution's wait.
        text.replace(#/ {8}- wait \w+\n/#, with: "")
        for (step, claims) in Self.claims[file] ?? [:] {
            let name = try #require(text.firstRange(of: "- name: \(step)\n"))
            let goal = try #require(text[name.upperBound...].firstRange(of: "    goal:\n"))
            text.insert(contentsOf: claims.map { "      - \($0)\n" }.joined(), at: goal.upperBound)
        }
        let home = try Home()
        let copy = home.directory.appending(path: file)
        try text.write(to: copy, atomically: true, encoding: .utf8)
        let response = try await Command(
            [Skep.binary, "learn", "--check", copy.path],
            environment: home.environment,
            timeout: 300
        ).run()
        #expect(response.code == 0, "\(response.output)\(response.errors)")
    }

    @Test func `finds the lessons`() { #expect(Self.files.count > 20) }
}
