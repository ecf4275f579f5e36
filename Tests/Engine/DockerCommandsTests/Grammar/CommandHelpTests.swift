import Testing

@testable import DockerCommands

struct CommandHelpTests {
    @Test(arguments: [
        ["docker", "ps", "--help"], ["docker", "help", "ps"], ["docker", "ps", "-h"],
    ])
    func `help uses docker's layout`(arguments: [String]) throws {
        let help = """
            Usage:  docker ps [OPTIONS]

            List the containers on this node

            Aliases:
              docker container ls, docker container list, docker container ps, docker ps

            Options:
              -a, --all             Include stopped containers
              -f, --filter filter   Filter containers by a condition
                  --format string   Output format: json, table or a Go template
              -n, --last int        Show the newest n containers, in any state (default -1)
              -l, --latest          Show the newest container, in any state
                  --no-trunc        Do not truncate the output
              -q, --quiet           Show only IDs
              -s, --size            Show disk usage
            """
        #expect(try DockerGrammar.read(arguments) == .help(help))
    }

    @Test func `wraps long descriptions with a hanging indent`() {
        let help = DockerGrammar.help(for: ["stack", "deploy"], width: 60) ?? ""
        #expect(
            help.contains(
                """
                      --resolve-image string   When to query the registry
                                               to resolve image digests
                                               ("always", "changed",
                                               "never") (default "always")
                """
            )
        )
    }

    @Test func `a group's help lists its commands`() throws {
        let help = """
            Usage:  docker config COMMAND

            Manage configs, which the swarm mounts into containers

            Commands:
              create      Create a config from a file or stdin
              inspect     Show details of configs, including their data
              ls          List configs
              rm          Remove configs

            Run 'docker config COMMAND --help' for more information on a command.
            """
        #expect(try DockerGrammar.read(["docker", "config"]) == .help(help))
    }

    /// Counting characters as columns is valid only while the help text is ASCII.
    @Test func `every line of help fits its width`() throws {
        let table = CommandTable.docker
        for command in table.commands {
            let help = try #require(DockerGrammar.help(for: command.path))
            #expect(help.utf8.allSatisfy { $0 < 0x80 })
            let options = help.split(separator: "\n").drop { $0 != "Options:" }
            #expect(options.allSatisfy { $0.count < 80 }, "\(command.path)")
        }
        #expect(table.commands.count { !$0.isGroup } > 60)
    }

    @Test func `the whole command table parses correctly`() {
        for command in CommandTable.docker.commands {
            #expect(!command.summary.isEmpty && !command.summary.contains(" : "))
            for flag in command.flags {
                #expect(!flag.summary.contains(" : "), "\(flag.name)")
            }
            #expect(Set(command.flags.map(\.name)).count == command.flags.count)
        }
    }

    @Test func `accepts docker's hidden flags without listing them`() throws {
        let help = try #require(DockerGrammar.help(for: ["volume", "create"]))
        #expect(!help.contains("--name"))
        let line = ["docker", "volume", "create", "--name", "v1"]
        guard case .call(let call) = try DockerGrammar.read(line) else {
            return #expect(Bool(false))
        }
        #expect(call.value("name") == "v1")
    }
}
