import Basics
import Cells
import ClusterSession
import Lessons
import Localization
import Reports
import SwarmModel

/// The open lesson.
struct LessonFeature: ConsoleFeature {
    fileprivate(set) var run: LessonRun?
    /// Why the learner is not in the class that they asked to join.
    fileprivate(set) var notJoined: LocalizedText?
    /// The keys and commands that the solutions used.
    fileprivate(set) var usedCommands: [String] = []
    /// Whether the last error changed since the goal was checked.
    fileprivate(set) var hasNewError = false
    /// Whether the key that is being handled comes from a solution.
    fileprivate(set) var isPressingKey = false

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.lesson(let message)): return model.handle(message)
        // A key press cancels the solution's keys, so that the user can take over.
        case .received(.input(.key)): model.lessons.run?.script = KeyScript()
        case .handled(let message):
            let needsCheck = message.isSnapshot || model.lessons.hasNewError
            model.lessons.hasNewError = false
            return (needsCheck ? model.followLesson() : []) + model.continueLesson()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.nextLessonStep }
}

// Handles lesson messages and tracks the learner's progress.
extension ConsoleModel {
    fileprivate mutating func handle(_ message: LessonMessage) -> [ConsoleEffect] {
        switch message {
        case .listed(let lessons):
            settings.lessons = lessons
            refreshText()
            return []
        case .begin(let lesson, let step):
            guard let snapshot = lessonContext, !lesson.steps.isEmpty else { return [] }
            self.lessons.run = LessonRun(lesson, step: step, in: snapshot, at: now)
            return followLesson()
        case .sent(let lesson, let step):
            toast("your trainer moved on to step \(step + 1)", .information)
            return [.tab(.attach("lesson:\(lesson):\(step)"))]
        case .moved(let address): return [.tab(.exchange(address))]
        case .notJoined(let reason):
            lessons.notJoined = reason
            return []
        case .refused(let text):
            noteForLesson(error: text)
            return []
        case .executed(let request, let rejection):
            guard lessons.run?.pending == request else {
                if let rejection {
                    toast(rejection, .warning)
                } else if case .write(let path) = request {
                    toast("saved to \(path)", .success)
                }
                return []
            }
            lessons.run?.pending = nil
            if let rejection {
                lessons.run?.playsSolution = false
                let nothing: LocalizedText = "nothing was done in this step yet"
                toast(rejection.string == nothing.english ? nothing.safe : rejection, .warning)
                return []
            }
            return handle(done: request)
        }
    }

    /// Records the error of the user's last request, which a lesson's goal can depend on.
    mutating func noteForLesson(error: String?) {
        guard let run = lessons.run, run.rejection != error else { return }
        lessons.run?.rejection = error
        lessons.hasNewError = true
    }

    /// The latest snapshot with the current time.
    ///
    /// An idle cluster sends no snapshots, but goals can depend on time.
    private var lessonContext: ClusterSnapshot? {
        guard let cluster = history.past?.present ?? cluster else { return nil }
        var snapshot = cluster.snapshot
        snapshot.now = cluster.now(at: now)
        return snapshot
    }

    private mutating func handle(done request: LessonRequest) -> [ConsoleEffect] {
        guard let run = lessons.run, let snapshot = lessonContext else { return [] }
        switch request {
        case .back, .undo:
            lessons.run?.phase = .working
            lessons.run?.rejection = nil
            if run.playsSolution { playSolution() }
        case .skip: return proceed(from: snapshot)
        case .happen, .note, .write: break
        }
        return followLesson()
    }

    /// Checks whether the goal is reached.
    ///
    /// This runs after every change in the cluster.
    fileprivate mutating func followLesson() -> [ConsoleEffect] {
        let time = now
        guard history.past == nil else {
            // Check again as soon as the user returns from the history.
            lessons.run?.due = time
            return []
        }
        guard lessons.run?.pending == nil, let snapshot = lessonContext else { return [] }
        guard lessons.run?.look(at: snapshot, now: time) == true, let run = lessons.run else {
            return []
        }
        return [.lesson(.note(step: run.step.name, of: run.lesson.name))]
    }

    /// The time of the lesson's next scheduled action.
    fileprivate var nextLessonStep: WallTime? {
        guard let lesson = lessons.run else { return nil }
        // No check runs in these states, so an overdue time would wake the console in a busy loop.
        let look = history.past == nil && lesson.pending == nil ? lesson.due : nil
        return [
            lesson.script.isActive ? lesson.script.due : nil, look,
            lesson.clock.nextTick(after: now),
        ].compactMap(\.self).min()
    }

