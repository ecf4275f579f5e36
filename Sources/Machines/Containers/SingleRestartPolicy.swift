import SwarmModel

/// When an engine starts a container again that has ended.
///
/// - Source: moby daemon/internal/restartmanager.
package struct SingleRestartPolicy: Hashable, Sendable {
    package enum Name: String, Sendable, CaseIterable {
        case no
        case always
        case onFailure = "on-failure"
        case unlessStopped = "unless-stopped"
    }

    private static let firstDelay = Duration.milliseconds(100)
    private static let longestDelay = Duration.seconds(60)
    /// A container that ran so long begins with the first delay again.
    private static let steadyTime = Duration.seconds(10)

    package let name: Name
    /// 0 = no limit.
    package let maximum: Int

    /// Reads a policy that was checked.
    init(_ form: JSONValue?) {
        name = Name(rawValue: form?["Name"]?.text ?? "") ?? .no
        maximum = Int(form?["MaximumRetryCount"]?.integer ?? 0)
    }

    /// - Throws: 400 in the engine's words.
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

    /// Whether a container that ended so is started again.
    func restarts(_ run: ContainerRun) -> Bool {
        switch name {
        case .no: false
        case .always: true
        case .unlessStopped: !run.isStopped
        case .onFailure: run.exitCode != 0 && (maximum == 0 || run.restarts < maximum)
        }
    }

    /// How long it waits: twice as long each time.
    static func delay(after last: Duration, ranFor time: Duration) -> Duration {
        if time >= steadyTime || last == .zero { return firstDelay }
        return min(last * 2, longestDelay)
    }
}
