import Cells
package import Lessons

// Supports running and verifying lessons without a terminal.
extension ConsoleModel {
    /// The status of the current step.
    package enum LessonStatus: Hashable, Sendable {
        case none, working, reached, question, answered, finished
    }

    package var lessonStatus: LessonStatus {
        switch lessons.run?.phase {
        case nil: .none
        case .working: .working
        case .reached: .reached
        case .question: .question
        case .answered: .answered
        case .finished: .finished
        }
    }

    /// The index of the anticipated mistake that the learner has made in this step, or `nil` if
    /// there is none.
    package var lessonWrongTurn: Int? { lessons.run?.wrongTurn }

    /// The index of the other way in which the learner reached the goal, or `nil` if there is none.
    package var lessonOutcome: Int? { lessons.run?.outcome }

    /// The keys and commands that the solutions used.
    package var usedLessonCommands: [String] { lessons.usedCommands }

    /// The result of the latest goal check.
    package var lessonVerdict: LessonVerdict { lessons.run?.verdict ?? LessonVerdict() }

    /// Whether a subcommand is running, which waits in real time.
    package var isRunningProcedure: Bool { operations.stoppable != nil }

    /// Whether the lesson is running an automatic action.
    package var isLessonAtWork: Bool {
        lessons.run.map { $0.pending != nil || $0.playsSolution || $0.script.isActive } ?? false
    }

    /// The error from the last command at the prompt.
    package var promptError: String? {
        if case .prompt(let prompt) = layer { prompt.error } else { nil }
    }

    /// Confirms the open dialog, entering the confirmation name if one is required.
    ///
    /// - Returns: The resulting effects, or `nil` if no dialog is open.
    package mutating func agree() -> [ConsoleEffect]? {
        guard case .dialog(var dialog) = layer, let cluster else { return nil }
        if let name = dialog.contents.confirmName {
            dialog.field = LineEditor(name)
            dialog.refresh(in: cluster)
        }
        dialog.markRead()
        dialog.focus = .accept
        dialog.keepFocus()
        layer = .dialog(dialog)
        return update(.input(.key(.enter)))
    }
}
