import Foundation
import ProgramKit
import Testing

/// Tests the warning that building a package prints.
struct OutdatedLibraryTests {
    @Test(arguments: [
        ("3.0.9-1", "3.0.22-1", true), ("3.0.22-1", "3.0.22-1", false),
        ("(none)", "3.0.22-1", false),
    ])
    func `warns only if apt has a newer version of an installed library`(
        installed: String,
        candidate: String,
        warns: Bool
    ) async throws {
        let directory = try ScratchDirectory("apt")
        let stub = "#!/bin/sh\necho '  Installed: \(installed)'\necho '  Candidate: \(candidate)'\n"
        try stub.write(toFile: directory.path + "/apt-cache", atomically: true, encoding: .utf8)
        chmod(directory.path + "/apt-cache", 0o755)
        let script = URL(filePath: #filePath).appending(
            path: "../../../../packaging/warn-outdated.sh"
        )

        let result = try await Command(
            [script.standardized.path],
            environment: ["PATH": directory.path + ":/usr/bin:/bin"]
        ).run()
        #expect(result.code == 0)
        #expect(result.errors.contains("libssl-dev 3.0.9-1, and apt has 3.0.22-1") == warns)
        #expect(result.errors.isEmpty != warns)
    }
}
