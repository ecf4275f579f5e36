/// The read-only docker commands other than `inspect`.
enum PrintingCommand: String {
    case services = "service ls"
    case serviceTasks = "service ps"
    case nodes = "node ls"
    case nodeTasks = "node ps"
    case stacks = "stack ls"
    case stackTasks = "stack ps"
    case stackServices = "stack services"
    case configs = "config ls"
    case secrets = "secret ls"
    case networks = "network ls"
    case volumes = "volume ls"
    case containers = "container ls"
    case images = "image ls"
    case info = "info"
    case systemInfo = "system info"
    case version = "version"
    case joinToken = "swarm join-token"
    case unlockKey = "swarm unlock-key"

    /// Returns `nil` for other commands, including those that rotate a key before printing it.
    init?(_ line: Invocation) {
        self.init(rawValue: line.command.joined(separator: " "))
        if line.isOn("rotate") { return nil }
    }

    func output(_ line: Invocation, by engine: TargetEngineState) throws(DockerCommandError)
        -> ShellRun.Outcome
    {
        let first = line.arguments.first ?? ""
        switch self {
        case .services: return try ServiceList(engine: engine).output(line)
        case .stackServices: return try ServiceList(engine: engine).output(line, stack: first)
        case .serviceTasks: return try TaskList(engine: engine).respondToServices(line)
        case .nodeTasks: return try TaskList(engine: engine).respondToNodes(line)
        case .stackTasks: return try TaskList(engine: engine).output(line, stack: first)
        case .nodes: return try NodeList(engine: engine).output(line)
        case .stacks: return try StackList(engine: engine).output(line)
        case .configs: return try DataList(engine: engine).respondToConfigs(line)
        case .secrets: return try DataList(engine: engine).respondToSecrets(line)
        case .networks: return try NetworkList(engine: engine).output(line)
        case .volumes: return try VolumeList(engine: engine).output(line)
        case .containers: return try ContainerList(engine: engine).output(line)
        case .images: return try ImageList(engine: engine).output(line)
        case .info, .systemInfo: return try EngineInfo(engine: engine).output(line)
        case .version: return try EngineVersions(engine: engine).output(line)
        case .joinToken: return try SwarmKeys(engine: engine).joinToken(line)
        case .unlockKey: return try SwarmKeys(engine: engine).unlockKey(line)
        }
    }
}
