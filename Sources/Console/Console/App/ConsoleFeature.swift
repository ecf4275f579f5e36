import Basics
import Reports
import SwarmStore

/// The state of one feature, and the function that updates it.
///
/// Declare the properties `fileprivate(set)`, so that only the feature's own file can change them.
/// Features share the rest of ``ConsoleModel``: the cluster, the pages, the dialog and the toasts.
protocol ConsoleFeature: Sendable {
    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect]
    /// The next time at which the feature needs an update without any input.
    static func nextWake(in model: ConsoleModel) -> WallTime?
}

extension ConsoleFeature {
    static func update(_: FeatureEvent, in _: inout ConsoleModel) -> [ConsoleEffect] { [] }
    static func nextWake(in _: ConsoleModel) -> WallTime? { nil }
}

/// An event that every feature receives.
enum FeatureEvent {
    /// A message has arrived, and the shared state has not changed yet.
    case received(ConsoleMessage)
    /// The first snapshot has arrived.
    case started(ClusterState)
    /// Objects have changed in the present, even if the user is viewing the history.
    case changed(StoreDifferences)
    /// The cluster was rewound to an earlier time.
    case rewound(ClusterState)
    /// The shared state reflects the message.
    case handled(ConsoleMessage)
    /// The pages are final, so start the requests that they need and cancel the others.
    case sync
}

extension ConsoleModel {
    /// The features, in the order in which they receive each event.
    static let features: [any ConsoleFeature.Type] = [
        WarningFeature.self, HistoryFeature.self, EmptyingFeature.self,
        // These can move the selection, which the later features follow.
        FindingsFeature.self, UrgencyFeature.self, UpdatesFeature.self, UpdateListFeature.self,
        LogFeature.self,
        DrainFeature.self, RebalanceFeature.self, BackgroundFeature.self, LessonFeature.self,
        DockerFeature.self, StackFeature.self, AccessFeature.self, ShellFeature.self,
        StorageFeature.self, UsageFeature.self, ForecastFeature.self, PostMortemFeature.self,
        ForwardFeature.self, NetworkFeature.self, PluginFeature.self, PromptFeature.self,
        PresenterFeature.self, ReplayFeature.self, TypingFeature.self, ErrorSampleFeature.self,
        ProbeFeature.self, DiagnosticsFeature.self, SubcommandFeature.self, ClaimFeature.self,
        IncidentFeature.self, InventoryFeature.self, FireDrillFeature.self, CrashFeature.self,
        DiskFeature.self, ChangeListFeature.self, StackRefreshFeature.self,
    ]

    /// Sends an event to every feature, and returns their effects.
    mutating func send(_ event: FeatureEvent) -> [ConsoleEffect] {
        Self.features.flatMap { $0.update(event, in: &self) }
    }
}
