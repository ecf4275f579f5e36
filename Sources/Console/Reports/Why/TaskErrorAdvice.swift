import Basics
import Localization
import SwarmModel

/// The fixes that follow from the error of a task, for which its logs have nothing to add.
enum TaskErrorAdvice {
    static func fix(for error: String, of task: TaskSpec, service: String, node: String)
        -> LocalizedText?
    {
        if let fix = pullFix(for: error.lowercased(), service: service, node: node) { return fix }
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

    /// Docker 29 reports the registry's error, where earlier versions report `No such image`.
    private static func pullFix(for error: String, service: String, node: String) -> LocalizedText?
    {
        func has(_ phrases: String...) -> Bool { phrases.contains { error.contains($0) } }
        guard
            has(
                "failed to resolve reference",
                "failed to copy",
                "/v2/",
                "manifest",
                "pull access",
                "toomanyrequests",
                "unauthorized:"
            )
        else { return nil }
        if has("toomanyrequests", "too many requests", "rate limit") {
            return
                "the registry limits the pulls of \(node): wait, or log in and run docker service update --with-registry-auth \(service)"
        }
        if has("no matching manifest", "no match for platform") {
            return
                "the image has no build for the platform of \(node): build it, or add a constraint on node.platform.arch"
        }
        if has("denied", "unauthorized", "no basic auth", "forbidden") {
            return
                "\(node) has no valid credentials for the registry: log in, and run docker service update --with-registry-auth \(service)"
        }
        if has("not found", "manifest unknown") {
            return "the registry does not have this tag: check the image name, or push the image"
        }
        return
            "\(node) cannot reach the registry: check its DNS, proxy and firewall, and then run skep restart \(service)"
    }
}
