import ArgumentParser
import Grammar
import Operations
import Procedures

struct SetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change the image or the environment of services.",
        discussion: """
            Examples:
              skep set image web=nginx:1.27
              skep set env web LOG_LEVEL=debug
            """,
        subcommands: [SetImageCommand.self, SetEnvCommand.self]
    )
}

/// `skep set image SERVICE=IMAGE…`: releases images without a stack file.
struct SetImageCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "image",
        abstract: "Change the image of one or more services.",
        discussion: """
            Checks every service before it changes the first one. The services share one canary. \
            The next deployment of a stack file restores the file's images.

            Examples:
              skep set image web=nginx:1.27
              skep set image shop_web=web:2.1 shop_api=api:2.1 --canary 1
              skep set image shop_web=web:2.1 --steps 1,25% --bake 2m --gate ./smoke.sh
            """
    )

    @OptionGroup var arguments: SetImageArguments

    @OptionGroup var registryAuth: RegistryAuthOption

    @Flag(help: "Do not query the registry to resolve the image's digest.")
    var noResolveImage = false

    @OptionGroup var gates: GateOptions
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func validate() throws {
        try gates.checkURLs()
        try options.detaching.reject(with: ["--gate": !gates.gates.isEmpty])
    }

    func run(in console: HostingConsole?) async throws {
        var procedure = SetImages(arguments.images)
        procedure.rollout = arguments.canary.rollout
        procedure.rollout.gates = gates.gates
        procedure.resolvesImages = !noResolveImage
        try await options.run(
            procedure,
            in: console,
            probing: probe,
            sendsLogin: registryAuth.isSet
        )
    }
}
