import Foundation
import Synchronization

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
