import Basics
package import ClusterSession
import Localization
package import Operations
import POSIX
package import Reports
package import SwarmModel
package import SwarmStore

/// A forecast with its warnings and its summary, as all subcommands report it.
package struct ExpectedResult {
    package let forecast: Forecast
    private let risks: [Risk]
    package let verdict: (message: String, severity: Finding.Severity?)
    private let store: Store
    private let failing: ExistingFailures

    package var warnings: [Risk] { risks.filter(\.needsWarning) }
    package var summary: String { "expected result: \(verdict.message)" }

    /// Names the services that are already failing, if it gets a progress line.
    package init(
        _ forecast: Forecast,
        before store: Store,
        inventories: NodeInventories = [:],
        _ progress: (any FrontEnd)? = nil
    ) {
        self.forecast = forecast
        self.store = store
        risks = Risk.all(in: forecast, before: store, inventories: inventories)
        let response = ForecastResponse(forecast, warnings: risks, before: store)
        verdict = (response.text.english, response.severity)
        let cluster = ClusterState(ClusterSnapshot(of: store, now: store.now), receivedAt: .now)
        failing = ExistingFailures(besides: forecast, in: cluster)
        if let text = failing.text() { progress?.note(text.english) }
    }

    /// Computes a forecast for a command that works without one.
    ///
    /// If the forecast fails, this prints that the result is unknown and returns `nil`.
    package init?(
        before store: Store,
        inventories: NodeInventories = [:],
        _ progress: any FrontEnd,
        _ compute: () async throws(EngineError) -> Forecast
    ) async {
        progress.show("computing the forecast", changes: [])
        do {
            self.init(try await compute(), before: store, inventories: inventories, progress)
        } catch {
            progress.warn("The expected result is unknown: \(error.message)")
            return nil
        }
    }

    /// The JSON object that `what-if` prints, and that other commands print as `Expected`.
    package func json(question: String, rejection: String? = nil) -> JSONValue {
        [
            "Question": .string(question), "Answer": .string(verdict.message),
            "Severity": .string(verdict.severity?.rawValue ?? "well"),
            "Refusal": .refusal([rejection].compactMap(\.self) + forecast.rejections),
            "Basis": .string(forecast.basis.rawValue),
            "Seconds": .seconds(forecast.duration),
            "IsSettled": .bool(forecast.isSettled),
            "Obstacles": .strings(forecast.obstacles.map(\.message)),
            "Warnings": .array(risks.map(Self.warning)),
            "AlreadyFailing": .strings(failing.names),
            "Services": .array(forecast.services.map(Self.service)),
            "Tasks": .array(forecast.replicas.map { Self.task($0, in: store) }),
            "Managers": [
                "Before": Self.managers(forecast.managersBefore),
                "After": Self.managers(forecast.managersAfter),
            ],
        ]
    }

    private static func warning(_ warning: Risk) -> JSONValue {
        [
            "Kind": .string(kind(of: warning.cause)),
            "Service": warning.service.map { .string($0) } ?? .null,
            "Message": .string(warning.message),
        ]
    }

    /// The released names of the causes that a forecast can have.
    private static func kind(of cause: Risk.Cause) -> String {
        switch cause {
        case .blocked: "blocked"
        case .nodeDown: "node"
        case .secondWriter: "writers"
        case .downtime, .outage, .scaledToZero, .removed: "downtime"
        case .rejected: "rejected"
        case .unknown, .image: "unknown"
        case .quorum: "quorum"
        case .leader: "leader"
        case .data: "data"
        case .pending: "pending"
        case .failing: "failing"
        case .unreplaced: "unreplaced"
        case .ineligible: "ineligible"
        case .update, .release, .operation: "update"
        case .job, .rerun: "job"
        case .socket: "socket"
        case .port: "port"
        case .unreachable: "unreachable"
        }
    }

    private static func service(_ outlook: Forecast.ServiceOutcome) -> JSONValue {
        [
            "Name": .string(outlook.name), "Before": .number("\(outlook.before)"),
            "Lowest": .number("\(outlook.lowest)"), "After": .number("\(outlook.after)"),
            "SecondsBelow": .seconds(outlook.below),
            "Update": outlook.update.map { .string($0.rawValue) } ?? .null,
        ]
    }

    private static func task(_ task: Forecast.Replica, in store: Store) -> JSONValue {
        func name(_ node: NodeID?) -> JSONValue {
            node.map { .string(store.node($0)?.displayName ?? $0.description) } ?? .null
        }
        let (outcome, reason): (String, String) =
            switch task.outcome {
            case .running: ("running", "")
            case .stopped: ("stopped", "")
            case .waiting(let reason): ("waiting", reason)
            case .underWay(let state): ("under way", state.word)
            case .failing(let error), .failed(let error): ("failing", error)
            case .complete: ("complete", "")
            }
        return [
            "Name": .string(task.name), "From": name(task.from), "To": name(task.to),
            "Outcome": .string(outcome), "Reason": .string(reason),
            "SecondsAfter": task.after.map { .seconds($0) } ?? .null,
        ]
    }

    private static func managers(_ managers: ManagersSummary) -> JSONValue {
        [
            "Total": .number("\(managers.total)"), "Reachable": .number("\(managers.reachable)"),
            "HasQuorum": .bool(managers.hasQuorum), "Tolerance": .number("\(managers.tolerance)"),
        ]
    }
}
