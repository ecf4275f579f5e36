import Basics
package import Cells
package import ClusterSession
package import Console

/// A console without a terminal: what is typed is done, one thing after the other.
///
/// Its time is its own: it goes on when somebody says so.
package struct UnseenConsole {
    package private(set) var model: ConsoleModel
    private let session: any ClusterSession
    private let inbox = Inbox()
    private var runner: EffectRunner
    private var now = WallTime.current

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

    /// What a terminal would show.
    package var picture: Grid { view(model, size: model.size) }

    /// Lets time pass, and has a look at the cluster.
    package mutating func pass(_ time: Duration = .seconds(1)) async {
        now = now + time
        await carryOut(model.update(.time(now)))
        await send(.snapshot(await session.snapshot()))
    }

    package mutating func send(_ message: ConsoleMessage) async {
        await carryOut(model.update(message))
    }

    package mutating func press(_ keys: Key...) async {
        for key in keys {
            await pass()
            await send(.input(.key(key)))
        }
    }

    /// Carries out what is typed behind the colon, and agrees to what it asks.
    ///
    /// - Returns: why it could not be carried out.
    package mutating func run(line: String) async -> String? {
        await press(.character(":"))
        await send(.input(.paste(SafeText(sanitizing: line))))
        await press(.enter)
        if let error = model.promptError {
            await press(.escape)
            return error
        }
        if let effects = model.agree() { await carryOut(effects) }
        return nil
    }

    /// Carries effects out, and takes in what came of them until nothing more comes.
    private mutating func carryOut(_ effects: [ConsoleEffect]) async {
        var effects = effects
        repeat {
            let (batch, runner) = (effects, runner)
            self.runner = await withDiscardingTaskGroup(returning: EffectRunner.self) { group in
                var runner = runner
                for effect in batch { runner.carryOut(effect, in: &group) }
                return runner
            }
            effects = []
            for case .message(let message, _) in inbox.takeWaiting() {
                effects += model.update(message)
            }
        } while !effects.isEmpty
    }

    /// Ends what goes on for ever.
    package mutating func end() async {
        for task in runner.stop() { await task.value }
    }
}

/// Shows nothing to nobody.
private struct NoScreen: Screen {
    let size: Size
    var events: AsyncStream<InputEvent> { AsyncStream { nil } }
    func show(_ grid: Grid) {}
    func copy(_ text: String) {}
    func show(title: SafeText) {}
    func notify(_ words: SafeText) {}
    func suspend() {}
    func close() {}
}
