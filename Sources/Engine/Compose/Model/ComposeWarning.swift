/// A warning about a valid file that may not behave as the user expects.
package enum ComposeWarning: Hashable, Sendable {
    /// A `.env` file exists next to the stack files, but `docker stack deploy` does not read it.
    ///
    /// `variables` lists the variables that the `.env` file sets and the stack files use.
    case environmentUnread(String, variables: [String])
    case environmentRead(String)
    case unsetVariable(String)
    /// A name without a value, which the caller's environment lacks too.
    ///
    /// Docker is silent about it, so the loader only passes it to ``UnsetVariables``.
    case valuelessName(String)
    /// `!reset` or `!override`, which only `docker compose` supports.
    case tagOfCompose(String, at: FileLocation)
    case unsupportedOptions([String])
    case deprecatedOptions([Deprecation])
    case withoutEffect([String])
    case ignoredAddress(String, service: String)

    package struct Deprecation: Hashable, Sendable {
        package var option: String
        package var reason: String
    }

    /// The message for the user, in Docker's wording where Docker has the same warning.
    package var message: String {
        switch self {
        case .environmentUnread(let path, let variables):
            "\(path) is ignored, as in docker stack deploy"
                + (variables.isEmpty
                    ? ""
                    : ", but it sets \(variables.joined(separator: ", ")): export the "
                        + "variables, or use --rules compose")
        case .environmentRead(let path): "\(path) is loaded, as in docker compose"
        case .unsetVariable(let name), .valuelessName(let name):
            "The \"\(name)\" variable is not set. Defaulting to a blank string."
        case .tagOfCompose(let tag, let location):
            "\(location.file):\(location.line): \(tag) is only supported by docker compose, not "
                + "by docker stack deploy: use --rules compose"
        case .unsupportedOptions(let options):
            "Ignoring unsupported options: " + options.joined(separator: ", ")
        case .deprecatedOptions(let options):
            "Ignoring deprecated options:\n\n"
                + options.map { "\($0.option): \($0.reason)" }.joined(separator: "\n\n")
        case .withoutEffect(let options):
            "Options with no effect in a swarm: " + options.joined(separator: ", ")
        case .ignoredAddress(let port, let service):
            "service \(service): ignoring IP-address (\(port)) service will listen on '0.0.0.0'"
        }
    }
}
