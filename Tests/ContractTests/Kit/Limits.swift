import Foundation
import Synchronization

/// The total time limit for all scripts: `SKEP_CONTRACT_MINUTES`, or unlimited by default.
///
/// A machine on which a real swarm is too slow for a comparison must not block the other tests.
enum Limits {
    /// The deadline, which is set when the first script reads it.
    static let end: ContinuousClock.Instant? = ProcessInfo.processInfo
        .environment["SKEP_CONTRACT_MINUTES"].flatMap(Double.init)
        .map { ContinuousClock.now + .seconds($0 * 60) }

    static var isTimeUp: Bool { end.map { ContinuousClock.now >= $0 } ?? false }

    /// A run stops after this many differences.
    ///
    /// Later ones would only repeat them, and each can cost a timeout.
    static let differences = 3
}

/// Prints each script's position to stderr once a minute.
///
/// The test runner's output is delayed, so a killed run would otherwise leave no trace.
final class Whereabouts: Sendable {
    static let shared = Whereabouts()

    private let locations = Mutex<[String: (location: String, since: ContinuousClock.Instant)]>([:])

    private init() {
        Thread.detachNewThread { [self] in
            while true {
                Thread.sleep(forTimeInterval: 60)
                report()
            }
        }
    }

    func enter(_ script: String, _ location: String) {
        locations.withLock { $0[script] = (location, .now) }
    }

    func leave(_ script: String) { locations.withLock { $0[script] = nil } }

    private func report() {
        let lines = locations.withLock { locations in
            locations.sorted { $0.key < $1.key }.map { script, at in
                "contract: \(script): \(at.location), for \((ContinuousClock.now - at.since).components.seconds) s\n"
            }
        }
        try? FileHandle.standardError.write(contentsOf: Data(lines.joined().utf8))
    }
}
