import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Identifies a forecast request so that its result can be matched to it.
package struct ForecastID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// A forecast request and its result.
struct ForecastEntry: Sendable {
    let askedAt: WallTime
    /// The version of the store at the time of the request.
    let version: UInt64
    var isAsked = true
    /// The time that the forecast took to compute.
    var cost = Duration.zero
    var forecast: Forecast?
    var risks: [Risk] = []
    var failing: ExistingFailures?
    var error: EngineError?

    var warnings: [Risk] { risks.filter(\.needsWarning) }

    /// Whether one of the ``warnings`` reports the same risk, possibly with more detail.
    func warns(of risk: Risk) -> Bool {
        // The warning about an obstacle names its service only in the text.
        (warnings + (forecast?.obstacles ?? []).map { Risk($0) }).contains {
            $0.cause == risk.cause && $0.service == risk.service
        }
    }

    mutating func show(_ forecast: Forecast, of cluster: ClusterState?) {
        self.forecast = forecast
        guard let cluster else { return }
        risks = Risk.all(
            in: forecast,
            before: cluster.store,
            inventories: cluster.inventories
        )
        failing = ExistingFailures(besides: forecast, in: cluster)
    }
}

/// The forecasts for the open screens.
struct ForecastRequests: Sendable {
    private(set) var entries: [ForecastID: ForecastEntry] = [:]
    private var nextNumber = 1

    subscript(_ id: ForecastID) -> ForecastEntry? { entries[id] }

    var nextID: ForecastID { ForecastID(number: nextNumber) }

    /// Returns an ID for a request whose result is kept elsewhere.
    mutating func takeID() -> ForecastID {
        defer { nextNumber += 1 }
        return nextID
    }

    mutating func ask(_ id: ForecastID, at now: WallTime, version: UInt64) {
        nextNumber = id.number + 1
        entries[id] = ForecastEntry(askedAt: now, version: version)
    }

    mutating func handle(
        _ id: ForecastID,
        _ result: Result<Forecast, EngineError>,
        in cluster: ClusterState?,
        at now: WallTime
    ) {
        entries[id]?.isAsked = false
        if let entry = entries[id] { entries[id]?.cost = now - entry.askedAt }
        switch result {
        case .success(let forecast):
            entries[id]?.show(forecast, of: cluster)
        case .failure(let error): entries[id]?.error = error
        }
    }

    /// Removes all forecasts except the given ones.
    ///
    /// - Returns: The IDs of the removed forecasts that were still in progress, in ascending order.
    mutating func keep(_ desired: Set<ForecastID>) -> [ForecastID] {
        let gone = entries.keys.filter { !desired.contains($0) }.sorted()
        return gone.filter { entries.removeValue(forKey: $0)?.isAsked == true }
    }
}

/// A dialog's latest forecast request, and the previous forecast to show in the meantime.
struct DialogForecast: Sendable {
    var id: ForecastID
    /// The forecast to show until the latest request completes.
    var shown: ForecastID?
    /// The changes and input that the forecast is for.
    ///
    /// A new forecast is requested when either differs.
    let changes: [Change]
    let input: String
}
