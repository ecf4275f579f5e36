import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests that scripts for the supported release, and configuration of any release, keep working.
    ///
    /// The release's interfaces are recorded and must all still exist. Additions are allowed. The
    /// lists come from the released binary's `--experimental-dump-help` and `config keys`, and from
    /// its command and route reference pages.
    @Suite struct ReleasedInterfaceTests {
        static let directory = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "Released")
        private static let releases = [
            "0.1.0", "4989208d", "6b996cd2", "7bd9de6f", "f37e3135", "ebc6354d", "74a2de51",
            "8988094b",
        ].map {
            directory.appending(path: $0)
        }

        /// Returns the lines of a list from the supported release.
        private func recorded(_ name: String) throws -> Set<String> {
            let file = Self.directory.appending(path: "\(ReleasedHome.supported)/\(name)")
            let text = try String(contentsOf: file, encoding: .utf8)
            let lines = text.split(separator: "\n").map { String($0) }
            #expect(lines.count > 30, "the list is incomplete")
            return Set(lines)
        }

        private func page(_ name: String) throws -> String {
            let path = Self.directory.appending(path: "../../../../docs/\(name)")
                .standardized
            return try String(contentsOf: path, encoding: .utf8)
        }

        private func run(_ arguments: String...) throws -> Command.Output {
            try Command([Skep.binary] + arguments, environment: Home().environment).runHere()
        }

        @Test func `all released subcommands and flags still exist`() throws {
            let lines = try CommandDescription.ofSkep().lines
            #expect(try recorded("flags.txt").subtracting(lines) == [])
        }

        @Test func `all released key actions still exist`() throws {
            let ids = try run("config", "keys").output.split(separator: "\n").compactMap { line in
                line.split(separator: " ").first.map { String($0) }
            }
            #expect(try recorded("actions.txt").subtracting(ids) == [])
        }

        @Test func `all released prompt commands still exist`() throws {
            let page = try page("reference/keys.md")
            let start = try #require(page.range(of: "## Commands\n")).upperBound
            let usages = page[start...].matches(of: /\| `(.*?)` \|/)
                .flatMap { $0.output.1.split(separator: ", ") }
                .flatMap { usage -> [String] in
                    // `stack stop|start|rm NAME` stands for three commands.
                    let words = usage.split(separator: " ")
                    let verbs = words.dropFirst().first?.split(separator: #"\|"#) ?? []
                    return [String(usage)] + verbs.map { "\(words[0]) \($0)" }
                }
            let aliases = page[start...].matches(of: /\(also (.*?)\)/)
                .flatMap { $0.output.1.matches(of: /`(.*?)`/) }.map { String($0.output.1) }
            let gone = try recorded("commands.txt").filter { command in
                !(usages + aliases).contains { $0 == command || $0.hasPrefix(command + " ") }
            }
            // The changelog has its upgrade step.
            #expect(gone == ["update"])
        }

        @Test func `renamed prompt commands keep their released names as aliases`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(in: home)
            try skep.open("nodes")
            try skep.seeNo("┌─ replica map")
            try skep.command("deck")
            try skep.see("┌─ replica map")
            try skep.command("hold")
            try skep.see("usage: rollout pause SERVICE")
            try skep.type("<esc>")
            try skep.command("at services")
            try skep.seeNo("┌─ replica map")
            try skep.command("where")
            try skep.see("address is services")
            try skep.command("reach")
            try skep.see("┌─ node connections")
            try skep.leave()
        }

        @Test func `all released API routes still exist`() throws {
            var path = ""
            var routes: Set<String> = []
            for line in try page("dev/openapi.yaml").split(separator: "\n") {
                if let match = line.wholeMatch(of: #/  (/\S*):/#) { path = String(match.output.1) }
                if let match = line.wholeMatch(of: #/    (get|put|post|delete|head):/#) {
                    routes.insert("\(match.output.1.uppercased()) \(path)")
                }
            }
            #expect(try recorded("routes.txt").subtracting(routes) == [])
        }

        @Test(arguments: [["config", "check", "config.yml"], ["theme", "check", "theme.toml"]])
        func `accepts a configuration and a theme that use every released setting`(
            arguments: [String]
        ) throws {
            for release in Self.releases {
                let file = release.appending(path: arguments[2]).path
                let result = try run(arguments[0], arguments[1], file)
                #expect(result.code == 0, "\(result.output)")
            }
        }
    }
}
