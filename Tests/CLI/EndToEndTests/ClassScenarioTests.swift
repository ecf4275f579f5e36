import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests a trainer, a learner and an uninvited user as three processes that share only a port.
    @Suite struct ClassScenarioTests {
        /// Starts a class on loopback and returns the arguments of the join command on its board.
        private func trainer(in home: Home) throws -> (TerminalSession, arguments: [String]) {
            let board = try Skep.start(
                ["learn", "--class", "class", "--listen", "tcp://127.0.0.1:0"],
                in: home,
                size: .large
            )
            try board.see("skep learn 1 --join tcp://127.0.0.1:", "--code", "--as NAME")
            let line = try #require(board.picture.lines.first { $0.contains("--join") })
            return (board, line.split(separator: " ").map(String.init))
        }

        private func join(_ arguments: [String], as name: String, in home: Home) throws
            -> TerminalSession
        {
            let index = try #require(arguments.firstIndex(of: "--join"))
            let code = try #require(arguments.firstIndex(of: "--code"))
            let method = ["--join", arguments[index + 1], "--code", arguments[code + 1]]
            return try Skep.start(["learn", "5", "--as", name] + method, in: home)
        }

        @Test func `a trainer sees remote learners but not uninvited users`() throws {
            let (desk, elsewhere, home) = (try Home(), try Home(), try Home())
            let (board, line) = try trainer(in: desk)
            let (other, otherLine) = try trainer(in: elsewhere)
            let mina = try join(line, as: "mina", in: home)
            try mina.see("your trainer can see your progress")
            try board.see("mina", "ports, step 1 of")

            // A learner with another class's code gets an error but can still take the lesson.
            var wrong = otherLine
            wrong[try #require(wrong.firstIndex(of: "--join")) + 1] =
                line[try #require(line.firstIndex(of: "--join")) + 1]
            let stranger = try join(wrong, as: "joon", in: try Home())
            try stranger.see("the class rejected your code")
            try stranger.see("old-page")
            #expect(board.picture.row(with: ["joon"]) == nil)
            try stranger.leave()
            try other.type("q")
            #expect(try other.waitForEnd() == .exited(0))

            // The trainer can view the learner's cluster, and the learner's side rejects changes.
            let directory = desk.directory.appending(path: "class").path
            let socket = try #require(
                FileManager.default.contentsOfDirectory(atPath: directory)
                    .first { $0.hasSuffix(".sock") }
            )
            let attempt = try Skep.output(
                ["scale", "old-page=3", "-H", "unix://\(directory)/\(socket)"],
                in: desk
            )
            #expect(attempt.text.contains("this endpoint is read-only"))
            #expect(attempt.ending != .exited(0))
            try board.type("<enter>")
            try board.see("old-page", "1/1")
            try board.command("q")
            try board.see("mina", "ports, step 1 of")

            try board.type("s")
            try mina.see("your trainer moved on to step 1")
            try mina.see("2 ports")
            try mina.leave()
            try board.see("no learners yet")
            try board.type("q")
            #expect(try board.waitForEnd() == .exited(0))
        }

        @Test
        func `a trainer on the same machine cannot change a cluster, and follows its learner`()
            throws
        {
            let (desk, home) = (try Home(), try Home())
            let directory = desk.directory.appending(path: "class").path
            let board = try Skep.start(["learn", "--class", directory], in: desk, size: .large)
            try board.see("no learners yet")
            let mina = try Skep.start(
                ["learn", "5", "--join", directory, "--as", "mina"],
                in: home
            )
            try board.see("mina", "ports, step 1 of")
            let socket = try #require(
                FileManager.default.contentsOfDirectory(atPath: directory).first {
                    $0.hasSuffix(".sock")
                }
            )
            let attempt = try Skep.output(
                ["scale", "old-page=3", "-H", "unix://\(directory)/\(socket)"],
                in: desk
            )
            #expect(attempt.text.contains("this endpoint is read-only"))

            try board.type("<enter>")
            try board.see("old-page", "1/1")
            try mina.command("learn releases")
            try board.see("numbers_numbers-api", "6/6")
            try mina.leave()
            try board.command("q")
            try board.see("no learners yet")
            try board.type("q")
            #expect(try board.waitForEnd() == .exited(0))
        }

        @Test(arguments: [
            (["--join", "tcp://127.0.0.1:7"], "requires --code"),
            (["--join", "tcp://127.0.0.1:7", "--code", "abc"], "invalid --code"),
            (["--join", "tcp://127.0.0.1", "--code", "abc"], "tcp://HOST:PORT"),
            (["--join", "/tmp", "--code", "abc"], "--code requires --join tcp://HOST:PORT"),
        ])
        func `reports invalid options before the lesson starts`(
            arguments: [String],
            reason: String
        ) throws {
            let response = try Skep.output(
                ["learn", "5", "--as", "mina"] + arguments,
                in: try Home()
            )
            #expect(response.text.contains(reason))
            #expect(response.ending != .exited(0))
        }
    }
}
