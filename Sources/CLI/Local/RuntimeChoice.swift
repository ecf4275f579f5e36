import ArgumentParser
import EngineClient
import FoundationEssentials
import Hosting
import LocalReplicas
import Procedures
import Replicas
import SwarmModel

/// The runtime of a local cluster.
///
/// It is stored with the cluster, because the replicas outlive skep.
struct RuntimeChoice: Codable, Hashable, Sendable {
    enum Kind: String, CaseIterable, Codable, ExpressibleByArgument {
        case process, docker, podman
    }

    var kind: Kind
    /// The path of the engine's socket, or `nil` for the process runtime.
    var socket: String?
    /// Whether the state directory was created for the cluster, or `nil` if that was not recorded.
    var ownsDirectory: Bool?

    private static let fileName = "runtime.json"
    private static let processesName = "processes"

    /// Loads the runtime of an existing cluster, or uses the requested runtime for a new cluster.
    ///
    /// - Throws: an error if the requested runtime conflicts with the stored one, or the address is
    ///   not a local socket.
    init(in directory: StateDirectory, kind: Kind?, engine: String?) throws {
        let named = try engine.map {
            try Self.socket(of: EngineAddress($0.hasPrefix("/") ? "unix://\($0)" : $0))
        }
        guard directory.holdsCluster,
            let data = FileManager.default.contents(atPath: Self.file(in: directory))
        else {
            self.kind = kind ?? (named == nil ? .process : .docker)
            ownsDirectory = !FileManager.default.fileExists(atPath: directory.path)
            socket = try named ?? Self.usualSocket(of: self.kind)
            return
        }
        guard let kept = try? JSONDecoder().decode(Self.self, from: data) else {
            throw RunError(
                "cannot read \(Self.file(in: directory)): remove it and specify --runtime again"
            )
        }
        guard (kind ?? kept.kind) == kept.kind, named == nil || kept.kind != .process else {
            throw RunError(
                "the cluster in \(directory.path) uses the \(kept.kind.rawValue) runtime: "
                    + "remove it with `skep local down`, or choose another directory with --state"
            )
        }
        self.kind = kept.kind
        ownsDirectory = kept.ownsDirectory
        socket = named ?? kept.socket
    }

    static func file(in directory: StateDirectory) -> String { directory.path + "/" + fileName }

    /// The names that the runtime needs in the state directory.
    var fileNames: [String] { [Self.fileName] + (kind == .process ? [Self.processesName] : []) }

    func keep(in directory: StateDirectory) throws {
        // Skip an unnecessary write, so that an existing cluster also opens on a full disk.
        let stored = FileManager.default.contents(atPath: Self.file(in: directory))
        if stored.flatMap({ try? JSONDecoder().decode(Self.self, from: $0) }) == self { return }
        try JSONEncoder().encode(self).write(
            to: URL(filePath: Self.file(in: directory)),
            options: .atomic
        )
    }

    /// Opens the runtime, including the replicas from an earlier run.
    func open(in directory: StateDirectory, report: @escaping @Sendable (String) -> Void = { _ in })
        async throws -> any ReplicaRuntime
    {
        guard let socket else {
            return try ProcessRuntime(
                ProcessSettings(directory: directory.path + "/" + Self.processesName)
            )
        }
        var target = EngineTarget(address: .socket(path: socket), name: kind.rawValue)
        target.environment = ProcessInfo.processInfo.environment
        do {
            return try await ContainerRuntime(target, directory: directory.path, report: report)
        } catch {
            let start = kind == .podman ? "podman system service --time 0" : "dockerd"
            let message = (error as? EngineError)?.message ?? "\(error)"
            throw RunError(
                "\(message)\nStart the engine with `\(start)`, or specify its socket with --engine."
            )
        }
    }

    private static func socket(of address: EngineAddress) throws -> String {
        guard case .socket(let path) = address else {
            throw RunError(
                """
                \(address) is not a local socket, but replicas must run on this machine: use \
                --engine unix:///PATH
                """
            )
        }
        return path
    }

    /// Returns the socket that the engine's CLI uses by default.
    ///
    /// - Source: podman-system-service(1).
    private static func usualSocket(of kind: Kind) throws -> String? {
        let environment = ProcessInfo.processInfo.environment
        switch kind {
        case .process: return nil
        case .docker:
            return try socket(
                of: DockerContexts(environment: environment).target(host: nil, context: nil).address
            )
        case .podman:
            if let host = environment["CONTAINER_HOST"], !host.isEmpty {
                return try socket(of: EngineAddress(host))
            }
            let sockets = [environment["XDG_RUNTIME_DIR"], "/run"].compactMap {
                $0.map { $0 + "/podman/podman.sock" }
            }
            return sockets.first { FileManager.default.fileExists(atPath: $0) } ?? sockets.first
        }
    }
}
