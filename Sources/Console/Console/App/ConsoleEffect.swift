package import Basics
package import ClusterSession
package import NodeCalls
package import Operations
package import Procedures
package import Reports
package import SwarmModel

/// Work that the console model asks its caller to perform, such as sending a request to the
/// cluster.
package indirect enum ConsoleEffect: Hashable, Sendable {
    /// Run the command and reply with ``ConsoleMessage/outcome(_:_:)``.
    case perform(AdmittedCommand, OperationID)
    /// Like `perform`, for a write that has options or needs checks.
    case send(ConfirmedWrite, OperationID)
    /// Deliver lines with ``ConsoleMessage/logLines(_:_:ended:)`` until closed.
    case openLogs(LogRequest, LogStreamID)
    case closeLogs(LogStreamID)
    /// Read the tasks' last lines and reply with ``ConsoleMessage/errorSample(_:_:)``.
    case sampleErrors([TaskID], LogStreamID)
    /// Load the object's Engine API JSON and reply with ``ConsoleMessage/json(_:_:)``.
    case loadJSON(ObjectReference)
    /// Load the JSON of the objects that make up a composite object, such as a stack.
    case loadParts(ObjectReference, [ObjectReference])
    /// Load the swarm's Engine API JSON and reply with ``ConsoleMessage/swarmJSON(_:)``.
    case loadSwarm
    /// Read the Compose files and reply with ``ConsoleMessage/stackPlan(_:_:)``.
    case planStack(StackCall, OperationID)
    /// Run a procedure and report with ``ConsoleMessage/run(_:_:)``.
    case run(AnyProcedure, OperationID)
    /// Like `run`, for the operation's stack plan.
    case deployStack(OperationID)
    /// Create an object from the file and reply with ``ConsoleMessage/outcome(_:_:)``.
    case createFromFile(FileObjectKind, name: String, path: String, OperationID)
    /// Open the spec in the user's editor and reply with ``ConsoleMessage/editedSpec(_:_:)``.
    case editSpec(ObjectReference)
    /// Open an existing file in the user's editor and report the result with a notice.
    case editFile(String)

    /// Attach the terminal to a command in the task's container.
    ///
    /// If `end` is set, that message is shown when the command exits, until the user presses a key.
    case openTerminal(TaskID, [String], end: String? = nil)
    /// Unlock the attached engine and reply with ``ConsoleMessage/outcome(_:_:)``.
    case unlock(key: String, OperationID)
    /// Look up a name in the embedded DNS server and reply with
    /// ``ConsoleMessage/nameAnswer(_:_:)``.
    case resolve(NameQuery)
    /// Compute a forecast and reply with ``ConsoleMessage/forecast(_:_:)`` until canceled.
    case forecast(ForecastRequest, ForecastID)
    /// Like `forecast`, for an operation that consists of several commands.
    case rehearse(Rehearsal)
    /// Like `forecast`, for the operation's stack plan.
    case rehearseDeployment(OperationID, ForecastID)
    case cancelForecast(ForecastID)
    /// Load the scheduler's report on a task and reply with ``ConsoleMessage/placement(_:_:)``.
    case askPlacement(PlacementQuestion)
    case setClock(ClockState)
    /// Advance a paused clock by one step.
    case step(ClockStep)
    /// Jump to another position in a recording.
    case seek(ReplaySeek)
    /// Rewind the cluster to a moment and reply with ``ConsoleMessage/outcome(_:_:)``.
    case branch(Moment, OperationID)
    /// Apply the named color theme and reply with ``ConsoleMessage/themeChanged(name:error:)``.
    case setTheme(String)
    /// Run a plugin in the background and report with ``ConsoleMessage/pluginOutput(_:_:status:)``.
    case runPlugin(PluginCall, OperationID)
    /// Stop a background plugin and its child processes.
    case stopPlugin(OperationID)
    /// Run a docker command line and report with ``ConsoleMessage/dockerOutput(_:_:status:)``.
    case runDocker(DockerCall, OperationID)
    /// Send the user's confirmation: the indices of the planned commands to apply.
    case confirmDocker(OperationID, agreed: [Int])
    /// Stop a running docker command line, such as one that follows logs.
    case stopDocker(OperationID)
    /// Stop a multi-step operation, with or without waiting for its current step.
    case stopWork(OperationID, awaitsStep: Bool)
    /// Like `run`, for a subcommand that prints its outcome on a page.
    ///
    /// ``stopWork(_:awaitsStep:)`` interrupts it.
    case runSubcommand(SubcommandCall, OperationID)
    case input(RunInput, to: OperationID)
    /// List the files that complete a word and reply with ``ConsoleMessage/paths(_:_:)``.
    case listPaths(String)
    /// List the options that complete a subcommand's last word, and reply as for `listPaths`.
    case listOptions([String])
    /// Rebuild the events before a time and reply with ``ConsoleMessage/pastEvents(_:)``.
    case loadPastEvents(until: Moment)
    /// Read the history and reply with ``ConsoleMessage/changes(_:)``.
    case loadChanges
    /// Write an incident report and reply with ``ConsoleMessage/saved(_:)``.
    case saveReport(IncidentReport.Request, destination: SaveDestination)
    /// Perform a lesson request and reply with ``LessonMessage/executed(_:rejection:)``.
    case lesson(LessonRequest)
    /// Load the list of lessons and reply with ``LessonMessage/listed(_:)``.
    case listLessons
    /// Query the nodes' engines and reply with ``ConsoleMessage/nodes(_:_:)`` until canceled.
    case askNodes(NodeCall, NodeCallID)
    case stopAsking(NodeCallID)
    /// Record that the user has followed all tips for new users, so they are not shown again.
    case hintsFollowed
    /// Save the table layouts for the next start.
    case remember(SavedLayouts)
    /// Reload the cluster state now.
    case refresh
    /// Redraw the whole terminal.
    case redraw
    /// Write a file and report its path with ``ConsoleMessage/saved(_:)``.
    case save(SavedText, destination: SaveDestination)
    /// Like `save`, for a picture of the screen. See ``SaveDestination/chosen(_:forcedBy:)``.
    case savePicture(SavedPicture, path: String, forcedBy: String?)
    /// Copy text to the terminal's clipboard.
    case copy(String)
    /// Open a URL in the user's browser, if one is available.
    case browse(String)
    /// Send a notification, because the user may be in another window.
    case notify(SafeText)
    case suspend
    /// Switch to another tab or cluster.
    ///
    /// ``ConsoleTabs`` handles the request.
    case tab(TabRequest)
    case quit
}
