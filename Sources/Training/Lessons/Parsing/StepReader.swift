/// Parses a lesson's steps and its final question.
struct StepReader {
    func text(_ field: LessonField?) -> LessonText {
        field.map { $0.localized(in: $0.problems.languages) } ?? LessonText()
    }

    /// Parses the step at a position, counted from 1.
    func step(_ field: LessonField, number: Int) -> LessonStep {
        let keys = field.table(
            ["name", "text", "goal", "wrong", "hints", "solution", "explanation", "outcomes"],
            needed: ["text", "goal"]
        )
        var step = LessonStep()
        step.name = keys["name"]?.text ?? "step-\(number)"
        if step.name.contains(where: { !($0.isLetter || $0.isNumber || $0 == "-") }) {
            keys["name"]?.complain("a step name can contain only letters, digits and hyphens")
        }
        step.text = text(keys["text"])
        step.goal = ConditionReader.conditions(keys["goal"])
        step.goalLineInFile = (keys["goal"] ?? field).line
        if let goal = keys["goal"], step.goal.isEmpty {
            goal.complain("must have at least one condition")
        }
        step.wrongTurns = keys["wrong"]?.items.map(wrongTurn) ?? []
        step.hints = keys["hints"]?.items.map { text($0) } ?? []
        step.outcomes = keys["outcomes"]?.items.map(wrongTurn) ?? []
        step.explanation = text(keys["explanation"])
        if let solution = keys["solution"] {
            let solutions = solution.table(["docker", "keys"])
            step.solution.docker = LessonFile.lines(solutions["docker"])
            step.solution.keys = LessonFile.lines(solutions["keys"], asKeys: true)
            step.solution.dockerLineInFile = (solutions["docker"] ?? solution).line
            step.solution.keysLineInFile = (solutions["keys"] ?? solution).line
        }
        return step
    }

    private func wrongTurn(_ field: LessonField) -> WrongTurn {
        let keys = field.table(["when", "say", "try"], needed: ["when", "say", "try"])
        var turn = WrongTurn()
        turn.conditions = ConditionReader.conditions(keys["when"])
        turn.answer = text(keys["say"])
        turn.lines = LessonFile.lines(keys["try"])
        turn.lineInFile = field.line
        return turn
    }

    func question(_ field: LessonField) -> LessonQuestion {
        let keys = field.table(
            ["text", "answers", "then", "outcome", "explanation"],
            needed: ["text", "answers", "then", "outcome", "explanation"]
        )
        var question = LessonQuestion()
        question.text = text(keys["text"])
        question.answers = keys["answers"]?.items.map(answer) ?? []
        if let answers = keys["answers"] {
            if !(2...6).contains(question.answers.count) {
                answers.complain("must have two to six answers")
            }
            if question.answers.count(where: \.isRight) != 1 {
                answers.complain("exactly one answer must have right: true")
            }
        }
        question.lines = LessonFile.lines(keys["then"])
        question.outcome = ConditionReader.conditions(keys["outcome"])
        question.explanation = text(keys["explanation"])
        question.lineInFile = (keys["outcome"] ?? field).line
        return question
    }

    private func answer(_ field: LessonField) -> LessonQuestion.Answer {
        let keys = field.table(["text", "right", "reply"], needed: ["text", "reply"])
        var answer = LessonQuestion.Answer()
        answer.text = text(keys["text"])
        answer.isRight = keys["right"]?.flag ?? false
        answer.reply = text(keys["reply"])
        return answer
    }
}
