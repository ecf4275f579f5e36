import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests lessons written by a trainer.
    @Suite struct TrainerScenarioTests {
        private static let lesson = """
            title: Our own configs
            about: Three are better than one.
            start:
              nodes: 3
              do: [docker service create --name web nginx, wait 10s]
            steps:
              - name: scale
                text: Use `docker service scale NAME=N`, or `s`.
                goal: [{service: web, replicas: 3}]
                wrong:
                  - {when: [{service: web, replicas: 0}], say: None., try: [docker service scale web=0]}
                hints: [a, b, c]
                solution:
                  docker: [docker service scale web=3]
                  keys: [s, ^u3<enter>]
                explanation: So it is.

            """

        private func write(_ text: String, to path: String, in home: Home) throws {
            let file = home.directory.appending(path: path)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(),
                withIntermediateDirectories: true
            )
            try text.write(to: file, atomically: true, encoding: .utf8)
        }

        @Test(arguments: [
            (
                "scale web=3", "scale web=2",
                "own.yml:14: scale: the solution's docker commands do"
            ),
            ("^u3", "^u2", "own.yml:15: scale: the solution's keys do not reach the goal"),
            ("replicas: 3", "replicas: 1", "own.yml:9: scale: the goal is already met"),
            ("scale web=0", "scale web=2", "own.yml:11: scale: wrong turn 1 is not detected"),
            ("wait 10s", "docker service rm none", "own.yml:5: start: "),
        ])
        func `reports errors that appear only at run time with their line`(
            right: String,
            wrong: String,
            complaint: String
        ) throws {
            let home = try Home()
            try write(Self.lesson.replacing(right, with: wrong), to: "own.yml", in: home)
            let response = try Skep.output(["learn", "--check", "own.yml"], in: home)
            #expect(response.text.contains(complaint), "\(response.text)")
            #expect(response.ending == .exited(1))
        }

        @Test func `two courses do not share progress for lessons with the same name`() throws {
            let home = try Home()
            let other = Self.lesson.replacing("Our own", with: "Their")
            for (directory, text) in [("ours", Self.lesson), ("theirs", other)] {
                try write(text, to: "\(directory)/01-configs.yml", in: home)
                try write(text, to: "\(directory)/02-more.yml", in: home)
            }
            func list(_ directory: String...) throws -> String {
                // Without a terminal as its input, skep prints the list instead of opening the picker.
                try Skep.output(["learn"] + directory, in: home, input: "/dev/null").text
            }
            let before = (ours: try list("ours"), theirs: try list("theirs"), own: try list())
            let skep = try Skep.start(["learn", "ours/configs"], in: home)
            try skep.see("web", "1/1")
            try skep.type("s^u3<enter>")
            try skep.see("So it is.")
            try skep.type("<f4>")
            try skep.leave()
            #expect(try list("ours") != before.ours)
            #expect(try list("theirs") == before.theirs)
            #expect(try list() == before.own)
        }
    }
}
