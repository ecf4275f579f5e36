import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests the man pages, completions and Docker plugin of an installation.
    @Suite struct InstallationTests {
        private let home: Home

        init() throws { home = try Home() }

        private func run(_ arguments: String...) throws -> Command.Output {
            try Command(arguments, environment: home.environment).runHere()
        }

        @Test func `every command has a man page that skep can print`() throws {
            let directory = home.directory.appending(path: "man")
            try FileManager.default.createDirectory(
                at: directory,
                withIntermediateDirectories: true
            )
            #expect(try run(Skep.binary, "man", "--write-to", directory.path).code == 0)
            let pages = try FileManager.default.contentsOfDirectory(atPath: directory.path)
            #expect(Set(pages).isSuperset(of: ["skep.1", "skep-attach.1", "skep-stack-specs.1"]))
            let page = try run(Skep.binary, "man", "attach").output
            #expect(page.hasPrefix(".TH \"SKEP-ATTACH\" 1"))
            #expect(page.contains("\\fB\\-\\-context\\fR \\fIname\\fR\nDocker context to use."))
            let file = directory.appending(path: "skep-attach.1")
            #expect(try page == String(contentsOf: file, encoding: .utf8))
            #expect(try run(Skep.binary, "man", "nonsense").code == 64)
        }

        @Test(arguments: [
            "bash --norc", "zsh -f", "fish -N",
        ])
        func `a real shell completes an option and a unique name`(shell: String) throws {
            let socket = "unix://\(home.directory.path)/s"
            let server = try Skep.quietCluster(["--listen", socket], in: home)
            let name = shell.prefix { $0 != " " }
            var environment = home.environment
            environment["PATH"] = Skep.binary.dropLast("/skep".count) + ":/usr/bin:/bin"
            let program = PseudoTerminal.Program(
                path: "/bin/sh",
                arguments: ["-c", "skep completion \(name) >script; exec \(shell)"],
                environment: environment,
                directory: home.directory.path
            )
            let terminal = try TerminalSession(program, columns: 200, rows: 24)
            let setup = name == "zsh" ? "autoload -U compinit; compinit -u -D; " : ""
            try terminal.type("\(setup)source ./script; echo lo''aded<enter>")
            try terminal.see("loaded")
            try terminal.type("skep -H \(socket) logs todo_todo-w<tab>")
            try terminal.see("logs todo_todo-web")
            try terminal.type("--fol<tab>")
            try terminal.see("todo_todo-web --follow")
            try server.leave()
        }

        /// The arguments are the ones that the Docker CLI passes to a plugin.
        @Test func `works as a Docker CLI plugin and accepts Docker's options`() throws {
            let plugin = home.directory.appending(path: "docker-skep").path
            try FileManager.default.createSymbolicLink(
                atPath: plugin,
                withDestinationPath: Skep.binary
            )
            let metadata = try run(plugin, "docker-cli-plugin-metadata").output
            let members = try JSONDecoder().decode(
                [String: String].self,
                from: Data(metadata.utf8)
            )
            #expect(members["SchemaVersion"] == "0.1.0")
            #expect(members["Vendor"]?.isEmpty == false)
            for arguments in [
                ["--context", "elsewhere"], ["-c", "elsewhere"], ["--context=elsewhere"],
            ] {
                let line = [plugin] + arguments + ["skep", "--plain"]
                let result = try Command(line, environment: home.environment).runHere()
                #expect(result.code != 0)
                #expect(result.errors.contains("elsewhere"), "\(result)")
            }
            #expect(try run(plugin, "skep", "theme", "list").output.contains("nord"))
            #expect(try run(plugin, "help", "skep").output.contains("Usage: skep"))
            let rejection = try run(plugin, "--tlscacert", "/ca.pem", "skep")
            #expect(rejection.errors.contains("DOCKER_CERT_PATH"))
        }
    }
}
