import Testing

@testable import DockerCommands

/// Compares the output of Docker and skep for the same commands on the same cluster.
@Suite struct DockerOutputTests {
    private let cluster: ServedCluster

    /// - Throws: an error if the cluster's JSON is invalid.
    init() throws { cluster = try ServedCluster.shared.get() }

    private func compare(_ real: RealOutput, fields: Int = 2) throws {
        let line = Invocation(typed: real.line, fields: fields)
        #expect(DockerOutput.covers(line))
        let result = try #require(try cluster.output(line))
        #expect(result.output == real.result.output)
        #expect(result.errors == real.result.errors)
        #expect(result.status == real.result.status)
    }

    @Test(arguments: RealOutput.services + RealOutput.nodes + RealOutput.stacks)
    func `lists services, tasks, nodes and stacks as docker does`(real: RealOutput) throws {
        try compare(real)
    }

    @Test(arguments: RealOutput.data + RealOutput.networks + RealOutput.containers)
    func `lists the resources that services use as docker does`(real: RealOutput) throws {
        try compare(real)
    }

    @Test(arguments: RealOutput.inspectedServices + RealOutput.inspectedNodes)
    func `inspects services and nodes as docker does`(real: RealOutput) throws {
        try compare(real)
    }

    @Test(arguments: RealOutput.inspectedData + RealOutput.inspectedNetworks)
    func `inspects the resources that services use as docker does`(real: RealOutput) throws {
        try compare(real)
    }

    @Test(arguments: RealOutput.engine)
    func `prints engine information as docker does`(real: RealOutput) throws {
        try compare(real, fields: real.line.hasPrefix("swarm") ? 2 : 1)
    }

    @Test func `reports skep's version and marks the engine as simulated`() throws {
        let result = try cluster.output(Invocation(command: ["version"]))
        #expect(
            result?.output == """
                Client: skep
                 Version:           0.1.0
                 API version:       1.55
                 Context:           default

                Server: skep (simulated nodes and containers, no Docker)
                 Engine:
                  Version:          skep-0.1.0-simulated
                  API version:      1.55 (minimum version 1.24)
                  OS/Arch:          linux/amd64

                """
        )
    }
}
