import EngineClient
import Localization
import NodeAccess
import Operations
import SwarmModel

/// Checks that the new tasks of a canary respond to a URL with 2xx.
///
/// One request to the URL usually reaches an old replica.
struct URLGate {
    /// How long to wait for a connection to a node.
    static let accessTimeout = Duration.seconds(10)
    /// The maximum number of tasks of a service that are tested directly.
    private static let taskLimit = 10

    private enum DirectResult {
        case passed(tasks: Int)
        case failed(String, task: String)
        /// The tasks cannot be tested directly, for this reason.
        case impossible(String)
    }

    let endpoint: HTTPEndpoint
    let canary: Canary
    let engines: NodeEngines

    func run() async -> GateResult {
        let partial = canary.members.filter {
            $0.updated > 0 && $0.old.contains(where: \.isServing)
        }
        var tested = 0
        var obstacle: String?
        for member in partial {
            guard let port = publishedPort(of: member.service) else {
                obstacle =
                    obstacle ?? "\(member.service.name) does not publish port \(endpoint.port)"
                continue
            }
            switch await test(member, at: Int(port.targetPort)) {
            case .passed(let tasks): tested += tasks
            case .failed(let failure, let task):
                return GateResult(failure: failure, method: "sent directly to the new task \(task)")
            // A host port leads to one task, however many connections there are.
            case .impossible(let reason) where port.publishMode == .host:
                return GateResult(
                    failure:
                        "cannot reach the new tasks of \(member.service.name) behind a host port: \(reason)"
                )
            case .impossible(let reason): obstacle = reason
            }
        }
        let count = partial.isEmpty || obstacle != nil ? canary.sampleSize : 1
        var methods = tested > 0 ? ["tested \(Amount.count(tested, "new task")) directly"] : []
        let reason = obstacle.map { ", because \($0)" } ?? ""
        for number in 1...count {
            guard let failure = await Self.failure(of: endpoint) else { continue }
            methods.append("connection \(number) of \(count) through the load balancer\(reason)")
            return GateResult(failure: failure, method: methods.joined(separator: "; "))
        }
        if count > 1 || tested == 0 {
            methods.append(
                "\(Amount.count(count, "connection")) through the load balancer\(reason)"
            )
        }
        return GateResult(method: methods.joined(separator: "; "))
    }

    private func publishedPort(of service: Service) -> PortConfig? {
        let ports = (service.endpoint?.ports ?? []) + (service.spec.endpoint?.ports ?? [])
        return ports.first { $0.transport == .tcp && $0.publishedPort == endpoint.port }
    }

    private func test(_ member: ServiceCanary, at port: Int) async -> DirectResult {
        let tasks = member.new.filter(\.isServing).sorted { $0.startTime > $1.startTime }.prefix(
            Self.taskLimit
        )
        for task in tasks {
            switch await request(task, at: port) {
            case .failure(let error): return .impossible(error.message)
            case .success(nil): continue
            case .success(let failure?):
                // If an old task fails too, the URL belongs to another server or the forward is broken.
                guard let old = member.old.first(where: \.isServing),
                    case .success(nil) = await request(old, at: port)
                else { return .impossible("a direct request to an old task fails too") }
                return .failed(failure, task: task.slotName)
            }
        }
        return tasks.isEmpty ? .impossible("no new task is running") : .passed(tasks: tasks.count)
    }

    private func request(_ task: SwarmTask, at port: Int) async -> Result<String?, EngineError> {
        await engines.forwarding(port, of: task.id, timeout: Self.accessTimeout) { result in
            var direct = endpoint
            do throws(EngineError) { direct.localPort = try result.get() } catch {
                return .failure(error)
            }
            return .success(await Self.failure(of: direct))
        }
    }

    private static func failure(of endpoint: HTTPEndpoint) async -> String? {
        switch await HTTPProbe(endpoint).get(keepsAlive: false) {
        case .status(let status): (200..<300).contains(status) ? nil : "returned HTTP \(status)"
        case .unreachable(let reason), .broken(let reason): "failed: \(reason)"
        case .timeout: "did not respond within \(HTTPProbe.timeout.components.seconds)s"
        }
    }
}
