import Basics
import ProcessReplicas
import Replicas
import SwarmModel

/// Brings replicas to their goals until it is killed: `ReplicaRunner FOLDER TASK=GOAL…`.
///
/// It is the shim of the tests as well, since it is small and links what makes one.
@main
enum Runner {
    static func main() async throws {
        let words = CommandLine.arguments
        let runtime = try ProcessRuntime(ProcessSettings(folder: words[1] + "/state"))
        let reports = await runtime.reports()
        for word in words.dropFirst(2) {
            let parts = word.split(separator: "=")
            guard let task = TaskID(String(parts[0])) else { continue }
            let isWanted = parts[1] == "running"
            await runtime.bring(
                counted(task, in: words[1]),
                to: isWanted ? .running : .stopped(signal: nil, grace: .seconds(5))
            )
        }
        for await _ in reports {}
    }

    /// A replica that notes each of its starts in a file.
    static func counted(_ task: TaskID, in folder: String) -> Replica {
        var container = ContainerSpec(image: "any")
        container.args = ["sh", "-c", "echo \(task) >> \(folder)/starts; exec sleep 1000"]
        return Replica(task: task, name: "web.1.\(task)", node: "node1", container: container)
    }
}
