import Basics
import Cells
import Foundation
import Testing

@testable import ConsoleLoop

@Suite struct ClassBoardTests {
    private static let now = WallTime(nanoseconds: 1_000_000_000_000)

    private static func learner(_ name: String, step: Int, minutes: Int) -> ClassBoard.Learner {
        ClassBoard.Learner(
            name: name,
            lesson: "secrets",
            step: step,
            steps: 3,
            since: now + .seconds(-60 * minutes),
            socket: "\(name).sock"
        )
    }

    @Test func `shows one row per learner and applies keys to the selected learner`() {
        var board = ClassBoard()
        let size = Size(columns: 80, rows: 24)
        #expect(board.view(size: size, at: Self.now).text.contains("no learners yet"))
        #expect(board.press(.enter) == nil)
        board.learners = [
            Self.learner("mina", step: 1, minutes: 2), Self.learner("joon", step: 0, minutes: 7),
        ]
        let grid = board.view(size: size, at: Self.now)
        #expect(grid.text.contains("mina  ●··  secrets, step 2 of 3, for 2 min"))
        #expect(grid.text.contains("joon  ···  secrets, step 1 of 3, for 7 min"))
        // A learner with no recent progress is highlighted.
        #expect(grid[3, 1].role == .warn)
        #expect(board.press(.enter) == .open(board.learners[0]))
        #expect(board.press(.down) == nil)
        #expect(board.press(.character("s")) == .sendEverybody(to: board.learners[1]))
        #expect(board.press(.escape) == .quit)
    }

    @Test func `shows the full join command for remote learners at any width`() {
        var board = ClassBoard()
        board.invitation = "skep learn 1 --join tcp://192.168.1.5:7443 --code abc-def --as NAME"
        board.learners = [Self.learner("mina", step: 1, minutes: 2)]
        let wide = board.view(size: Size(columns: 100, rows: 24), at: Self.now).text
        #expect(wide.contains(board.invitation))
        #expect(wide.contains("mina  ●··"))
        let narrow = board.view(size: Size(columns: 40, rows: 12), at: Self.now).text
        let lines = narrow.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
        let typed = lines.drop { !$0.hasPrefix("skep") }.prefix(3).joined(separator: " ")
        // A shell reads the wrapped lines as one command.
        #expect(typed.replacing(" \\", with: "") == board.invitation)
        #expect(narrow.contains("mina"))
    }
}
