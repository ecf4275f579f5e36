import Basics
package import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel

/// Everything the console knows: what the cluster is like, which screens are open, and what the
/// user is about.
///
/// It changes by messages only, and what it wants done comes back as effects. It reads no clock:
/// send ``ConsoleMessage/time(_:)`` before other messages, and when ``nextWake`` has come.
package struct ConsoleModel: Sendable {
    package internal(set) var settings: ConsoleSettings
    /// The terminal's size, as it was last told.
    package internal(set) var size = Size(columns: 80, rows: 24)
    var now = WallTime(nanoseconds: 0)
    var cluster: ClusterState?
    var connection = ConnectionState.connected
    var pages = PageStack(root: .deck(DeckPage()))
    var layer: Layer?
    /// A question that came while somebody was typing, and when the last key was pressed.
    var lateDialog: Dialog?
    var lastInput = WallTime(nanoseconds: 0)
    var toasts = ToastQueue()
    var messages = MessageLog()
    var operations = OperationLog()
    var events = ClusterEventLog()
    var rollouts = RolloutTrackers()
    var plans: [OperationID: StackDeploymentState] = [:]
    var lookups: [NameQuery: Lookup] = [:]
    var pluginRuns: [OperationID: PluginRun] = [:]
    var transcript = DockerTranscript()
    var requestRuns: [OperationID: RequestRun] = [:]
    var forecasts = ForecastRequests()
    /// The forecast of the box that is open.
    var dialogForecast: DialogForecast?
    var whatIfs: [ForecastID: WhatIf] = [:]
    /// Whether this is a copy, made to see what a command would ask.
    var isTrial = false
    var placements: [PlacementQuestion: PlacementAnswer] = [:]
    var inquiry: PostMortemInquiry?
    var forwards = ForwardList()
    /// What was seen, and which moment of it is looked at; `nil` = the present.
    var pastBook = SnapshotHistory()
    var past: PastView?
    var drains: [NodeID: SafeDrain] = [:]
    /// The key or line that began each drain, and which drain waits for which answer.
    var drainOrigins: [NodeID: SafeText] = [:]
    var drainOperations: [OperationID: NodeID] = [:]
    /// The last rebalance, the key or line that began it, and the answer that it waits for.
    var rebalance: Rebalance?
    var rebalanceOrigin = SafeText()
    var rebalanceOperations: Set<OperationID> = []
    var background = BackgroundOperations()
    /// What was last found in the whole swarm.
    var checks = CheckMemory()
    /// Images, volumes and disks of the nodes.
    var storage = StorageMemory()
    /// Nodes that were told to drain, and still run something.
    var emptying: [NodeID: EmptyingNode] = [:]
    var reach = ReachMemory()
    /// Shells that were left running in containers.
    var shells: [LeftShell] = []
    var logs: [LogStreamID: LogBuffer] = [:]
    var nodeLogs = NodeLogs()
    /// What containers use, and who is asked for it.
    var usageBook = UsageBook()
    var usageWatch = UsageWatch()
    /// Whether anybody can see this console; it may be a tab behind others.
    private(set) var isSeen = true
    /// The stream of the deck's log pane, and whose lines it brings.
    var deckStream: (id: LogStreamID, service: ServiceID)?
    var commandHistory: [String] = []
    /// The cluster as it is shown while the picture is held.
    var frozen: FrozenScreen?
    /// The columns that the user has chosen, by the table's noun.
    var columnChoices: [String: [ColumnID]] = [:]
    /// How tables are arranged, for the next start.
    var memory: ViewMemory
    /// What the configuration said when it was last read.
    var configured: ConsoleSettings
    var mouse = MouseMemory()
    var hints: Hints
    /// The lesson that is open, and what its solutions have used.
    var lesson: LessonRun?
    package internal(set) var lessonWords: [String] = []
    /// The members of JSON lines that the user has chosen.
    var logFields: [String] = []
    var showsHeader = true
    var showsCrumbs = true
    /// What asked for the change in hand: a key, for the operation log.
    var origin = SafeText()
    var hasStarted = false
    /// What was said of ``tellOddities(of:)`` already.
    var toldUnreadable: [UnreadableObject] = []
    var toldCaution: String?
    var asksToQuit = false
    /// When a box was agreed to last.
    var acceptedAt: WallTime?
    private var nextStream = 1
    private var nextNodeCall = 1
    private(set) var statistics = ConsoleStatistics()

    package init(settings: ConsoleSettings) {
        self.settings = settings
        hints = Hints(areWanted: settings.showsHints)
        memory = settings.memory
        configured = settings
        columnChoices = Self.columnChoices(settings)
        pages = PageStack(root: .deck(deckPage()))
    }

    /// Takes something in that has happened; returns what is to be done about it.
    package mutating func update(_ message: ConsoleMessage) -> [ConsoleEffect] {
        Wording.$language.withValue(settings.language) { updated(by: message) }
    }

    private mutating func updated(by message: ConsoleMessage) -> [ConsoleEffect] {
        let before = memory
        let refusal = lesson?.refusal
        var effects = handle(message)
        if memory != before { effects.append(.remember(memory)) }
        openLateDialog()
        if message.mayMoveDrains {
            effects += stepDrains() + stepRebalance() + stepBackgroundOperations()
        }
        if message.isSnapshot || lesson?.refusal != refusal { effects += followLesson() }
        effects += continueLesson()
        effects += settleDocker()
        return effects + followUp()
    }

    /// Lists what is in sight, asks for what the screens tell of, and stops asking for the rest.
    mutating func followUp() -> [ConsoleEffect] {
        refreshLists()
        var effects = syncStreams()
        effects += syncReach()
        effects += syncNodeStorage()
        effects += syncUsage()
        effects += syncForecasts()
        effects += syncPostMortem()
        return effects
    }

    private mutating func handle(_ message: ConsoleMessage) -> [ConsoleEffect] {
        switch message {
        case .input(let event):
            // Who presses a key wants to go on alone.
            if case .key = event { lesson?.script = KeyScript() }
            return handle(event)
        case .lesson(let message): return handle(message)
        case .nodes(let id, let reply): return handle(id, reply)
        case .snapshot(let snapshot): return handle(snapshot)
        case .time(let time): handle(time)
        case .outcome(let id, let result): return handle(id, result)
        case .asked(let operation): handle(operation)
        case .logLines(let stream, let lines, let ended):
            let names = logNames
            if let buffer = nodeLogs.buffer(of: stream) {
                logs[buffer]?.add(lines, ended: false, at: now, names: names)
            } else {
                logs[stream]?.add(lines, ended: ended, at: now, names: names)
            }
        case .json(let reference, let text): handle(json: text, of: reference)
        case .swarmJSON(let text): handle(swarm: text)
        case .editedSpec(let reference, let edit): return handle(reference, edit)
        case .nameAnswer(let query, let answer): handle(query, answer)
        case .forecast(let id, let result): handle(id, result)
        case .placement(let question, let answer): handle(question, answer)
        case .stackPlan(let id, let result): return handle(id, plan: result)
        case .workProgress(let id, let lines, let ended): handle(id, progress: lines, ended: ended)
        case .pluginOutput(let id, let lines, let status):
            handle(plugin: id, lines, status: status)
        case .dockerOutput(let id, let pieces, let status):
            handle(docker: id, pieces, status: status)
        case .dockerAsks(let id, let question): return handle(docker: id, asks: question)
        case .themeChanged(let name, let error): handle(theme: name, error: error)
        case .themeWanted(let name): return [.setTheme(name)]
        case .notice(let words, let severity): toast(words, severity)
        case .saved(let outcome): handle(outcome)
        case .connection(let state): connection = state
        case .configured(let settings): handle(settings)
        case .misconfigured(let problem):
            toast("\(problem); what was read before holds", .failure)
        }
        return []
    }

    /// Nodes are asked for what is used only while somebody sees it.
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

    /// What guards look at, for the screen that is seen.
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
            isPast: past != nil || replay != nil,
            plan: shownPlan?.plan,
            isPluginAtWork: shownPluginRun.map { $0.run.status == nil } ?? false,
            drainPhase: shownDrainPhase,
            isRebalancing: rebalance?.phase.isOver == false,
            isStorageAtWork: storage.isAtWork,
            event: chosenEvent,
            whyNotStopped: whyNotStopped
        )
    }

    /// The cluster's own time now.
    ///
    /// Stands still while the picture is held.
    var clusterNow: Moment {
        frozen.map { $0.cluster.now(at: $0.wall) } ?? cluster?.now(at: now) ?? .zero
    }
}

/// How much work was done, for tests that hold the costs down.
struct ConsoleStatistics: Hashable, Sendable {
    /// Lists of rows that were made.
    var listBuilds = 0
    /// Objects that were looked at for all of them together.
    var rowsListed = 0
}

/// What lies over the screen and takes the keys.
indirect enum Layer: Sendable {
    case prompt(Prompt)
    case dialog(Dialog)
    case menu(Menu)
    case training(TrainingBar)
    case themes(ThemePicker)
}

/// The list of what can be done here.
struct Menu: Sendable {
    var index = 0
}
