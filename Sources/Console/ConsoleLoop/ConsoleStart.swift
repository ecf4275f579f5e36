package import Cells
package import ClusterSession
package import Console
package import SwarmModel

/// The initial state and dependencies of a tab.
package struct ConsoleStart: Sendable {
    package var session: any ClusterSession
    package var environment: any ConsoleEnvironment
    package var settings: ConsoleSettings
    /// Notices to show first, such as problems that occurred while opening the cluster.
    package var notes: [String]
    /// Receives the session's data, the frames and the user's input.
    package var watcher: (any ConsoleWatcher)?
    /// Runs concurrently with the tab and posts messages until it is canceled.
    package var watch: @Sendable (@escaping ConsoleLoop.Post) async -> Void = { _ in }
    /// Prepares a tab with a simulated copy of this cluster.
    package var copy: @Sendable () async -> Result<ConsoleStart, EngineError> = {
        await SingleClusterOpener().open("")
    }
    /// Closes the session.
    ///
    /// Called once, after the tab is closed.
    package var end: @Sendable () async -> Void

    package init(
        session: any ClusterSession,
        environment: any ConsoleEnvironment,
        settings: ConsoleSettings,
        notes: [String] = [],
        end: @escaping @Sendable () async -> Void = {}
    ) {
        self.session = session
        self.environment = environment
        self.settings = settings
        self.notes = notes
        self.end = end
    }
}

/// Observes a running console in order to record it.
///
/// Its methods are called synchronously by the console and must not block.
package protocol ConsoleWatcher: Sendable {
    func saw(_ snapshot: ClusterSnapshot)
    func saw(_ lines: [LogLine])
    func typed(_ text: String)
    /// Reports the address of the screen that the tab shows.
    func viewed(_ address: String)
    func presented(_ presentation: Presentation, dialog: Grid?)
    /// Reports a frame and the name of the theme in which it is shown.
    func showed(_ grid: Grid, theme: String)
}

/// Opens clusters for new tabs while the console is running.
package protocol ClusterOpener: Sendable {
    /// Opens the cluster that the user specified.
    ///
    /// - Parameter message: an engine address, a Docker context, or one of skep's own clusters.
    /// - Returns: the initial state of the tab, or an error.
    func open(_ message: String) async -> Result<ConsoleStart, EngineError>
}

/// An opener that always fails, for a console that is limited to one cluster.
package struct SingleClusterOpener: ClusterOpener {
    package init() {}
    package func open(_ message: String) async -> Result<ConsoleStart, EngineError> {
        .failure(EngineError(status: 501, message: "other clusters cannot be opened here"))
    }
}
