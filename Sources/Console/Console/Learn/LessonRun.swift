package import Localization
package import Basics
import Cells
import ClusterSession
package import Lessons
import Reports
import SwarmModel

/// A request from a lesson that is handled outside the console model.
package enum LessonRequest: Hashable, Sendable {
    /// Records a completed step, or the whole lesson if `step` is `nil`.
    ///
    /// Includes the learner's time if the timer was shown.
    case note(step: String?, of: String, took: Duration? = nil)
    /// Rewinds the cluster to the given moment and continues from there.
    case back(to: Moment)
    /// Undoes the last change that was made since the given moment.
    case undo(since: Moment)
    /// Rewinds to the given moment and applies the step's solution.
    case skip(step: Int, from: Moment)
    /// Runs lines from the lesson file against the cluster, to show the outcome of a question's
    /// scenario.
    case happen([LessonLine])
    /// Saves the current cluster to the given path as the start of a new lesson.
    case write(String)
}

/// A message to a console that runs a lesson.
package enum LessonMessage: Sendable {
    case listed([LessonEntry])
    case begin(Lesson, step: Int)
    /// The trainer moved all learners to a step.
    case sent(lesson: String, step: Int)
    /// The learner whom a trainer watches has opened another lesson, at this address.
    case moved(to: String)
    /// Why the learner is not in the class, or `nil` after joining.
    case notJoined(LocalizedText?)
    /// A request completed, with the error if it failed.
    case executed(LessonRequest, rejection: SafeText?)
    /// A command that was run for the learner was rejected.
    case refused(String)
}

/// An open lesson and the learner's progress in it.
struct LessonRun: Sendable {
    enum Phase: Hashable, Sendable {
        case working, reached, question
        /// The index of the selected answer.
        case answered(Int)
        case finished
    }

    let lesson: Lesson
    private(set) var index: Int
    var phase = Phase.working
    private(set) var judge: LessonJudge
    private(set) var verdict = LessonVerdict()
    /// The index in the step's `wrongTurns` of the anticipated mistake that the learner has made,
    /// if any.
    private(set) var wrongTurn: Int?
    /// The index in the step's `outcomes` of the way in which the learner reached the goal, if any.
    private(set) var outcome: Int?
    var hints = 0
    /// Whether the next key confirms or cancels skipping the step.
    var asksToSkip = false
    /// Whether F2 was just pressed, so that the next key is a lesson key.
    var isListening = false
    /// Whether the lesson text is collapsed.
    var isSmall = false
    /// Whether the learner has not pressed a key since the step began.
    var isUnread = true
    /// The first visible line of the text.
    var top = 0
    /// The lesson's request that is in progress, such as a rewind.
    ///
    /// Lesson keys are unavailable until the request completes.
    var pending: LessonRequest?
    /// Whether to play the solution after the cluster is rewound to the start of the step.
    var playsSolution = false
    var script = KeyScript()
    /// The time at which to check the goal again, because its result can change without a new
    /// snapshot.
    var due: WallTime?
    /// The text, wrapped to the width of the lesson panel.
    var lines: [Line] = []
    /// The feedback on a mistake and the latest hint, which appear below the text.
    var feedback: [Line] = []
    /// The error from the learner's last command, or `nil` if the command succeeded.
    var rejection: String?
    var clock: LessonClock

    init(_ lesson: Lesson, step index: Int, in snapshot: ClusterSnapshot, at now: WallTime) {
        clock = LessonClock(startedAt: now)
        self.lesson = lesson
        self.index = min(max(0, index), max(0, lesson.steps.count - 1))
        judge = LessonJudge(from: snapshot)
        clock.isHelped = self.index > 0
    }

    var step: LessonStep { lesson.steps[index] }
    var began: Moment { judge.began.now }
    var isLast: Bool { index + 1 >= lesson.steps.count }

    /// Starts a step.
    ///
    /// Only changes after this snapshot count toward its goal.
    mutating func begin(step index: Int, in snapshot: ClusterSnapshot, at now: WallTime) {
        let old = self
        self = LessonRun(lesson, step: index, in: snapshot, at: now)
        isSmall = old.isSmall
        clock = old.clock
    }

    /// Checks the goal and the known mistakes against the snapshot.
    ///
    /// - Returns: Whether this check found the goal newly reached.
    mutating func look(at snapshot: ClusterSnapshot, now: WallTime) -> Bool {
        due = nil
        var pauses: [Duration?] = []
        switch phase {
        case .working:
            verdict = judge.judge(step.goal, in: snapshot, rejection: rejection)
            wrongTurn = nil
            // Judge every outcome each time, so that `once` does not miss a brief match.
            let step = step
            let outcomes = step.outcomes.map { judge.judge($0.conditions, in: snapshot).holds }
            if verdict.holds {
                outcome = outcomes.firstIndex(of: true)
                asksToSkip = false
                phase = .reached
                if isLast { clock.stop(at: now) }
                (hints, top) = (0, 0)
                return true
            }
            for (number, turn) in step.wrongTurns.enumerated() {
                let turnVerdict = judge.judge(turn.conditions, in: snapshot, rejection: rejection)
                pauses.append(turnVerdict.pause)
                if turnVerdict.holds {
                    wrongTurn = number
                    break
                }
            }
        case .answered:
            guard let question = lesson.question else { return false }
            verdict = judge.judge(question.outcome, in: snapshot)
        case .reached, .question, .finished: return false
        }
        pauses.append(verdict.pause)
        let clock = snapshot.clock
        if let pause = pauses.compactMap(\.self).min(), !clock.isPaused {
            due = now + pause / clock.speed
        }
        return false
    }
}
