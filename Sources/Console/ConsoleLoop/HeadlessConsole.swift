import Basics
package import Cells
package import ClusterSession
package import Console
import POSIX

/// A headless console that processes input sequentially.
///
/// It has its own clock, which advances only on request.
package struct HeadlessConsole {
    package private(set) var model: ConsoleModel
    private let session: any ClusterSession
    private let inbox = Inbox()
    private var runner: EffectRunner
    private var now = WallTime.now

    package init(
        session: any ClusterSession,
        environment: any ConsoleEnvironment,
        settings: ConsoleSettings = ConsoleSettings(),
        size: Size = Size(columns: 120, rows: 40)
    ) {
        self.session = session
        model = ConsoleModel(settings: settings)
        runner = EffectRunner(
            session: session,
            screen: NoScreen(size: size),
            environment: environment,
            inbox: TabInbox(inbox: inbox, tab: TabID(number: 0))
        )
        _ = model.update(.input(.resize(size)))
    }

    /// The frame that a terminal would show.
    package var picture: Grid { view(model, size: model.size) }

    /// Advances the clock and takes a new snapshot of the cluster.
    package mutating func pass(_ time: Duration = .seconds(1)) async {
        now = now + time
        await execute(model.update(.time(now)))
        await send(.snapshot(await session.snapshot()))
    }

    package mutating func send(_ message: ConsoleMessage) async {
        await execute(model.update(message))
    }

    package mutating func press(_ keys: Key...) async {
        for key in keys {
            await pass()
            await send(.input(.key(key)))
        }
    }

    /// Runs a `:` command and confirms any dialog that it opens.
    ///
    /// - Returns: the error message if the command was rejected.
    package mutating func run(line: String) async -> String? {
        await press(.character(":"))
        await send(.input(.paste(SafeText(sanitizing: line))))
        await press(.enter)
        if let error = model.promptError {
            await press(.escape)
            return error
        }
        if let effects = model.agree() { await execute(effects) }
        return nil
    }

    /// Performs effects and handles the resulting messages until none remain.
    private mutating func execute(_ effects: [ConsoleEffect]) async {
        var effects = effects
        repeat {
            let (batch, runner) = (effects, runner)
            self.runner = await withDiscardingTaskGroup(returning: EffectRunner.self) { group in
                var runner = runner
                for effect in batch { runner.execute(effect, in: &group) }
                return runner
            }
            effects = []
            for case .message(let message, _) in inbox.takeWaiting() {
                effects += model.update(message)
            }
        } while !effects.isEmpty
    }

    /// Cancels streams and other long-running tasks.
    package mutating func end() async {
        for task in runner.stop() { await task.value }
    }
}

/// A screen that discards all output.
private struct NoScreen: Screen {
    let size: Size
    var events: AsyncStream<InputEvent> { AsyncStream { nil } }
    func show(_ grid: Grid) {}
    func copy(_ text: String) {}
    func show(title: SafeText) {}
    func notify(_ message: SafeText) {}
    func suspend() {}
    func close() {}
}
