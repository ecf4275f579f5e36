import ClusterSession
package import DockerCommands
import Operations

extension StackCall {
    /// Creates the call from a parsed `docker stack deploy` command.
    ///
    /// - Parameters:
    ///   - line: The docker command.
    ///   - input: The stdin contents for the file `-`, or `nil` if there is no piped input.
    /// - Throws: Docker's error for a missing Compose file or an invalid option.
    package init(_ line: Invocation, input: String?) throws(DockerCommandError) {
        let files = line.values("compose-file").flatMap { $0.split(separator: ",") }.map(
            String.init
        )
        if files.isEmpty {
            throw DockerCommandError("Please specify a Compose file (with --compose-file)")
        }
        if files.contains("-"), input == nil {
            throw DockerCommandError("- reads from stdin, but no input is piped to this command")
        }
        var options = StackOptions()
        options.prune = line.isOn("prune")
        options.sendsRegistryAuth = line.isOn("with-registry-auth")
        if let word = line.value("resolve-image") {
            guard let resolution = ImageResolution(rawValue: word) else {
                throw DockerCommandError("Invalid option \(word) for flag --resolve-image")
            }
            options.resolveImage = resolution
        }
        self.init(files: files, name: line.arguments.first ?? "", options: options)
        self.input = input
        // Docker ignores the labels that declare a canary.
        rollout.steps = RolloutOptions.noCanary
        rollout.isVerbatim = true
        isDetached = line.values("detach").isEmpty || line.isOn("detach")
    }
}
