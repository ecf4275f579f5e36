import Basics
import Localization
import SwarmModel

/// The fixes that follow from the error of a task, for which its logs have nothing to add.
enum TaskErrorAdvice {
    static func fix(for error: String, of task: TaskSpec, service: String, node: String)
        -> LocalizedText?
    {
        if error.contains("No such image") {
            return
                "\(node) cannot pull the image: check the image name, or run docker service update --with-registry-auth \(service)"
        }
        if error.contains("bind source path does not exist") {
            return "create the directory on \(node), or use a volume"
        }
        if error.contains("address already in use") || error.contains("port is already allocated") {
            return "stop the process that uses the port on \(node), or publish another port"
        }
        if error.contains("executable file not found") || error.contains("no such file") {
            return "the command was not found in the image: check --entrypoint and --args"
        }
        if error.hasSuffix("unhealthy container") {
            return "see the result of the health check: skep why \(service)"
        }
        // Managers report a kill for memory like any other SIGKILL.
        let limit = task.resources.limits.memoryBytes
        guard error.contains("non-zero exit (137)"), limit > 0 else { return nil }
        return
            "the task probably exceeded its memory limit of \(Amount.bytes(limit)); confirm that with skep why \(service)"
    }
}
