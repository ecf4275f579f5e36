import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    @Suite struct LessonEditingTests {
        @Test func `a learner lists, reads, edits and deploys a lesson's file`() throws {
            let home = try Home()
            let editor = "sed -i -e s/api:v1/api:v2/"
            let skep = try Skep.start(["learn", "releases"], in: home, changes: ["VISUAL": editor])
            try skep.see("step 1 of 3")
            try skep.command("ls")
            try skep.see("solutions/")
            try skep.command("cat stack.yml")
            try skep.see("image: diamol/numbers-api:v1")
            try skep.command("edit nosuch.yml")
            try skep.see("nosuch.yml", "no such file")
            try skep.command("edit stack.yml")
            try skep.see("saved to stack.yml")
            try skep.see("image: diamol/numbers-api:v2")
            try skep.command("docker stack deploy -c stack.yml numbers")
            try skep.see("numbers-api:v1", "numbers-api:v2")
            try skep.leave()
        }

        @Test func `a missing editor names the variables that choose another`() throws {
            let home = try Home()
            let skep = try Skep.start(
                ["learn", "releases"],
                in: home,
                changes: ["VISUAL": "nosuch"]
            )
            try skep.see("step 1 of 3")
            try skep.command("edit stack.yml")
            try skep.see("set VISUAL or EDITOR")
            try skep.leave()
        }
    }
}
