import Basics
package import SwarmModel

/// A parsed lesson, which consists of an initial cluster and steps with goals.
package struct Lesson: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// A tutorial that introduces a topic step by step.
        case course
        /// A troubleshooting challenge, which gives only a symptom and a goal.
        case trouble
    }

    /// A short name without spaces, such as `secrets`.
    package var name = ""
    /// The position in the lesson list.
    ///
    /// Lessons without a number come last.
    package var number: Int?
    package var kind = Kind.course
    package var title = LessonText()
    /// A one-sentence summary for the lesson list.
    package var about = LessonText()
    package var minutes: Int?
    /// The codes of the languages in which all texts are available.
    package var languages: [String] = []
    /// The commands and keys that the learner should already know, such as `docker service ls` or
    /// `s`.
    package var knows: [String] = []
    package var start = LessonStart()
    package var steps: [LessonStep] = []
    package var question: LessonQuestion?

    package init() {}
}

/// A lesson's initial cluster.
package struct LessonStart: Hashable, Sendable {
    /// The nodes of the swarm, or empty if there is no swarm yet.
    package var nodes: [NewNode] = []
    /// The hostnames of machines that are not in a swarm.
    package var machines: [String] = []
    /// An image catalog that extends the built-in catalog.
    package var images: String?
    /// The files in the lesson's directory.
    package var files: [LessonFileText] = []
    /// The actions that run before the learner sees the cluster.
    package var lines: [LessonLine] = []
    /// The simulation speed, in cluster seconds per real second.
    package var speed = 1.0
    package var seed: UInt64 = 1
    /// The line number in the lesson file.
    package var lineInFile = 1

    package init() {}
}

/// A file in the lesson's directory.
package struct LessonFileText: Hashable, Sendable {
    package var path: String
    package var text: String
}

/// An action on the cluster, used for setup, solutions and common mistakes.
package enum LessonLine: Hashable, Sendable {
    /// A shell command line that can use Docker.
    case shell(String)
    /// A console command, without the leading `:`.
    case console(String)
    /// Keystrokes in the format of ``Key/sequence(_:)``.
    case keys(String)
    /// A wait in cluster time.
    case wait(Duration)
}

/// One step of a lesson, with its goal.
package struct LessonStep: Hashable, Sendable {
    /// A name that is unique in the lesson and identifies the step in saved progress.
    package var name = ""
    /// The instructions, which explain the goal, its purpose and any new concepts.
    package var text = LessonText()
    /// The conditions that must all be true.
    package var goal: [LessonCondition] = []
    package var wrongTurns: [WrongTurn] = []
    /// The hints, from least to most specific.
    package var hints: [LessonText] = []
    package var solution = LessonSolution()
    /// The explanation shown after the goal is reached.
    package var explanation = LessonText()
    /// Other ways to reach the goal, each with the explanation that replaces `explanation`.
    package var outcomes: [WrongTurn] = []
    /// The line number of the goal in the lesson file.
    package var goalLineInFile = 1

    package init() {}
}

/// A common mistake or another way to reach the goal, and the feedback for it.
package struct WrongTurn: Hashable, Sendable {
    package var conditions: [LessonCondition] = []
    package var answer = LessonText()
    /// The actions that make the conditions true.
    package var lines: [LessonLine] = []
    package var lineInFile = 1

    package init() {}
}

/// A step's solution, both as Docker commands and as console keystrokes.
package struct LessonSolution: Hashable, Sendable {
    package var docker: [LessonLine] = []
    package var keys: [LessonLine] = []
    package var dockerLineInFile = 1
    package var keysLineInFile = 1

    package init() {}

    package var isEmpty: Bool { docker.isEmpty && keys.isEmpty }
}

/// The final question, in which the learner predicts an outcome before seeing it.
package struct LessonQuestion: Hashable, Sendable {
    package struct Answer: Hashable, Sendable {
        package var text = LessonText()
        package var isRight = false
        /// The feedback for choosing this answer.
        package var reply = LessonText()

        package init() {}
    }

    package var text = LessonText()
    package var answers: [Answer] = []
    /// The actions that run after the learner answers.
    package var lines: [LessonLine] = []
    /// The conditions that become true after `lines` have run.
    package var outcome: [LessonCondition] = []
    package var explanation = LessonText()
    package var lineInFile = 1

    package init() {}
}
