import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import Hosting
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

@Suite(.optIn(.system)) struct WriteGateTests {
    private static let gate = WriteGate { "read-only" }

    /// The switch is exhaustive, so a new command does not compile until it is listed here.
    ///
    /// Add it to `commands(in:)` as well.
    private func isWrite(_ command: ClusterCommand) -> Bool {
        switch command {
        case .request, .sendRequests: false
        case .createService, .updateService, .rollbackService, .removeService, .updateNode,
            .removeNode, .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork,
            .removeTask, .createSecret, .updateSecret, .removeSecret, .createConfig, .updateConfig,
            .removeConfig, .removeVolume, .updateCluster, .rotateJoinToken, .rotateUnlockKey,
            .removeContainer, .stopContainer, .signalContainer, .changeFiles, .createVolume,
            .reportReplica, .reportRuntime, .addNode, .joinSwarm, .leaveSwarm, .unlockSwarm,
            .forceNewCluster, .fault, .setRegistryAuth:
            true
        }
    }

    private func commands(in store: Store) throws -> [ClusterCommand] {
        let (service, node) = try (#require(store.services.first), #require(store.nodes.first))
        let task = try #require(store.tasks(of: service.id).first).id
        let (secret, config) = try (#require(store.secrets.first), #require(store.configs.first))
        let network = try #require(store.networks.first).id
        let newNode = NewNode(hostname: "new", role: .worker)
        return [
            .createService(service.spec), .removeService(service.id),
            .updateService(service.id, version: service.meta.version, spec: service.spec),
            .rollbackService(service.id, version: service.meta.version),
            .updateNode(node.id, version: node.meta.version, spec: node.spec),
            .removeNode(node.id, force: true), .createNetwork(NetworkSpec(name: "new")),
            .removeNetwork(network), .attachNetwork("net", node: node.id, container: "c"),
            .detachNetwork(task, node: node.id), .removeTask(task),
            .createSecret(SecretSpec(name: "new", data: .plain([1]))), .removeSecret(secret.id),
            .updateSecret(secret.id, version: secret.meta.version, labels: ["a": "b"]),
            .createConfig(config.spec), .removeConfig(config.id),
            .updateConfig(config.id, version: config.meta.version, labels: ["a": "b"]),
            .createVolume(NewVolume(name: "data", node: node.id)),
            .removeVolume(name: "data", node: node.id, force: true),
            .updateCluster(version: store.cluster.meta.version, spec: store.cluster.spec),
            .rotateJoinToken(.worker), .rotateUnlockKey, .removeContainer(task),
            .stopContainer(task, grace: nil), .signalContainer(task, signal: "HUP"),
            .changeFiles(task, changes: []), .reportRuntime(isSilent: true), .addNode(newNode),
            .joinSwarm(newNode, token: "", via: nil), .leaveSwarm(node.id, force: true),
            .unlockSwarm(node.id, key: ""), .forceNewCluster(node.id), .fault(.powerOff(node.id)),
            .setRegistryAuth(service.id, checksum: 1),
        ]
    }

    @Test(arguments: [false, true])
    func `a read-only session rejects every write`(isAttached: Bool) async throws {
        let served = try await ServedEngine.start(nodes: 1)
        let id = try await served.createService("web", replicas: 1)
        _ = try await served.session.perform(
            .createSecret(SecretSpec(name: "s", data: .plain([1])))
        )
        _ = try await served.session.perform(.createConfig(ConfigSpec(name: "c", data: [1])))
        await served.host.skip(.seconds(30))
        let opened: any ClusterSession =
            isAttached ? try await EngineSession.attach(to: served.target) : served.session
        let session = await opened.restricted(by: Self.gate)
        let before = await served.session.snapshot().store

        func expectRejection(_ name: String, _ write: () async throws -> Void) async {
            let error = await #expect(throws: EngineError.self, "\(name)") { try await write() }
            // The Engine API has no call for some commands.
            let isUnsupported = isAttached && error?.status == 501
            #expect(error?.message == "read-only" || isUnsupported, "\(name)")
        }
        for command in try commands(in: before) where isWrite(command) {
            await expectRejection("\(command)") { _ = try await session.perform(command) }
        }
        let version = try #require(before.service(id)).meta.version
        let edit = SpecEdit(before: "{}", after: #"{"Labels":{"a":"b"}}"#)
        await expectRejection("edit") {
            _ = try await session.changeSpec(of: .service(id), version: version, by: edit)
        }
        await expectRejection("branch") { _ = try await session.branch(at: .zero) }
        if isAttached {
            await expectRejection("unlock") { try await session.unlock(key: "key") }
            // `skep plan` compares secrets with a request that cannot change them.
            #expect(await session.holds([2], in: try #require(before.secrets.first)) == false)
            await session.close()
        }
        #expect(await served.session.snapshot().store.differences(from: before).isEmpty)
        await served.stop()
    }
}
