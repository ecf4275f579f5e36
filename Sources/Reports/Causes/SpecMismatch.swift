import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// A setting of a service that explains an error, because the error has its path or its port.
struct SpecMismatch {
    /// The default ports of servers, by their image's name.
    private static let ports: [String: UInt32] = [
        "postgres": 5432, "postgresql": 5432, "postgis": 5432, "mysql": 3306, "mariadb": 3306,
        "redis": 6379, "valkey": 6379, "mongo": 27017, "mongodb": 27017, "rabbitmq": 5672,
        "memcached": 11211, "elasticsearch": 9200,
    ]

    let cause: LocalizedText
    let fix: Fix

    init?(_ burst: ErrorBurst, of spec: TaskSpec, service: String, node: String, in store: Store) {
        for line in burst.lines {
            let words = line.lowercased()
            let isDenied = ["permission denied", "not permitted", "accessdenied"].contains(
                where: words.contains
            )
            if let title = Self.access(in: line, isDenied: isDenied, of: spec.container, node: node)
            {
                cause = "the container's user has no permission for a file or directory"
                fix = Fix(title)
                return
            }
            if words.contains("refused"),
                let title = Self.address(in: words, of: spec, service: service, in: store)
            {
                cause = "the program connects to its own container instead of another service"
                fix = Fix(title)
                return
            }
        }
        return nil
    }

    private static func access(
        in line: String,
        isDenied: Bool,
        of container: ContainerSpec,
        node: String
    ) -> LocalizedText? {
        // The path in the error follows that of the program, and has no line number.
        let words = line.split { " \"'`‘’()[]=,:;\\".contains($0) }
        let path = words.last {
            $0.hasPrefix("/") && !line[$0.endIndex...].starts(with: #/: ?\d|:? (on )?line\s/#)
        }
        guard let path = path.map(String.init) else { return nil }
        let files: [(file: FileTarget?, directory: String, title: LocalizedText)] =
            container.secrets.map {
                (
                    $0.file, "/run/secrets/",
                    "set the uid or mode of the secret \($0.name), so that the container's user can read it"
                )
            }
            + container.configs.map {
                (
                    $0.file, "/",
                    "set the uid or mode of the config \($0.name), so that the container's user can read it"
                )
            }
        for case (let file?, let directory, let title) in files
        where [file.name, directory + file.name].contains(path) {
            let user = String(container.user.prefix { $0 != ":" })
            guard file.mode & 0o004 == 0, user != file.uid else { return nil }
            // Some programs omit the reason, which the spec then has to prove.
            let isProven = Int(user).map { $0 > 0 } == true && file.mode & 0o040 == 0
            return isDenied || isProven ? title : nil
        }
        let parts = path.split(separator: "/")
        let mount = container.mounts.filter { parts.starts(with: $0.target.split(separator: "/")) }
            .max { $0.target.count < $1.target.count }
        guard isDenied, let mount, !mount.source.isEmpty else { return nil }
        return mount.kind == .bind
            ? "give the container's user access to \(mount.source) on \(node), which is mounted at \(mount.target)"
            : "give the container's user access to \(path), which is in the volume \(mount.source)"
    }

    private static func address(
        in line: String,
        of spec: TaskSpec,
        service: String,
        in store: Store
    ) -> LocalizedText? {
        guard
            let match = line.firstMatch(
                of: /(localhost|127\.0\.0\.1|::1)\W{1,4}(?:port\W)?(\d{2,5})(?!\.?\d)/
            ),
            let port = UInt32(match.2)
        else { return nil }
        let networks = Set(spec.networks.map(\.target))
        let own = store.service(named: service)
        let servers = store.services.filter { other in
            serves(other.spec, port)
                && other.spec.task.networks.contains { networks.contains($0.target) }
        }
        // A server can call itself, for example while its entrypoint waits for it.
        guard !servers.isEmpty, !servers.contains(where: { $0.name == service }) else { return nil }
        let inStack = servers.filter { $0.stack == own?.stack }
        let names = (inStack.isEmpty ? servers : inStack).map(\.name).sorted()
        guard names.count == 1 else { return nil }
        return "connect to \(names[0]) instead of \(String(match.1)), which is the container itself"
    }

    private static func serves(_ spec: ServiceSpec, _ port: UInt32) -> Bool {
        let name = ImageReference(spec.task.container.image)?.repository.split(separator: "/").last
        // Nearly every web server has one of these ports, so they identify no service.
        let isPublished =
            ![80, 443, 8080].contains(port)
            && spec.endpoint?.ports.contains { $0.targetPort == port } == true
        return isPublished || name.flatMap { ports[String($0)] } == port
    }
}
