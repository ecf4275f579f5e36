import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Sends Docker commands to a real swarm and to skep, and checks that the output matches.
///
/// The suite is skipped, with a message, where dockerd cannot be started.
@Suite(
    .optIn(.real),
    .enabled(
        if: Lab.obstacle == nil,
        "SKIPPED: skep was not compared with a real dockerd: \(Lab.obstacle ?? "")"
    )
)
struct ContractTests {
    private static let directory = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "Scripts")

    /// A script and the Docker client that runs it.
    struct Case: CustomTestStringConvertible, Sendable {
        let script: String
        let client: String
        var testDescription: String { "\(script) with \(client)" }
    }

    /// Every script with the first Docker client found, and the chapter scripts with every client.
    ///
    /// Multi-machine scripts take longest, so they run first.
    static let cases: [Case] = {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []
        let scripts = names.filter { $0.hasSuffix(".contract") }
            .map { String($0.dropLast(".contract".count)) }.filter { $0 != sdk }.sorted()
        let chosen = scripts.filter(isChosen).map { ($0, machines(of: $0)) }
        return chosen.sorted { $0.1 > $1.1 }.map(\.0).flatMap { script in
            (script.hasPrefix("chapter") ? clients : Array(clients.prefix(1)))
                .map { Case(script: script, client: $0) }
        }
    }()

    private static func machines(of script: String) -> Int {
        let file = directory.appending(path: script + ".contract")
        let text = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
        return (try? ContractScript(name: script, text))?.nodes ?? 1
    }

    /// Returns whether to run a script.
    ///
    /// All scripts run unless `SKEP_CONTRACT_SCRIPTS` names some.
    private static func isChosen(_ script: String) -> Bool {
        let chosen = ProcessInfo.processInfo.environment["SKEP_CONTRACT_SCRIPTS"]?
            .split(separator: ",").map(String.init)
        return chosen?.contains(script) ?? true
    }

    /// The distinct Docker clients on this machine.
    static let clients: [String] = {
        if let chosen = ProcessInfo.processInfo.environment["SKEP_CONTRACT_CLIENT"] {
            return [chosen]
        }
        let first = Installed.path(of: "docker").map { [$0] } ?? []
        let others = ["/usr/local/bin/docker", "/usr/bin/docker"]
            .filter { FileManager.default.isExecutableFile(atPath: $0) }
        var seen: Set<String> = []
        return (first + others).filter {
            seen.insert(URL(filePath: $0).resolvingSymlinksInPath().path).inserted
        }
    }()

    @Test(.timeLimit(.minutes(30)), arguments: cases)
    func `API-12 a script gets the same responses as from a real engine`(_ item: Case) async throws
    {
        try await Self.report(item)
    }

    @Test(
        .timeLimit(.minutes(30)),
        .enabled(if: Installed.hasDockerPy, "SKIPPED: python3 with docker-py is not installed"),
        .enabled(if: isChosen(sdk), "SKIPPED: SKEP_CONTRACT_SCRIPTS does not include sdk")
    )
    func `API-11 API-12 docker-py gets the same responses as from a real engine`() async throws {
        let client = try #require(Self.clients.first)
        try await Self.report(Case(script: Self.sdk, client: client))
    }

    /// Runs one script against the real swarm and skep.
    private static func report(_ item: Case) async throws {
        let file = directory.appending(path: item.script + ".contract")
        let text = try String(contentsOf: file, encoding: .utf8)
        let page = try String(
            contentsOf: ShellRun.root.appending(path: "docs/dev/fidelity.md"),
            encoding: .utf8
        )
        let run = ContractRun(
            script: try ContractScript(name: item.script, text),
            client: item.client,
            known: KnownDifferences(page: page).of(item.script)
        )
        try await run.run()
    }

    /// The script that calls the engines through docker-py.
    private static let sdk = "sdk"
}
