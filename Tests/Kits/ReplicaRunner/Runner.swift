import Basics
import LocalReplicas
import Replicas
import SwarmModel

/// Drives replicas to their desired states until killed: `ReplicaRunner FOLDER TASK=GOAL…`.
///
/// The tests also use this program as their shim, because it is small and links the shim code.
@main
enum Runner {
    static func main() async throws {
        let arguments = CommandLine.arguments
        let runtime = try ProcessRuntime(ProcessSettings(directory: arguments[1] + "/state"))
        let reports = await runtime.reports()
        for word in arguments.dropFirst(2) {
            let parts = word.split(separator: "=")
            guard let task = TaskID(String(parts[0])) else { continue }
            let isDesired = parts[1] == "running"
            await runtime.bring(
                counted(task, in: arguments[1]),
                to: isDesired ? .running : .stopped(signal: nil, grace: .seconds(5))
            )
        }
        for await _ in reports {}
    }

    /// Returns a replica that logs each of its starts to a file.
    static func counted(_ task: TaskID, in directory: String) -> Replica {
        var container = ContainerSpec(image: "any")
        container.args = ["sh", "-c", "echo \(task) >> \(directory)/starts; exec sleep 1000"]
        return Replica(task: task, name: "web.1.\(task)", node: "node1", container: container)
    }
}
