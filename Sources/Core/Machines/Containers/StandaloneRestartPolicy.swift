import SwarmModel

/// The policy for restarting a container after it exits.
///
/// - Source: moby daemon/internal/restartmanager.
package struct StandaloneRestartPolicy: Hashable, Sendable {
    package enum Name: String, Sendable, CaseIterable {
        case no
        case always
        case onFailure = "on-failure"
        case unlessStopped = "unless-stopped"
    }

    private static let firstDelay = Duration.milliseconds(100)
    private static let longestDelay = Duration.seconds(60)
    /// The backoff resets after a container has run for this long.
    private static let steadyTime = Duration.seconds(10)

    package let name: Name
    /// The maximum retry count, or 0 for no limit.
    package let maximum: Int

    /// Parses a policy that has been validated.
    init(_ form: JSONValue?) {
        name = Name(rawValue: form?["Name"]?.text ?? "") ?? .no
        maximum = Int(form?["MaximumRetryCount"]?.integer ?? 0)
    }

    /// - Throws: 400 with Docker's message.
    static func check(_ form: JSONValue?) throws(EngineError) {
        let word = form?["Name"]?.text ?? ""
        let count = form?["MaximumRetryCount"]?.integer ?? 0
        guard word.isEmpty || Name(rawValue: word) != nil else {
            throw .wrong(
                "invalid restart policy: unknown policy '\(word)'; use one of 'no', 'always', "
                    + "'on-failure', or 'unless-stopped'"
            )
        }
        if count < 0 {
            throw .wrong("invalid restart policy: maximum retry count cannot be negative")
        }
        if count > 0, word != "on-failure" {
            throw .wrong(
                "invalid restart policy: maximum retry count can only be used with 'on-failure'"
            )
        }
    }

    /// Whether to restart a container that exited in this state.
    func restarts(_ run: ContainerRun) -> Bool {
        switch name {
        case .no: false
        case .always: true
        case .unlessStopped: !run.isStopped
        case .onFailure: run.exitCode != 0 && (maximum == 0 || run.restarts < maximum)
        }
    }

    /// Returns the delay before a restart, which doubles each time.
    static func delay(after last: Duration, ranFor time: Duration) -> Duration {
        if time >= steadyTime || last == .zero { return firstDelay }
        return min(last * 2, longestDelay)
    }
}
