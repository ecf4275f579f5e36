import Basics
package import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel

/// The console's state: the cluster, the open screens and the user's current input.
///
/// The model changes only through messages and returns its side effects. It never reads a clock, so
/// send ``ConsoleMessage/time(_:)`` before other messages and at ``nextWake``.
package struct ConsoleModel: Sendable {
    package internal(set) var settings: ConsoleSettings
    /// The last reported terminal size.
    package internal(set) var size = Size(columns: 80, rows: 24)
    var now = WallTime(nanoseconds: 0)
    var cluster: ClusterState?
    var connection = ConnectionState.connected
    var pages = PageStack(root: .dashboard(DashboardPage()))
    var layer: Layer?
    /// A dialog that is deferred while the user types, and the time of the last key press.
    var lateDialog: Dialog?
    var lastInput = WallTime(nanoseconds: 0)
    var toasts = ToastQueue()
    var messages = MessageLog()
    var operations = OperationLog()
    var events = ClusterEventLog()
    var rollouts = RolloutTrackers()
    /// Whether this model is a temporary copy that `:whatif` uses to find the dialog a command
    /// would open.
    var isTrial = false
    /// The latest results of the cluster checks.
    var checks = CheckCache()
    /// Whether this console is visible, rather than in a background tab.
    private(set) var isSeen = true
    /// The user's chosen columns, by table name.
    var columnChoices: [String: [ColumnID]] = [:]
    /// The table layouts to save for the next start.
    var memory: SavedLayouts
    /// The settings from the last time the configuration was loaded.
    var configured: ConsoleSettings
    var mouse = MouseState()
    var hints: Hints
    var showsHeader = true
    var showsCrumbs = true

    /// The key that started the current change, for the operation log.
    var origin = SafeText()
    var hasStarted = false
    var asksToQuit = false
    /// The operations that depend on the other tabs, which quitting would also end.
    var workInOtherTabs: [LocalizedText] = []
    var hasUnsavedClusterInOtherTabs = false
    /// The time at which a dialog was last confirmed.
    var acceptedAt: WallTime?
    private var nextStream = 1
    private var nextNodeCall = 1
    private(set) var statistics = ConsoleStatistics()

    // MARK: - Features

    var access = AccessFeature()
    var background = BackgroundFeature()
    var errorSample = ErrorSampleFeature()
    var stackRefresh = StackRefreshFeature()
    var probe = ProbeFeature()
    var claims = ClaimFeature()
    var diagnostics = DiagnosticsFeature()
    var changeList = ChangeListFeature()
    var docker = DockerFeature()
    var drains = DrainFeature()
    var emptying = EmptyingFeature()
    var findings = FindingsFeature()
    var crashes = CrashFeature()
    var fireDrill = FireDrillFeature()
    var forecasts = ForecastFeature()
    var forwards = ForwardFeature()
    var history = HistoryFeature()
    var inventory = InventoryFeature()
    var disks = DiskFeature()
    var lessons = LessonFeature()
    var logs = LogFeature()
    var networks = NetworkFeature()
    var plugins = PluginFeature()
    var postMortem = PostMortemFeature()
    var presenter: PresenterFeature
    var promptHistory = PromptFeature()
    var rebalances = RebalanceFeature()
    var replaying: ReplayFeature
    var shells = ShellFeature()
    var stacks = StackFeature()
    var storage = StorageFeature()
    var subcommands = SubcommandFeature()
    var typing = TypingFeature()
    var updateList = UpdateListFeature()
    var updates = UpdatesFeature()
    var urgency = UrgencyFeature()
    var usage = UsageFeature()
    var warnings = WarningFeature()

    package init(settings: ConsoleSettings) {
        self.settings = settings
        hints = Hints(areEnabled: settings.showsHints)
        memory = settings.memory
        replaying = ReplayFeature(follows: settings.followsRecording)
        presenter = PresenterFeature(isOn: settings.isPresenting)
        configured = settings
        columnChoices = Self.columnChoices(settings)
        pages = PageStack(root: .dashboard(dashboardPage()))
    }

    /// Processes a message and returns the resulting effects.
    package mutating func update(_ message: ConsoleMessage) -> [ConsoleEffect] {
        Wording.$language.withValue(settings.language) { updated(by: message) }
    }

    private mutating func updated(by message: ConsoleMessage) -> [ConsoleEffect] {
        let before = memory
        var effects = send(.received(message))
        effects += handle(message)
        if memory != before { effects.append(.remember(memory)) }
        openLateDialog()
        effects += send(.handled(message))
        return effects + followUp()
    }

    /// Refreshes the visible lists, starts the requests that the screens need, and cancels the
    /// rest.
    mutating func followUp() -> [ConsoleEffect] {
        refreshLists()
        return send(.sync)
    }

    private mutating func handle(_ message: ConsoleMessage) -> [ConsoleEffect] {
        switch message {
        case .input(let event): return handle(event)
        case .snapshot(let snapshot): return handle(snapshot)
        case .time(let time): handle(time)
        case .outcome(let id, let result): return handle(id, result)
        case .asked(let operation): handle(operation)
        case .json(let reference, let text): handle(json: text, of: reference)
        case .swarmJSON(let text): handle(swarm: text)
        case .editedSpec(let reference, let edit): return handle(reference, edit)
        case .editedFile(let path, true): toast("saved to \(path)", .success)
        case .editedFile(let path, false): toast("\(path) is unchanged", .information)
        case .run(let id, let event) where subcommands[id] == nil: handle(id, step: event)
        case .themeChanged(let name, let error): handle(theme: name, error: error)
        case .themeRequested(let name): return [.setTheme(name)]
        case .notice(let messages, let severity): toast(messages, severity)
        case .saved(let outcome): handle(outcome)
        case .connection(let state): connection = state
        case .configured(let settings): handle(settings)
        case .misconfigured(let problem):
            toast("\(problem); the previous configuration remains in effect", .failure)
        // Each of these messages is for one feature.
        case .dockerAsks, .dockerOutput, .forecast, .lesson, .logLines, .nameAnswer, .nodes,
            .placement, .pluginOutput, .run, .stackPlan, .paths, .pastEvents, .changes,
            .errorSample:
            break
        }
        return []
    }

    /// Sets the console's visibility.
    ///
    /// Nodes are polled for resource usage only while it is visible.
    mutating func setSeen(_ isSeen: Bool) -> [ConsoleEffect] {
        guard isSeen != self.isSeen else { return [] }
        self.isSeen = isSeen
        return syncUsage()
    }

    mutating func takeStreamID() -> LogStreamID {
        defer { nextStream += 1 }
        return LogStreamID(number: nextStream)
    }

    mutating func takeNodeCallID() -> NodeCallID {
        defer { nextNodeCall += 1 }
        return NodeCallID(number: nextNodeCall)
    }

    mutating func countBuild(of list: RowList) {
        statistics.listBuilds += 1
        statistics.rowsListed += list.looked
    }

    /// The state that determines which actions are available on the current screen.
    var situation: ActionContext { situation(in: cluster) }

    func situation(in cluster: ClusterState?) -> ActionContext {
        ActionContext(
            cluster: cluster,
            isReadOnly: settings.isReadOnly,
            connection: connection,
            selection: selection,
            isAboutMarks: table?.marks.isEmpty == false,
            marksOthers: table.map {
                !$0.marks.isEmpty && $0.marks != Set([selection].compactMap(\.self))
            }
                ?? false,
            isPast: history.past != nil || replay != nil,
            plan: shownPlan?.plan,
            isPluginAtWork: shownPluginRun.map { $0.run.status == nil } ?? false,
            drainPhase: shownDrain.map { $0.isActive ? $0.runner.phase : .done },
            isRebalancing: rebalances.last?.isActive == true,
            isStorageAtWork: storage.memory.isAtWork,
            event: chosenEvent,
            stopRejection: stopRejection,
            claim: selectedClaim,
            subcommand: shownSubcommand?.run,
            maintenanceStatus: shownMaintenance,
            problem: selectedProblem,
            loggedService: loggedService
        )
    }

    /// The current cluster time.
    ///
    /// It does not advance while the display is frozen.
    var clusterNow: Moment {
        history.frozen.map { $0.cluster.now(at: $0.wall) } ?? cluster?.now(at: now) ?? .zero
    }
}

/// Work counters for performance tests.
struct ConsoleStatistics: Hashable, Sendable {
    /// The number of row lists built.
    var listBuilds = 0
    /// The total number of objects examined to build the lists.
    var rowsListed = 0
}

/// An overlay that receives the keyboard input.
indirect enum Layer: Sendable {
    case prompt(Prompt)
    case dialog(Dialog)
    case menu(Menu)
    case training(TrainingBar)
    case themes(ThemePicker)
}

/// The menu of actions for the current screen.
struct Menu: Sendable {
    /// The list is fixed, so that a change in the cluster cannot move another action under the cursor.
    let actions: [Action]
    var index = 0
}
