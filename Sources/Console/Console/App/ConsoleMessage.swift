package import Basics
package import Cells
package import ClusterSession
package import DockerCommands
package import Localization
package import NodeCalls
package import Procedures
package import Reports
package import SwarmModel

/// An event that the console must process.
package indirect enum ConsoleMessage: Sendable {
    case input(InputEvent)
    /// The current cluster state.
    ///
    /// Send ``time(_:)`` first so that ages are correct.
    case snapshot(ClusterSnapshot)
    /// The result of a ``ConsoleEffect/perform(_:_:)``.
    case outcome(OperationID, Result<CommandOutcome, EngineError>)
    /// Another client in this process requested an operation.
    case asked(ExternalOperation)
    /// New lines from a log stream, and whether the stream has ended.
    case logLines(LogStreamID, [LogLine], ended: Bool)
    /// An object in Engine API format, or `nil` if it no longer exists.
    case json(ObjectReference, String?)
    /// The swarm object in Engine API format, or `nil` if it is unavailable.
    case swarmJSON(String?)
    /// The spec that the user edited, or the error that prevented editing.
    case editedSpec(ObjectReference, Result<SpecEdit, EngineError>)
    /// The user has closed the editor of a file.
    case editedFile(String, isChanged: Bool)
    /// The response from the embedded DNS server.
    case nameAnswer(NameQuery, Result<NameAnswer, EngineError>)
    /// The predicted result of a change that has not been applied yet.
    case forecast(ForecastID, Result<Forecast, EngineError>)
    /// The reason that a task is pending or was placed on its node.
    case placement(PlacementQuestion, Result<PlacementReport, EngineError>)
    /// The real time.
    ///
    /// Send it at ``ConsoleModel/nextWake`` and before every other message.
    case time(WallTime)
    /// The plan for a stack deployment.
    case stackPlan(OperationID, Result<StackPlanText, EngineError>)
    /// The progress of a procedure, or its outcome.
    case run(OperationID, RunEvent)
    /// A full or partial result of a ``ConsoleEffect/askNodes(_:_:)``.
    case nodes(NodeCallID, NodeReply)
    case lesson(LessonMessage)

    /// The files that complete a word at the prompt.
    case paths(String, [String])
    /// The events before the first snapshot, oldest first.
    case pastEvents([ClusterEvent])
    case changes(ChangeList)
    case errorSample(LogStreamID, ErrorSample)
    /// New output from a plugin, and its exit code once it exits.
    case pluginOutput(OperationID, [SafeText], status: Int32?)
    /// New output from a docker command line, and its exit code once it exits.
    case dockerOutput(OperationID, [ShellRun.Piece], status: Int32?)
    /// The changes that a docker command line will make if
    /// ``ConsoleEffect/confirmDocker(_:agreed:)`` confirms them.
    case dockerAsks(OperationID, DockerQuestion)
    /// A theme was applied, or failed to load with `error`.
    case themeChanged(name: String, error: SafeText?)
    /// Requests that a theme be applied, or reloaded because its definition changed.
    case themeRequested(String)
    case notice(SafeText, Severity)
    /// The result of a ``ConsoleEffect/save(_:destination:)``.
    case saved(SaveOutcome)
    case connection(ConnectionState)
    /// The user's configuration changed and was reloaded.
    case configured(ConsoleSettings)
    /// The changed configuration is invalid.
    ///
    /// The message includes the file and line.
    case misconfigured(SafeText)

    var isSnapshot: Bool { if case .snapshot = self { true } else { false } }
}

package enum Severity: Hashable, Comparable, Sendable {
    case information, success, warning, failure
}

/// Whether the cluster is reachable.
package enum ConnectionState: Hashable, Sendable {
    case connected
    /// The time at which the cluster became unreachable, and the reason to show the user.
    case lost(since: WallTime, reason: SafeText)
}

/// The plan for a stack deployment, as lines of text.
package struct StackPlanText: Hashable, Sendable {
    package enum Mark: Hashable, Sendable {
        case heading, added, removed, changed, same, warning
    }

    package struct Line: Hashable, Sendable {
        package var mark: Mark
        package var text: LocalizedText
        package init(_ mark: Mark, _ text: LocalizedText) {
            self.mark = mark
            self.text = text
        }
    }

    package var lines: [Line]
    /// Whether the deployment would make no changes.
    package var isEmpty: Bool
    /// New configs and secrets that would replace the ones whose files changed.
    package var successors: [String]
    /// The risks that the user accepts by confirming the plan.
    package var risks: [LocalizedText]

    package init(
        lines: [Line],
        isEmpty: Bool = false,
        successors: [String] = [],
        risks: [LocalizedText] = []
    ) {
        self.risks = risks
        self.lines = lines
        self.isEmpty = isEmpty
        self.successors = successors
    }
}

/// Identifies an operation, to match it with its result.
package struct OperationID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// Identifies an open log stream.
package struct LogStreamID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}
