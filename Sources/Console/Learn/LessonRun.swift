package import Basics
import Cells
import ClusterSession
package import Lessons
import SwarmModel

/// What a console that teaches wants done beside it.
package enum LessonWish: Hashable, Sendable {
    /// Remember that a step was reached; `nil` = the whole lesson.
    ///
    /// With the time that a learner took who has looked at the clock.
    case note(step: String?, of: String, took: Duration? = nil)
    /// Make a moment the present again; time goes on from there.
    case back(to: Moment)
    /// Take the last thing back that was done since a moment.
    case undo(since: Moment)
    /// Go back to a moment, and do these lines.
    case skip(step: Int, from: Moment)
    /// Let something happen to the cluster.
    case happen([LessonLine])
    /// Write the cluster as it is as the start of a lesson; the file's path.
    case write(String)
}

/// What a console that teaches is told.
package enum LessonMessage: Sendable {
    case listed([LessonEntry])
    case begin(Lesson, step: Int)
    /// The trainer sends everybody to a step.
    case sent(lesson: String, step: Int)
    /// A wish was carried out, or why it could not be.
    case carriedOut(LessonWish, refusal: SafeText?)
    /// Something that was done for the learner was refused.
    case refused(String)
}

/// A lesson at this console, and how far the learner has come.
struct LessonRun: Sendable {
    enum Phase: Hashable, Sendable {
        case working, reached, question
        /// The number of the answer that was chosen.
        case answered(Int)
        case finished
    }

    let lesson: Lesson
    private(set) var index: Int
    var phase = Phase.working
    private(set) var judge: LessonJudge
    private(set) var verdict = LessonVerdict()
    /// The wrong turn that the learner has taken, while it is one.
    private(set) var wrongTurn: Int?
    var hints = 0
    /// Whether the next key is one of the strip's.
    var isListening = false
    /// Whether the text makes room for the screen.
    var isSmall = false
    /// The first line of the text in sight.
    var top = 0
    /// What is being carried out: keys wait for it.
    var pending: LessonWish?
    /// Whether the solution is to be played once the cluster is back where the step began.
    var playsSolution = false
    var script = KeyScript()
    /// When time alone may have changed the verdict.
    var due: WallTime?
    /// The text as it fits the strip.
    var lines: [Line] = []
    /// What the learner's last command was refused with; `nil` if it was not.
    var refusal: String?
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

    /// Goes on to a step; everything since then counts for it.
    mutating func begin(step index: Int, in snapshot: ClusterSnapshot, at now: WallTime) {
        let old = self
        self = LessonRun(lesson, step: index, in: snapshot, at: now)
        isSmall = old.isSmall
        clock = old.clock
    }

    /// Looks at the cluster as it is now.
    ///
    /// - Returns: whether the goal has just been reached.
    mutating func look(at snapshot: ClusterSnapshot, now: WallTime) -> Bool {
        due = nil
        var pauses: [Duration?] = []
        switch phase {
        case .working:
            verdict = judge.judge(step.goal, in: snapshot, refusal: refusal)
            wrongTurn = nil
            if verdict.holds {
                phase = .reached
                if isLast { clock.stop(at: now) }
                (hints, top) = (0, 0)
                return true
            }
            for (number, turn) in step.wrongTurns.enumerated() {
                let turnVerdict = judge.judge(turn.conditions, in: snapshot, refusal: refusal)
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
