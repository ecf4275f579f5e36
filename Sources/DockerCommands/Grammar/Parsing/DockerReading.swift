/// The result of parsing a docker command line.
package enum DockerReading: Hashable, Sendable {
    case call(Invocation)
    /// Help text, shown on request or when a group is given without a command.
    case help(String)
}
