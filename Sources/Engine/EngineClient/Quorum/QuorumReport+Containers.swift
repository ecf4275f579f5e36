import Basics
package import ClusterSession
import SwarmModel

// Finds a task's container by its labels, which needs no leader.
extension QuorumReport {
    /// Connects to the manager again and returns a running container on it.
    ///
    /// - Parameters:
    ///   - word: a service, a slot such as `web.3` or `agent@node1`, a task ID or a container name.
    ///   - gate: enforces read-only mode.
    /// - Returns: the connection, which the caller closes, and the container's ID and name.
    /// - Throws: an error if the manager is unreachable or runs no such container.
    package func container(
        _ word: String,
        gate: WriteGate
    ) async throws -> (engine: EngineConnection, id: String, name: String) {
        var engine = try await EngineConnection.open(target)
        engine.writeGate = gate
        do {
            let list = try JSONValue(
                bytes: try await engine.send(EngineRequest(.get, "/containers/json"))
            )
            let found = list.elements.compactMap { container -> (name: String, id: String)? in
                guard let labels = container["Labels"], let id = container["Id"]?.text,
                    let name = taskName(labels, ifCalled: word)
                else { return nil }
                return (name, id)
            }
            guard let first = found.min(by: { $0.name < $1.name }) else {
                throw EngineError(
                    status: 404,
                    message: "\(word) has no running container on \(name), and skep cannot find "
                        + "tasks on other nodes without a leader. Run docker exec on the task's node."
                )
            }
            return (engine, first.id, first.name)
        } catch {
            await engine.close()
            throw error
        }
    }

    /// Returns the name of a container's task if `word` refers to it.
    private func taskName(_ labels: JSONValue, ifCalled word: String) -> String? {
        func label(_ key: String) -> String? { labels["com.docker.swarm." + key]?.text }
        // The node's ID is unique to its swarm, so this also rejects an engine of another swarm.
        guard label("node.id") == node?.description, let task = label("task.name"),
            let id = label("task.id"), let service = label("service.name")
        else { return nil }
        let names = [service, "\(service)@\(name)", task, String(task.dropLast(id.count + 1))]
        // A shorter prefix could be meant as the name of a service on another node.
        return names.contains(word) || word.count >= 8 && id.hasPrefix(word) ? task : nil
    }
}
