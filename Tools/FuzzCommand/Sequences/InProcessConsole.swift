import Basics
import Cells
import ClusterSession
import ProgramKit
import Reports
import SwarmModel
import SwarmStore

@testable import Agreement
@testable import CLI
@testable import Console
@testable import ConsoleLoop

/// Presses a key in a console of this process, and accepts no risk.
struct InProcessConsole {
    /// How long the user keeps the console open, so that it can supervise the change.
    private static let watchTime = Duration.seconds(100)
    /// The number of real milliseconds after which a dialog or a procedure counts as hung.
    private static let patience = 120_000

    private let session: SequenceSession
    private var console: HeadlessConsole
    /// The dialogs that the user has seen.
    private(set) var output: [String] = []
    /// Whether a dialog has said that the cluster already has the requested state.
    private(set) var hasNothingToDo = false

    init(_ session: SequenceSession) {
        self.session = session
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        console = HeadlessConsole(session: session, environment: environment)
    }

    mutating func press(_ keys: ActionKeys) async throws {
        await console.pass()
        _ = await console.run(line: keys.table)
        await select(keys.row)
        await console.press(Self.key(keys.key))
        if let input = keys.input, case .dialog = console.model.layer {
            await console.press(.control("u"))
            await console.send(.input(.paste(SafeText(sanitizing: input))))
        }
        try await answerDialogs()
        let end = session.now + Self.watchTime
        repeat {
            session.advance(by: .seconds(1))
            await console.pass()
        } while console.model.background.isActive && session.now < end
        await console.end()
    }

    private static func key(_ text: String) -> Key {
        let character = text.last ?? " "
        return text.count == 2 ? .control(character) : .character(character)
    }

    private mutating func select(_ row: String) async {
        await console.press(.home)
        for _ in session.swarm.store.nodes.map(\.displayName)
            + session.swarm.store.services.map(\.name)
        {
            let name = console.model.selection.flatMap { console.model.cluster?.name(of: $0) }
            if name?.string == row { return }
            await console.press(.down)
        }
    }

    /// A running procedure moves the clock itself, so the console gets no snapshot until it has ended.
    private mutating func answerDialogs() async throws {
        for _ in 0..<Self.patience {
            if case .dialog(let dialog) = console.model.layer {
                if await answer(dialog) { continue }
            } else if !console.model.isRunningProcedure {
                return
            }
            try await Task.sleep(for: .milliseconds(1))
            await console.send(.input(.resize(console.model.size)))
        }
        throw ProgramError("the console does not finish:\n\(console.picture.text)")
    }

    /// Presses one key, or returns `false` while the forecast is missing.
    private mutating func answer(_ dialog: Dialog) async -> Bool {
        let text = console.picture.text
        if ["calculating", "not known yet"].contains(where: text.contains) {
            await console.send(.time(console.model.now + .milliseconds(50)))
            return false
        }
        let contents = dialog.contents
        hasNothingToDo = contents.action == nil && contents.rejection == nil
        var refuses = contents.needsAcceptance || !dialog.isReady
        // The shell refuses an unclear undo, where the console lets the user choose.
        if case .chooseRollback? = dialog.change { refuses = true }
        guard refuses || [.field, .accept].contains(dialog.focus) else {
            await console.press(.tab)
            return true
        }
        output += text.split(separator: "\n").map(String.init)
        await console.press(refuses ? .escape : .enter)
        return true
    }
}
