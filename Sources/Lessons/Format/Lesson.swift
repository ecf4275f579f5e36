import Basics
package import SwarmModel

/// A lesson as its file has it: a cluster to begin with, and steps to reach goals in.
package struct Lesson: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// Teaches something new, step by step.
        case course
        /// A cluster in trouble, for who knows all that: a symptom, and what wins.
        case trouble
    }

    /// Short, without blanks: `secrets`.
    package var name = ""
    /// Its place in the list; `nil` = after all that have one.
    package var number: Int?
    package var kind = Kind.course
    package var title = LessonText()
    /// One sentence for the list.
    package var about = LessonText()
    package var minutes: Int?
    /// Codes of the languages that all its texts are in.
    package var languages: [String] = []
    /// What the learner brings along, as it would stand in a text: `docker service ls`, `s`.
    package var knows: [String] = []
    package var start = LessonStart()
    package var steps: [LessonStep] = []
    package var question: LessonQuestion?

    package init() {}
}

/// The cluster that a lesson begins with.
package struct LessonStart: Hashable, Sendable {
    /// The nodes of the swarm; none = there is no swarm yet.
    package var nodes: [NewNode] = []
    /// Host names of machines that are in no swarm.
    package var machines: [String] = []
    /// A catalogue of images, beside those that skep knows.
    package var images: String?
    /// What lies in the lesson's folder, by path.
    package var files: [LessonFileText] = []
    /// What happens before the learner sees the cluster.
    package var lines: [LessonLine] = []
    /// Cluster seconds in one of the wall.
    package var speed = 1.0
    package var seed: UInt64 = 1
    /// Where it stands in its file.
    package var lineInFile = 1

    package init() {}
}

/// A file in the lesson's folder.
package struct LessonFileText: Hashable, Sendable {
    package var path: String
    package var text: String

    package init(path: String, text: String) {
        self.path = path
        self.text = text
    }
}

/// Something that is done to the cluster: at the start, as a solution, or as a wrong turn.
package enum LessonLine: Hashable, Sendable {
    /// A line as a shell with docker takes it.
    case shell(String)
    /// What is typed behind the console's `:`.
    case console(String)
    /// Keys in the form of ``Key/sequence(_:)``.
    case keys(String)
    /// Cluster time passes.
    case wait(Duration)
}

/// One thing to reach.
package struct LessonStep: Hashable, Sendable {
    /// Unique in the lesson: progress is kept by it.
    package var name = ""
    /// What to reach, why, and whatever is new in it.
    package var text = LessonText()
    /// All must hold.
    package var goal: [LessonCondition] = []
    package var wrongTurns: [WrongTurn] = []
    /// From a nudge to nearly all.
    package var hints: [LessonText] = []
    package var solution = LessonSolution()
    /// What has happened, once it is reached.
    package var explanation = LessonText()
    /// Where the goal stands in its file.
    package var goalLineInFile = 1

    package init() {}
}

/// A way that leads elsewhere, and what a teacher says of it.
package struct WrongTurn: Hashable, Sendable {
    package var conditions: [LessonCondition] = []
    package var answer = LessonText()
    /// How a learner gets there.
    package var lines: [LessonLine] = []
    package var lineInFile = 1

    package init() {}
}

/// The same deed in docker's lines and in the console's keys.
package struct LessonSolution: Hashable, Sendable {
    package var docker: [LessonLine] = []
    package var keys: [LessonLine] = []
    package var dockerLineInFile = 1
    package var keysLineInFile = 1

    package init() {}
}

/// What the learner foretells at the end, before it happens.
package struct LessonQuestion: Hashable, Sendable {
    package struct Answer: Hashable, Sendable {
        package var text = LessonText()
        package var isRight = false
        /// What is said to who has chosen it.
        package var reply = LessonText()

        package init() {}
    }

    package var text = LessonText()
    package var answers: [Answer] = []
    /// What then happens.
    package var lines: [LessonLine] = []
    /// What can be seen of it.
    package var outcome: [LessonCondition] = []
    package var explanation = LessonText()
    package var lineInFile = 1

    package init() {}
}
