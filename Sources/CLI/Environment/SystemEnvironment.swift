import Basics
import ClusterSession
import Console
import ConsoleLoop
import Curses
import FoundationEssentials
import NodeAccess
import NodeCalls
import Procedures
import Stacks
import SwarmModel
import Synchronization
import Theming

/// The console's access to the local machine, including themes, files and Compose files.
final class SystemEnvironment: ConsoleEnvironment {
    let session: any ClusterSession
    /// The screen, or `nil` in a headless run.
    let screen: CursesScreen?
    /// Performs the actions of the open lesson.
    let stage: LessonStage?
    /// Custom lessons, or `nil` for the built-in lessons.
    private let library: LessonLibrary?
    /// The connections to the nodes' engines and containers.
    let engines: NodeEngines
    /// The detached shells that are still running in containers.
    let shells = DetachedExecs()
    /// Planned deployments that await the user's confirmation.
    private let planned = Mutex<[OperationID: StackRequest]>([:])
    /// The active theme, as the name or path that the user specified.
    private let activeTheme: Mutex<String>

    init(
        session: any ClusterSession,
        screen: CursesScreen?,
        theme: String,
        stage: LessonStage? = nil,
        library: LessonLibrary? = nil
    ) {
        self.library = library
        self.stage = stage
        activeTheme = Mutex(theme)
        self.session = session
        self.screen = screen
        engines = .ofUser(session)
    }

    func ask(_ call: NodeCall, report: @escaping @Sendable (NodeReply) -> Void) async {
        if case .shell(let number) = call { return await comeBack(toShell: number) }
        await engines.ask(call, report: report)
    }

    func lessons() async -> [LessonEntry] {
        LessonProgress.entries(of: (library ?? .own).lessons)
    }

    var themeName: String { activeTheme.withLock { $0 } }

    func useTheme(_ name: String) -> SafeText? {
        do throws(ThemeError) {
            screen?.use(theme: try ThemeLibrary.ofThisProgram.theme(named: name))
            activeTheme.withLock { $0 = name }
            return nil
        } catch {
            return SafeText(sanitizing: error.description)
        }
    }

    func remember(_ request: StackRequest, for operation: OperationID) {
        planned.withLock { $0[operation] = request }
    }

    /// Returns a planned deployment without removing it.
    func planned(by operation: OperationID) -> StackRequest? {
        planned.withLock { $0[operation] }
    }

    /// Removes and returns a planned deployment.
    func recall(_ operation: OperationID) -> StackRequest? {
        planned.withLock { $0.removeValue(forKey: operation) }
    }

    func browse(_ address: String) { Browser.show(address) }

    func repaint() { screen?.repaint() }

    func endHints() { HintProgress.remember() }

    func remember(_ memory: SavedLayouts) -> EngineError? { ViewFile.write(memory) }

    func run(
        _ call: PluginCall,
        report: @escaping @Sendable ([SafeText]) -> Void
    ) async -> Int32 {
        let process = PluginProcess(call: call)
        guard call.takesTerminal else {
            return await process.runBeside { lines in
                if !lines.isEmpty { report(lines.map { SafeText(sanitizing: $0) }) }
            }
        }
        let status = Mutex<Int32>(0)
        await screen?.runOutside { status.withLock { $0 = process.runOnTerminal() } }
        return status.withLock { $0 }
    }
}
