import Cells
package import Lessons

// For who learns, or looks whether a lesson can be learned, without a terminal.
extension ConsoleModel {
    /// How far the step has come that is open.
    package enum LessonStanding: Hashable, Sendable {
        case none, working, reached, question, answered, finished
    }

    package var lessonStanding: LessonStanding {
        switch lesson?.phase {
        case nil: .none
        case .working: .working
        case .reached: .reached
        case .question: .question
        case .answered: .answered
        case .finished: .finished
        }
    }

    /// The wrong turn that is answered now, by its place in the step.
    package var lessonWrongTurn: Int? { lesson?.wrongTurn }

    /// How the cluster stands to the goal.
    package var lessonVerdict: LessonVerdict { lesson?.verdict ?? LessonVerdict() }

    /// Whether the lesson does something by itself now.
    package var isLessonAtWork: Bool {
        lesson.map { $0.pending != nil || $0.playsSolution || $0.script.isActive } ?? false
    }

    /// Why the last line at the prompt could not be carried out.
    package var promptError: String? {
        if case .prompt(let prompt) = layer { prompt.error } else { nil }
    }

    /// Agrees to the box that is open, whatever it wants typed before.
    ///
    /// - Returns: what is to be done; `nil` if no box is open.
    package mutating func agree() -> [ConsoleEffect]? {
        guard case .dialog(var dialog) = layer, let cluster else { return nil }
        if let name = dialog.contents.confirmName {
            dialog.field = LineEditor(name)
            dialog.refresh(in: cluster)
        }
        dialog.markRead()
        dialog.focus = .accept
        layer = .dialog(dialog)
        return update(.input(.key(.enter)))
    }
}
