import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

@Suite struct ServiceExampleTests {
    private static let plain = DockerExample.all("$ x\n" + DockerExamples.plainService)[0]

    private static func spec(of example: DockerExample) throws -> JSONValue {
        guard case .spec(let patch) = example.result else { throw ExampleError.noSpec }
        return JSONValue.object([]).patched(by: patch)
    }

    private enum ExampleError: Error { case noSpec }

    /// Appends the usage text that Docker prints after an invalid flag value.
    private static func complaint(_ failure: DockerCommandError, _ command: String)
        -> DockerCommandError
    {
        guard failure.status == 125 else { return failure }
        let usage =
            command == "create" ? "[OPTIONS] IMAGE [COMMAND] [ARG...]" : "[OPTIONS] SERVICE"
        return DockerCommandError(
            failure.message + "\n\nUsage:  docker service \(command) \(usage)"
                + "\n\nRun 'docker service \(command) --help' for more information",
            status: 125
        )
    }

    private func check(
        _ example: DockerExample,
        _ command: String,
        before: JSONValue,
        in store: Store
    ) throws {
        let (result, spec) = try ExampleCluster.result(of: example.line, in: store)
        switch example.result {
        case .spec(let patch):
            let desired = try before.patched(by: patch).text()
            #expect(spec == desired, "\(result)")
        case .failure(let failure):
            #expect(result == .failure(Self.complaint(failure, command)))
        case .managersRefuse: #expect(result == .managersRefuse)
        }
    }

    static let creations = DockerExample.all(
        DockerExamples.serviceCreations1 + "\n" + DockerExamples.serviceCreations2
    )

    @Test(arguments: creations)
    func `a new service gets the same spec as with docker`(example: DockerExample) throws {
        try check(
            example,
            "create",
            before: try Self.spec(of: Self.plain),
            in: ExampleCluster.store
        )
    }

    struct Update: Sendable, CustomTestStringConvertible {
        let start: String
        let example: DockerExample
        var testDescription: String { "\(start): \(example.line)" }
    }

    static let updates: [Update] =
        updates("plain", DockerExamples.updatesOfPlain)
        + updates("full", DockerExamples.updatesOfFull)
        + updates("unsorted", DockerExamples.updatesOfUnsorted)
        + updates("global", DockerExamples.updatesOfGlobal)
        + updates("job", DockerExamples.updatesOfJob)

    private static func updates(_ start: String, _ table: String) -> [Update] {
        DockerExample.all(table).map { Update(start: start, example: $0) }
    }

    @Test(arguments: updates)
    func `an updated service gets the same spec as with docker`(update: Update) throws {
        let plain = try Self.spec(of: Self.plain)
        let start = try #require(
            DockerExample.all(DockerExamples.starts).first { $0.line.hasPrefix("\(update.start) ") }
        )
        guard case .spec(let patch) = start.result else { throw ExampleError.noSpec }
        let before = plain.patched(by: patch)
        var store = ExampleCluster.store
        var random = SeededGenerator(seed: 2)
        store.put(
            Service(id: ServiceID(using: &random), spec: try before.decoded(ServiceSpec.self))
        )
        try check(update.example, "update", before: before, in: store)
    }

    @Test func `loads the example tables`() {
        #expect(Self.creations.count > 180)
        #expect(Self.updates.count > 130)
    }
}
