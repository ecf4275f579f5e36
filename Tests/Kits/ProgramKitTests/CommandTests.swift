import Foundation
import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct CommandTests {
    @Test func `captures a program's output and exit code`() async throws {
        let command = Command(["sh", "-c", "echo out; echo err >&2; exit 3"])
        let apart = try await command.run()
        #expect(apart.output == "out\n" && apart.errors == "err\n" && apart.code == 3)
        let merged = try await command.runMerged()
        #expect(merged.output == "out\nerr\n" && merged.errors.isEmpty && merged.code == 3)
        let nowhere = try await Command(["sh", "-c", "pwd"], directory: "/usr").run()
        #expect(nowhere.output == "/usr\n")
        #expect(try await Command(["skep-is-no-such-program"]).run().code == 127)
        #expect(try await Command(["sh", "-c", "kill -9 $$"]).run().code == 137)
    }

    @Test func `terminates a program that exceeds its timeout`() async throws {
        let result = try await Command(["sh", "-c", "echo begun; sleep 1000"], timeout: 1).run()
        #expect(result.output == "begun\n" && result.code == 124)
    }

    @Test func `does not wait for a program's background processes`() async throws {
        let result = try await Command(["sh", "-c", "sleep 1000 & echo $!"]).run()
        let left = try #require(pid_t(result.output.trimmingCharacters(in: .newlines)))
        #expect(kill(left, SIGKILL) == 0, "it had ended")
    }

    @Test func `a program does not inherit descriptors that other threads open`() async throws {
        let open = try await withThrowingTaskGroup(of: [String].self) { group in
            for _ in 0..<200 {
                group.addTask {
                    // `ls` opens one descriptor itself, for the directory that it lists.
                    let result = try await Command(["ls", "/proc/self/fd"]).run()
                    return result.output.split(separator: "\n").map(String.init)
                }
            }
            return try await group.reduce(into: Set<String>()) { $0.formUnion($1) }
        }
        #expect(open == ["0", "1", "2", "3"])
    }
}
