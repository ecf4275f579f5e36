import Basics
import Compose
import Foundation
import ProgramKit
import SuiteKit
import SwarmModel
import Testing

/// Compares skep with the installed `docker` command on the same files.
@Suite(
    .optIn(.system),
    .serialized,
    .enabled(if: Installed.path(of: "docker") != nil, "SKIPPED: docker is not installed")
)
struct DockerComparisonTests {
    @Test(arguments: StackCases.names)
    func `docker still sends the recorded requests`(name: String) async throws {
        let (sent, output) = try await StandInEngine().deploy(
            StackCases.files(of: name),
            StackCases.environment(of: name)
        )
        let response = try #require(sent, "\(output)")
        #expect(response.isEquivalent(as: try StackCases.recorded(name)), "\(response)")
    }

    /// Values that different parsers interpret differently.
    private static let values = [
        "1", "-0", "007", "0o17", "0x1F", "1_000", "1e3", "1.50", ".5", "5.", "1e400", "~", "yes",
        "true", "2024-01-31", "2024-02-31", "1:30", "\"a b\"", "''", "<<", "a#b", "a #b",
        "!!int \"5\"",
        "!!str 5", "${A}", "${A:-x}", "${B-$A}", "$A-x", "$$A", "$1", "${A?}", "[]", "{}", "[a, 1]",
        "[a=b, c]", "{a: 1}", "10s", "1.5h", "100M", "\"8080:80\"", "\"7000-7002:80/udp\"",
        "/a:/b:ro",
        "data:/b", "./a/:/b/",
    ]

    private static let keys = [
        "environment", "labels", "command", "entrypoint", "hostname", "user", "ports", "volumes",
        "dns",
        "tty", "init", "stop_grace_period", "extra_hosts", "cap_add", "sysctls", "restart",
        "expose",
        "healthcheck", "logging", "ulimits", "networks", "deploy", "shm_size", "x-own",
    ]

    @Test(arguments: UInt64(1)...30)
    func `skep accepts and rejects unusual values as docker does`(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let directory = try ScratchDirectory("stack")
        var files: [String] = []
        for number in 0..<Int.random(in: 1...2, using: &random) {
            var text = "services:\n  web:\n    image: web\n"
            for key in Self.keys.shuffled(using: &random).prefix(number + 1) {
                text += "    \(key): \(Self.values.randomElement(using: &random) ?? "")\n"
            }
            text += "volumes: {data: }\n"
            files.append("\(directory.path)/\(number).yaml")
            try text.write(toFile: files[number], atomically: true, encoding: .utf8)
        }
        let environment = ["HOME": "/home/ann", "A": "3"]
        let (docker, output) = try await StandInEngine().deploy(files, environment)
        let mine = Result { try StackCases.sent(files, environment) }
        let texts = try files.map { try String(contentsOfFile: $0, encoding: .utf8) }
        switch (mine, docker) {
        case (.success(let mine), let docker?):
            #expect(mine.isEquivalent(as: docker), "\(texts)\n\(mine)\n\(docker)")
        case (.failure, nil): break
        default: Issue.record("\(texts)\nskep: \(mine)\ndocker: \(output)")
        }
    }
}
