import Basics
import Compose
@testable import ClusterFuzzer
import ProgramKit
import SwarmModel
import SwarmStore
import SwarmWorld
import UndoKit

// Builds the first state of a cluster without any of skep's operations.
extension SequencePlayer {
    mutating func prepare() throws {
        try swarm.perform(.createSecret(SecretSpec(name: "key", data: .plain([1]))))
        if stack.hasData, stack != .slots {
            try useOnly([stack.home])
            // Swarm prefers another node for a new task, so the data is safe only with a pin.
            try docker("service create -d --name neighbor --replicas 3 plain:1")
        }
        try deploy(tag: sequence.start != .new ? "0" : "1")
        if sequence.start != .new { try addPast() }
        try useOnly(swarm.store.nodes.map(\.displayName))
        swarm.run(.seconds(180))
        guard swarm.isHealthy(), let main = swarm.main else {
            throw ProgramError("\(sequence) is not healthy")
        }
        releases.observe(swarm.tags, working: swarm.tags.keys)
        original = main.spec
        if stack.hasData {
            swarm.writers = WriterWatch(main.id, hasVolumePerSlot: stack == .slots, in: swarm.world)
        }
    }

    private mutating func deploy(tag: String) throws {
        let text = stack.file(main: tag, other: tag, constraints: constraints)
        let file = try ComposeLoader.load(
            ComposeInput(files: [SourceFile(path: "stack.yml", text: text)])
        ) { _ in [] }
        for _ in ["networks", "services"] {
            for command in try StackCommands.next(for: file, as: "shop", in: swarm.store) {
                try swarm.perform(command)
            }
        }
        swarm.run(Self.pause)
        releases.observe(swarm.tags, working: swarm.tags.keys)
    }

    private mutating func addPast() throws {
        guard let main = swarm.main else { return }
        let homes = swarm.serving(main).sorted { $0.slot < $1.slot }.compactMap {
            $0.nodeID.flatMap { swarm.store.node($0) }
        }
        try docker("service scale -d \(main.name)=0")
        for (index, home) in homes.enumerated() {
            if stack.hasData { try useOnly([home.displayName]) }
            try docker("service scale -d \(main.name)=\(index + 1)")
        }
        if stack == .slots { try useOnly(homes.map(\.displayName)) }
        for tag in ["crash", "1"] {
            try docker("service update -d --image \(stack.repository):\(tag) \(main.name)")
        }
        if stack.hasData,
            let second = swarm.store.nodes.first(where: {
                $0.displayName == "node1" && $0.displayName != stack.home
            })
        {
            try swarm.perform(
                .createVolume(
                    NewVolume(name: stack == .slots ? "shop_data2" : "shop_data", node: second.id)
                )
            )
        }
    }

    /// Pauses the other nodes, so that the data stays on its node.
    private mutating func useOnly(_ names: [String]) throws {
        for node in swarm.store.nodes {
            var spec = node.spec
            spec.availability = names.contains(node.displayName) ? .active : .pause
            if spec != node.spec {
                try swarm.perform(.updateNode(node.id, version: node.meta.version, spec: spec))
            }
        }
    }

    private mutating func docker(_ line: String) throws {
        try swarm.docker(SequenceStep("docker", "docker " + line).words)
        swarm.run(Self.pause)
    }
}
