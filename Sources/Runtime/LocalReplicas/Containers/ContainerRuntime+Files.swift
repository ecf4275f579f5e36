import Basics
import ContainerShell
import EngineClient
import Glibc
import POSIX
import Replicas
import SwarmModel

// Secrets and configs are in-memory files, each mounted at its target path.
extension ContainerRuntime {
    /// Returns the directory of a replica's files, which are named by index.
    nonisolated func files(of task: TaskID) -> String? { memory.map { "\($0)/\(task)" } }

    func removeFiles(of task: TaskID) {
        if let directory = files(of: task) { Files.remove(directory) }
    }

    func removeStrayFiles() {
        guard let memory else { return }
        for name in Files.names(in: memory) where TaskID(name).flatMap({ localReplicas[$0] }) == nil
        {
            Files.remove("\(memory)/\(name)")
        }
    }

    /// Creates a replica's files atomically, unless they already exist.
    ///
    /// The engine writes them through a container that is never started. Only the engine can change
    /// their owner and map a container user to a host user.
    nonisolated func furnish(_ replica: Replica) async throws(EngineError) {
        guard !replica.files.isEmpty else { return }
        guard let directory = files(of: replica.task) else {
            throw EngineError(
                status: 500,
                message: "this host has no in-memory directory for secrets and configs"
            )
        }
        if Files.isDirectory(directory) { return }
        let draft = directory + ".draft"
        defer { Files.remove(draft) }
        do { try Files.makeDirectory(draft) } catch {
            throw EngineError(status: 500, message: error.message)
        }
        let (writer, inside) = (
            ContainerPlan.name(engine.mark, "files", "\(replica.task)"), "/skep-files"
        )
        var put = EngineRequest(
            .put,
            "/containers/\(writer)/archive",
            query: [("path", inside), ("copyUIDGID", "false")]
        )
        put.archive = try Self.archive(of: replica.files)
        let body: JSONValue = [
            "Image": .string(replica.container.image), "Cmd": ["none"], "Labels": engine.labels,
            "HostConfig": ["NetworkMode": "none", "Binds": [.string("\(draft):\(inside):z")]],
        ]
        try await engine.remove(writer)
        try await engine.call(.post, "/containers/create", [("name", writer)], body: body)
        do { _ = try await engine.connection.send(put) } catch {
            try? await engine.remove(writer)
            throw error
        }
        try await engine.remove(writer)
        guard Files.exists(draft + "/0"), rename(draft, directory) == 0 else {
            throw EngineError(
                status: 500,
                message: "the engine cannot access \(draft), the directory for secrets and configs"
            )
        }
    }

    private static func archive(of files: [ReplicaFile]) throws(EngineError) -> [UInt8] {
        var tree = FileTree.empty
        for (number, file) in files.enumerated() {
            let target = file.target
            guard let user = UInt32(target.uid), let group = UInt32(target.gid) else {
                let message =
                    "uid and gid of \(file.path) must be numbers, not \(target.uid):\(target.gid)"
                throw EngineError(status: 400, message: message)
            }
            let entry = FileTree.Entry(
                .file(file.data),
                mode: UInt16(target.mode & 0o777),
                user: user,
                group: group,
                modified: .now
            )
            do { try tree.put(entry, at: "/\(number)") } catch {
                throw EngineError(status: 400, message: "\(file.path): \(error)")
            }
        }
        return tree.archive(of: "/")
    }
}
