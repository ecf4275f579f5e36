import Foundation
import Synchronization

/// Turns Ctrl-C into an error, so that the scenarios stop their processes and their clusters.
package enum RunInterruption {
    private static let flag = Atomic(false)

    package static var isRequested: Bool { flag.load(ordering: .relaxed) }

    package static func handleSignals() {
        for number in [SIGINT, SIGTERM] {
            signal(number) { _ in RunInterruption.flag.store(true, ordering: .relaxed) }
        }
    }
}