    /// Refreshes the lesson panel and presses the next key of a solution that is playing.
    fileprivate mutating func continueLesson() -> [ConsoleEffect] {
        guard lessons.run != nil else { return [] }
        var effects: [ConsoleEffect] = []
        if let due = lessons.run?.due, now >= due { effects += followLesson() }
        let isTyping = takesText
        let speed = cluster?.snapshot.clock.speed ?? 1
        let (time, isSettled) = (now, hasSettled)
        let key = lessons.run?.script.take(
            at: time,
            isTyping: isTyping,
            isSettled: isSettled,
            speed: speed
        )
        if let key { effects += press(lessonKey: key) }
        let text = lessons.run.map { LessonStripText($0, in: self) }
        lessons.run?.lines = text?.lines ?? []
        let absence = lessons.notJoined.map {
            Line("not in the class: \($0)", .bad).wrapped(toWidth: max(10, size.columns - 2))
        }
        lessons.run?.feedback = (absence ?? []) + (text?.feedback ?? [])
        return effects
    }

    private mutating func press(lessonKey key: Key) -> [ConsoleEffect] {
        if case .dialog(var dialog) = layer {
            dialog.markRead()
            // In a lesson file, the first Tab or Right stays on the main button.
            let stays = [.tab, .right].contains(key) && dialog.focus == .accept && !dialog.hasMoved
            if stays { dialog.keepFocus() }
            layer = .dialog(dialog)
            if stays { return [] }
        }
        lessons.isPressingKey = true
        defer { lessons.isPressingKey = false }
        noteLessonWord(for: key)
        acceptedAt = nil
        return handle(.key(key))
    }

    /// Whether all work that was started by the previous keys has finished.
    private var hasSettled: Bool {
        if lateDialog != nil { return false }
        let isAsking: Bool = if case .dialog = layer { true } else { false }
        if isAsking { return true }
        let isRunning = docker.transcript.entries.contains {
            $0.status == nil && !$0.isStreaming && !$0.isStopped
        }
        let isPlanning = stacks.plans.values.contains { $0.plan == nil && $0.end == nil }
        return !isRunning && !isPlanning && operations.inFlight == 0
    }

    /// Records the key or command that a solution uses, such as `s` or `:scale`, to verify that the
    /// lesson teaches it.
    private mutating func noteLessonWord(for key: Key) {
        switch layer {
        case nil:
            guard let action = settings.keymap.action(for: key, on: surface),
                !action.contexts.contains(.list), key != .character(":"), key != .escape,
                key != .enter
            else { return }
            lessons.usedCommands.append(key.description)
        case .prompt(let prompt) where prompt.kind == .command && key == .enter:
            lessons.usedCommands.append(":" + prompt.editor.text)
        default: break
        }
    }
}

// The learner's actions in a lesson.
extension ConsoleModel {
    /// The reason that lesson actions are unavailable, or `nil` if they are available.
    private var whyNoLesson: LocalizedText? {
        guard let lesson = lessons.run else {
            return "no lesson is open; run skep learn to list the lessons"
        }
        return switch lesson.pending {
        case nil: nil
        case .happen?: "please wait: the scenario is still running"
        default: "please wait: preparing the cluster"
        }
    }

    /// Runs an action on the open lesson, or shows why the action is unavailable.
    mutating func withLesson(
        _ body: (inout ConsoleModel, LessonRun) -> [ConsoleEffect]
    ) -> [ConsoleEffect] {
        if let reason = whyNoLesson {
            remark(reason)
            return []
        }
        lessons.run?.isListening = false
        guard let run = lessons.run else { return [] }
        return body(&self, run)
    }

    private mutating func submit(_ request: LessonRequest) -> [ConsoleEffect] {
        lessons.run?.pending = request
        lessons.run?.script = KeyScript()
        return [.lesson(request)]
    }

    /// Makes the next key a lesson key.
    mutating func awaitLessonKey() -> [ConsoleEffect] {
        // This works while the lesson is busy, so that the learner can always quit.
        guard lessons.run != nil else { return withLesson { _, _ in [] } }
        lessons.run?.isListening = true
        return []
    }

    mutating func showHint() -> [ConsoleEffect] {
        withLesson { model, run in
            guard run.phase == .working, !run.step.hints.isEmpty else {
                model.remark("no hint is available")
                return []
            }
            model.lessons.run?.hints = run.hints % run.step.hints.count + 1
            model.lessons.run?.isSmall = false
            return []
        }
    }

    /// Plays the solution from the start of the step.
    mutating func showSolution() -> [ConsoleEffect] {
        withLesson { model, run in
            guard run.phase == .working || run.phase == .reached else {
                model.remark("no solution to show: the steps are finished")
                return []
            }
            guard !run.step.solution.isEmpty else {
                model.remark("this step has no solution")
                return []
            }
            model.lessons.run?.playsSolution = true
            // Viewing the solution after completing the step does not count as help.
            if run.phase == .working { model.lessons.run?.clock.isHelped = true }
            return model.submit(.back(to: run.began))
        }
    }

    /// Every step and its solution start on the dashboard, with the first service selected.
    private mutating func showFirstScreen() {
        layer = nil
        pages = PageStack(root: .dashboard(dashboardPage()))
        arrive()
    }

