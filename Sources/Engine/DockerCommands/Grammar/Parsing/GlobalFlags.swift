/// Docker's global flags, which precede the command and select the engine.
///
/// These flags are rejected, because commands always run against the current cluster.
enum GlobalFlags {
    private static let command = CommandTable([
        """
        docker : [OPTIONS] COMMAND [ARG...] : All commands
          --config string : Location of client config files
          -c --context string : Name of the context to use
          -D --debug switch : Enable debug mode
          -H --host list : Daemon socket to connect to
          -l --log-level string : Log level
          --tls switch : Use TLS
          --tlscacert string : Path to the trusted CA certificate
          --tlscert string : Path to the TLS certificate file
          --tlskey string : Path to the TLS key file
          --tlsverify switch : Use TLS and verify the engine's certificate
          -v --version switch : Show the version
        """
    ]).command(["docker"])

    /// Consumes the leading global flags, and returns a result if they request help or the version.
    static func read(
        _ arguments: inout ArraySlice<String>,
        width: Int
    ) throws(DockerCommandError) -> DockerReading? {
        guard let command else { return nil }
        var reader = FlagReader(arguments, of: command)
        do {
            try reader.read()
        } catch {
            throw CommandMessages(path: []).flagFailure(error.text)
        }
        if reader.wantsHelp { return DockerGrammar.help(for: [], width: width).map { .help($0) } }
        if reader.flags["version"] == ["true"] { return .call(Invocation(command: ["version"])) }
        if let name = reader.flags.keys.min() {
            throw DockerCommandError(
                """
                docker: --\(name) is not supported in skep: commands always run against the \
                current cluster
                """,
                status: 125
            )
        }
        arguments = reader.arguments[...]
        return nil
    }
}
