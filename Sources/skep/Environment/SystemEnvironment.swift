import Basics
import ClusterSession
import Console
import ConsoleLoop
import Curses
import FoundationEssentials
import Reach
import StackDeployment
import SwarmModel
import Synchronization
import Theming

/// The machine that the console runs on: its themes, its files, and the stacks in them.
final class SystemEnvironment: ConsoleEnvironment {
    let session: any ClusterSession
    /// `nil` where nobody looks on.
    let screen: CursesScreen?
    /// What is done for a lesson.
    let stage: LessonStage?
    /// Lessons that are not the program's own.
    private let library: LessonLibrary?
    /// The way to nodes and into containers.
    let engines: NodeEngines
    /// What goes on in containers without a screen.
    let shells = LeftShells()
    /// Stacks that were read for a plan and wait for the user's word.
    private let planned = Mutex<[OperationID: StackRequest]>([:])
    /// What deployments had made when they failed.
    private let made = Mutex<[OperationID: (name: String, steps: [StackMade])]>([:])

    /// The theme in place, by the name or the path that it was asked for.
    private let worn: Mutex<String>

    init(
        session: any ClusterSession,
        screen: CursesScreen?,
        theme: String,
        stage: LessonStage? = nil,
        library: LessonLibrary? = nil
    ) {
        self.library = library
        self.stage = stage
        worn = Mutex(theme)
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

    var themeName: String { worn.withLock { $0 } }

    func useTheme(_ name: String) -> SafeText? {
        do throws(ThemeFailure) {
            screen?.use(theme: try ThemeLibrary.ofThisProgram.theme(named: name))
            worn.withLock { $0 = name }
            return nil
        } catch {
            return SafeText(sanitizing: error.description)
        }
    }

    func remember(_ request: StackRequest, for operation: OperationID) {
        planned.withLock { $0[operation] = request }
    }

    /// The stack of a plan, which stays remembered.
    func planned(by operation: OperationID) -> StackRequest? {
        planned.withLock { $0[operation] }
    }

    /// Hands a remembered stack out, once.
    func recall(_ operation: OperationID) -> StackRequest? {
        planned.withLock { $0.removeValue(forKey: operation) }
    }

    func remember(_ steps: [StackMade], of name: String, by operation: OperationID) {
        made.withLock { $0[operation] = (name, steps) }
    }

    /// Hands out what a deployment had made when it failed, once.
    func madeSteps(of operation: OperationID) -> (name: String, steps: [StackMade])? {
        made.withLock { $0.removeValue(forKey: operation) }
    }

    func browse(_ address: String) { Browser.show(address) }

    func repaint() { screen?.repaint() }

    func endHints() { HintMemory.remember() }

    func remember(_ memory: ViewMemory) -> EngineError? { ViewFile.write(memory) }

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
