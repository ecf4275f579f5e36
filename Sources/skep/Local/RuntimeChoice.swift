import ArgumentParser
import ContainerReplicas
import EngineClient
import FoundationEssentials
import Hosting
import ProcessReplicas
import Replicas
import SwarmModel

/// What runs the replicas of a cluster of this machine; kept with the cluster, as they outlive skep.
struct RuntimeChoice: Codable, Hashable, Sendable {
    enum Kind: String, CaseIterable, Codable, ExpressibleByArgument {
        case process, docker, podman
    }

    var kind: Kind
    /// The path of the engine's socket; `nil` for processes.
    var socket: String?

    /// What the cluster has; for a new one, what is asked for.
    ///
    /// - Throws: that the two do not agree, or the address is none of this machine.
    init(in folder: StateFolder, kind: Kind?, engine: String?) throws {
        let named = try engine.map {
            try Self.socket(of: EngineAddress($0.hasPrefix("/") ? "unix://\($0)" : $0))
        }
        guard folder.holdsCluster,
            let data = FileManager.default.contents(atPath: Self.file(in: folder))
        else {
            self.kind = kind ?? (named == nil ? .process : .docker)
            socket = try named ?? Self.usualSocket(of: self.kind)
            return
        }
        guard let kept = try? JSONDecoder().decode(Self.self, from: data) else {
            throw Failure(
                "\(Self.file(in: folder)) cannot be read: remove it, and name --runtime again"
            )
        }
        guard kind ?? kept.kind == kept.kind, named == nil || kept.kind != .process else {
            throw Failure(
                "the cluster in \(folder.path) has the runtime \(kept.kind.rawValue): end it with "
                    + "skep local down, or use another folder with --state"
            )
        }
        self.kind = kept.kind
        socket = named ?? kept.socket
    }

    static func file(in folder: StateFolder) -> String { folder.path + "/runtime.json" }

    func keep(in folder: StateFolder) throws {
        try JSONEncoder().encode(self).write(
            to: URL(filePath: Self.file(in: folder)),
            options: .atomic
        )
    }

    /// The runtime, with what an earlier run has left in it.
    func open(in folder: StateFolder, say: @escaping @Sendable (String) -> Void = { _ in })
        async throws -> any ReplicaRuntime
    {
        guard let socket else {
            // Processes begin in an empty folder of the cluster's own unless their service names one.
            let place = folder.path + "/processes"
            try FileManager.default.createDirectory(
                atPath: place + "/work",
                withIntermediateDirectories: true
            )
            return try ProcessRuntime(ProcessSettings(folder: place, workFolder: place + "/work"))
        }
        var target = EngineTarget(address: .socket(path: socket), name: kind.rawValue)
        target.environment = ProcessInfo.processInfo.environment
        do {
            return try await ContainerRuntime(target, folder: folder.path, say: say)
        } catch {
            let start = kind == .podman ? "podman system service --time 0" : "dockerd"
            let words = (error as? EngineError)?.message ?? "\(error)"
            throw Failure(
                "\(words)\nReplicas need their engine: start \(start), or name its socket with --engine."
            )
        }
    }

    private static func socket(of address: EngineAddress) throws -> String {
        guard case .socket(let path) = address else {
            throw Failure(
                "\(address) is no socket of this machine, where replicas run: use --engine unix:///PATH"
            )
        }
        return path
    }

    /// Where the engine's own command would look.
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