    private mutating func playSolution() {
        lessons.run?.playsSolution = false
        guard let run = lessons.run else { return }
        showFirstScreen()
        let solution = run.step.solution
        lessons.run?.script = KeyScript(
            solution.keys.isEmpty ? solution.docker : solution.keys,
            at: now
        )
    }

    mutating func undoInLesson() -> [ConsoleEffect] {
        withLesson { model, run in model.submit(.undo(since: run.began)) }
    }

    mutating func restartStep() -> [ConsoleEffect] {
        withLesson { model, run in
            model.lessons.run?.hints = 0
            return model.submit(.back(to: run.began))
        }
    }

    mutating func askToSkipStep() -> [ConsoleEffect] {
        withLesson { model, run in
            guard run.phase == .working else { return model.goOnInLesson() }
            model.lessons.run?.asksToSkip = true
            return []
        }
    }

    /// Applies the step's solution, if it has one, and advances to the next step.
    private mutating func skipStep() -> [ConsoleEffect] {
        withLesson { model, run in
            model.lessons.run?.clock.isHelped = true
            guard run.step.solution.docker.isEmpty else {
                return model.submit(.skip(step: run.index, from: run.began))
            }
            return model.lessonContext.map { model.proceed(from: $0) } ?? []
        }
    }

    /// Advances to the next step after the goal is reached.
    mutating func goOnInLesson() -> [ConsoleEffect] {
        // The learner need not watch the final scenario to its end.
        if case .happen? = lessons.run?.pending { lessons.run?.pending = nil }
        return withLesson { model, run in
            guard let snapshot = model.lessonContext else { return [] }
            switch run.phase {
            case .working:
                let key = model.settings.keymap.text(for: "lesson.keys")
                model.remark("the goal is not reached yet; to skip the step, press \(key), then k")
                return []
            case .reached: return model.proceed(from: snapshot)
            case .question:
                model.remark("press the number of an answer")
                return []
            case .answered:
                model.lessons.run?.phase = .finished
                model.lessons.run?.top = 0
                return []
            case .finished:
                guard let next = model.settings.lessons?.lesson(after: run.lesson.name) else {
                    model.remark("this was the last lesson; run skep learn to list all lessons")
                    return []
                }
                return [.tab(.exchange("lesson:\(next)"))]
            }
        }
    }

    private mutating func proceed(from snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        guard let run = lessons.run else { return [] }
        if !run.isLast {
            lessons.run?.begin(step: run.index + 1, in: snapshot, at: now)
            showFirstScreen()
            return followLesson()
        }
        lessons.run?.top = 0
        if run.lesson.question != nil {
            lessons.run?.phase = .question
            return []
        }
        lessons.run?.phase = .finished
        return [.lesson(.note(step: nil, of: run.lesson.name, took: run.clock.result))]
    }

    /// Selects an answer and runs the question's scenario.
    mutating func answerLesson(_ number: Int) -> [ConsoleEffect] {
        guard let run = lessons.run, let question = run.lesson.question,
            let snapshot = lessonContext,
            question.answers.indices.contains(number)
        else { return [] }
        lessons.run?.begin(step: run.index, in: snapshot, at: now)
        lessons.run?.phase = .answered(number)
        return [.lesson(.note(step: nil, of: run.lesson.name, took: run.clock.result))]
            + submit(.happen(question.lines))
    }
}

extension ConsoleModel {
    /// Handles a lesson key, or returns `nil` if the console should handle the key.
    mutating func handle(lessonKey key: Key) -> [ConsoleEffect]? {
        guard let run = lessons.run else { return nil }
        lessons.run?.isUnread = false
        if run.asksToSkip {
            lessons.run?.asksToSkip = false
            return key == .character("y") ? skipStep() : []
        }
        if run.isListening {
            lessons.run?.isListening = false
            switch key {
            case .character("s"): return showSolution()
            case .character("k"): return askToSkipStep()
            case .character("u"): return undoInLesson()
            case .character("a"): return restartStep()
            case .character("q"): return [.tab(.close)]
            case .character("c"):
                lessons.run?.clock.isShown.toggle()
                return []
            case .character("t"):
                lessons.run?.isSmall.toggle()
                return []
            case .function(2), .pageDown, .character(" "):
                turnLessonPage()
                return []
            case .escape: return []
            default: break
            }
        }
        if layer == nil, run.phase == .question, run.pending == nil,
            case .character(let symbol) = key, let number = symbol.wholeNumberValue, number > 0
        {
            return answerLesson(number - 1)
        }
        // Lesson keys also work in prompts and dialogs, where hints are needed most.
        guard layer != nil, let action = settings.keymap.action(for: key, on: surface),
            action.id.hasPrefix("lesson.")
        else { return nil }
        return perform(action, origin: key.description.safe)
    }

    private mutating func turnLessonPage() {
        guard let run = lessons.run else { return }
        let height = max(1, lessonTextRows(of: size).text)
        let next = run.top + height
        lessons.run?.top = next < run.lines.count ? next : 0
    }
}
