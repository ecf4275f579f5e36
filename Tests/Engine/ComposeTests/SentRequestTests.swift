import Basics
import Compose
import DockerCommands
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Compares docker's requests with those that skep's engine client builds from its own model.
struct SentRequestTests {
    @Test(arguments: StackCases.names)
    func `a deployment sends every field that docker sends`(name: String) throws {
        let files = try StackCases.files(of: name).map {
            SourceFile(path: $0, bytes: try StackCases.bytes($0))
        }
        let input = ComposeInput(files: files, environment: StackCases.environment(of: name))
        let (stack, shop) = (
            try ComposeLoader.load(input, readFile: StackCases.bytes), try StackName("shop")
        )
        let recorded = try StackCases.recorded(name)
        var (resolver, names, random) = (
            StackResolver(), [String: String](), SeededGenerator(seed: 1)
        )
        for match in try OrderedJSON.compact(recorded).matches(
            of: /"(Target|SecretName|ConfigName)":"(.*?)"/
        ) {
            let (object, id) = (String(match.2), NetworkID(using: &random).description)
            names[id] = match.1 == "Target" ? object : "id-of-\(object)"
            switch match.1 {
            case "Target": resolver.networks[object] = NetworkID(id)
            case "SecretName": resolver.secrets[object] = SecretID(id)
            default: resolver.configs[object] = ConfigID(id)
            }
        }
        let objects = stack.objects(of: shop)
        var commands = objects.networks.map(ClusterCommand.createNetwork)
        commands += objects.secrets.map(ClusterCommand.createSecret)
        commands += objects.configs.map(ClusterCommand.createConfig)
        commands += try stack.serviceSpecs(of: shop, resolver: resolver).map(
            ClusterCommand.createService
        )
        try Self.expect(commands, toSend: recorded, names: names)
    }

    /// Values that skep or docker spells out, and that an engine assumes if they are absent.
    private static let defaults = [
        "CheckDuplicate=true", "IPAM.Driver=default", "EndpointSpec.Mode=vip", "Protocol=tcp",
        "PublishMode=ingress", "FailureAction=pause", "Order=stop-first", "Replicas=1",
        "Runtime=container", "Isolation=default",
        // A swarm does not store this setting of a mount.
        "Consistency=cached",
    ]

    fileprivate static func expect(
        _ commands: [ClusterCommand],
        toSend recorded: JSONValue,
        names: [String: String] = [:]
    ) throws {
        func fields(_ value: JSONValue, at path: String) -> [String] {
            switch value {
            case .object(let members): members.flatMap { fields($0.value, at: "\(path).\($0.key)") }
            case .array(let list): list.enumerated().flatMap { fields($1, at: "\(path).\($0)") }
            case .null, false, 0, "": []
            case .string(let text), .number(let text): ["\(path)=\(names[text] ?? text)"]
            case .bool: ["\(path)=true"]
            }
        }
        let sent = try commands.map { command -> JSONValue in
            guard case .request(let request) = try EngineCommand(command) else { return .null }
            return ["POST": .string(request.path), "body": request.body ?? .null]
        }
        let (skep, docker) = (Set(fields(.array(sent), at: "")), Set(fields(recorded, at: "")))
        let different = skep.symmetricDifference(docker).filter {
            !defaults.contains(where: $0.hasSuffix)
        }
        #expect(different.map { (skep.contains($0) ? "skep: " : "docker: ") + $0 }.sorted() == [])
    }
}

extension DockerComparisonTests {
    @Test(arguments: [
        "config create --label a=b --template-driver golang page FILE",
        "secret create --label a=b --template-driver golang key FILE",
        "secret create --driver vault key",
        "network create --driver macvlan --scope swarm --opt parent=eth0 lan",
        "network create --driver overlay --attachable --internal --ipv6 --label a=b --opt encrypted=1 "
            + "--subnet 10.9.0.0/16 --ip-range 10.9.1.0/24 --gateway 10.9.0.9 "
            + "--ipam-driver other --ipam-opt a=b net",
        "service create --detach --no-resolve-image --name web --replicas 2 --env A=1 --publish 80:80 "
            + "--mount src=a,dst=/a,volume-driver=nfs,volume-opt=a=b --log-driver gelf --log-opt a=b "
            + "--ulimit nofile=1:2 --sysctl a=b --cap-add NET_ADMIN --limit-pids 9 web:1",
    ])
    func `a command at the prompt sends the same request as docker`(line: String) async throws {
        let file = StackCases.directory + "/site.conf"
        let arguments = line.split(separator: " ").map { $0 == "FILE" ? file : String($0) }
        let (sent, output) = try await StandInEngine().docker(arguments)
        var random = SeededGenerator(seed: 1)
        let (store, data) = (
            Store(cluster: Cluster(id: ClusterID(using: &random))), try StackCases.bytes(file)
        )
        guard case .call(let invocation) = try DockerGrammar.read(["docker"] + arguments) else {
            throw EngineError(status: 400, message: "not a command: \(line)")
        }
        let plan = try CommandPlan(
            invocation,
            in: CallerEnvironment(store: store, file: { _ in data })
        )
        try SentRequestTests.expect(plan.commands, toSend: try #require(sent, "\(output)"))
    }
}
