import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

/// Tests commands other than service spec changes against Docker's complete output.
@Suite struct ObjectExampleTests {
    struct Example: Sendable, CustomTestStringConvertible {
        var line: String
        var output = ""
        var errors = ""
        var status: Int32 = 0
        /// The stored object afterward, without empty fields.
        var stored: JSONValue?
        var testDescription: String { line }
    }

    static let examples: [Example] = {
        var texts: [String] = []
        for line in DockerExamples.objects.split(separator: "\n") {
            if line.hasPrefix("  "), let last = texts.popLast() {
                texts.append(last + line.dropFirst(2))
            } else {
                texts.append(String(line))
            }
        }
        var found: [Example] = []
        for text in texts {
            let rest = String(text.dropFirst(2))
            switch text.first {
            case "$": found.append(Example(line: rest))
            case ">": found[found.count - 1].output += rest + "\n"
            case "!": found[found.count - 1].errors += rest + "\n"
            case "{":
                let bytes = Array("{\(rest)".utf8)
                found[found.count - 1].stored = try? JSONValue(bytes: bytes)
            default: found[found.count - 1].status = Int32(rest) ?? -1
            }
        }
        return found
    }()

    @Test(arguments: examples)
    func `the output matches docker's`(example: Example) throws {
        let (run, failure) = try Self.run(example.line)
        #expect(run.output == example.output)
        #expect(run.errors + (failure.map { $0.message + "\n" } ?? "") == example.errors)
        #expect(run.status + (failure?.status ?? 0) == example.status)
        if let stored = example.stored {
            let spec = try #require(try Self.spec(in: run.plan.commands.first))
            #expect(try spec.withoutEmpty?.text() == stored.text())
        }
    }

    @Test func `every command has an example`() {
        let commands = Set(Self.examples.compactMap { try? TypedLine.read($0.line).command })
        #expect(commands.count == 29)
    }

    /// Returns the object that a command would store, in the Engine API format.
    private static func spec(in command: ClusterCommand?) throws -> JSONValue? {
        switch command {
        case .updateNode(_, _, let spec)?: return try JSONValue(encoding: spec)
        case .updateCluster(_, let spec)?: return try JSONValue(encoding: EngineClusterSpec(spec))
        case .createConfig(let spec)?: return try JSONValue(encoding: spec)
        case .createNetwork(let spec)?:
            var sent = spec
            // An engine returns options that have no value as empty strings.
            sent.driver.options = spec.driver.options.mapValues { $0.isEmpty ? "on" : $0 }
            return try JSONValue(encoding: sent)
        case .createSecret(let spec)?:
            let driver = try spec.templating.map { try JSONValue(encoding: $0) }
            return ["Name": .string(spec.name), "Templating": driver ?? .null]
        case .createVolume(let volume)?:
            return [
                "Name": .string(volume.name), "Labels": JSONValue(volume.labels),
                "Options": JSONValue(volume.options),
            ]
        default: return nil
        }
    }

    /// Runs a command line against a cluster that accepts every request.
    static func run(_ line: String) throws -> (CommandRun, DockerCommandError?) {
        let store = try cluster()
        let plan: CommandPlan
        do throws(DockerCommandError) {
            plan = try CommandPlan(TypedLine.read(line), in: ExampleCluster.caller(store))
        } catch {
            return (CommandRun(CommandPlan(), for: store), error)
        }
        var run = CommandRun(plan, for: store)
        while run.next(in: store) != nil {
            run.accept(CommandOutcome(createdID: "zuz6nxofuymj17plviq40lm0z"), in: store)
        }
        return (run, nil)
    }

    /// Returns the relevant parts of the cluster on which the examples were recorded.
    static func cluster() throws -> Store {
        let ids = DockerExamples.objectIDs
        var random = SeededGenerator(seed: 1)
        var cluster = Cluster(id: ClusterID(using: &random), unlockKey: "SWMKEY")
        cluster.joinTokens = JoinTokens(worker: "SWMTKN-worker", manager: "SWMTKN-manager")
        var store = Store(cluster: cluster)
        store.beginTransaction()
        for name in ["node1", "node2", "node3"] {
            let isManager = name == "node1"
            var node = Node(
                id: try #require(NodeID(ids[name] ?? "")),
                spec: NodeSpec(
                    labels: name == "node2" ? ["a": "b"] : [:],
                    role: isManager ? .manager : .worker
                ),
                description: NodeDescription(
                    hostname: name,
                    plugins: [EnginePlugin(type: "Network", name: "overlay")]
                )
            )
            if isManager {
                node.manager = ManagerStatus(
                    isLeader: true,
                    reachability: .reachable,
                    address: DockerExamples.managerAddress
                )
            }
            store.put(node)
        }
        let modes: [(String, ServiceMode)] = [
            ("web", .replicated(replicas: 2)), ("glob", .global),
            ("done", .replicatedJob(maxConcurrent: 2, totalCompletions: 2)),
        ]
        for (name, mode) in modes {
            let spec = ServiceSpec(
                name: name,
                task: TaskSpec(container: ContainerSpec(image: "nginx:latest")),
                mode: mode
            )
            store.put(Service(id: try #require(ServiceID(ids[name] ?? "")), spec: spec))
        }
        store.put(Network(id: NetworkID(using: &random), spec: NetworkSpec(name: "n1")))
        store.put(Config(id: ConfigID(using: &random), spec: ConfigSpec(name: "c1", data: [1])))
        store.put(
            Secret(id: SecretID(using: &random), spec: SecretSpec(name: "s1", data: .plain([1])))
        )
        let machine = try #require(NodeID(ids["node1"] ?? ""))
        store.create(Volume(name: "v1", node: machine, createdAt: .zero))
        try addContainer(to: &store, on: machine)
        return store
    }

    private static func addContainer(to store: inout Store, on machine: NodeID) throws {
        let ids = DockerExamples.objectIDs
        let service = try #require(store.service(named: "glob"))
        let container = try #require(ContainerID(ids["container"] ?? ""))
        var task = SwarmTask(
            id: try #require(TaskID(ids["task"] ?? "")),
            service: service,
            slot: 0,
            nodeID: machine,
            now: .zero
        )
        task.status = TaskStatus(state: .running, container: ContainerStatus(id: container))
        store.create(task)
    }
}

extension JSONValue {
    /// The value without empty members, or `nil` if no members remain.
    fileprivate var withoutEmpty: JSONValue? {
        switch self {
        case .null, .bool(false), .number("0"), .string(""): return nil
        case .array(let elements):
            return elements.isEmpty ? nil : .array(elements.map { $0.withoutEmpty ?? .object([]) })
        case .object(let members):
            let left = members.compactMap { member in
                // The default IPAM driver counts as empty.
                member.key == "Driver" && member.value == .string("default")
                    ? nil : member.value.withoutEmpty.map { Member(key: member.key, value: $0) }
            }
            return left.isEmpty ? nil : .object(left)
        default: return self
        }
    }
}
