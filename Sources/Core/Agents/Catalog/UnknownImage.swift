/// Derives simulated behavior from an image's tag, for images that are not in the catalog.
package enum UnknownImage {
    /// Tags that are treated as missing in every repository that is not in the catalog.
    package static let missingTags = ["bad", "missing", "nope", "nonexistent", "does-not-exist"]

    static func isMissing(_ tag: String) -> Bool {
        missingTags.contains(tag) || tag.hasPrefix("no-such")
    }

    /// Returns the profile of a long-running service, unless the tag selects other behavior.
    ///
    /// Returns `nil` if the image does not exist.
    package static func profile(repository: String, tag: String) -> ImageProfile? {
        if isMissing(tag) { return nil }
        var profile = ImageProfile()
        profile.tag = tag
        profile.logs = plainLogs(repository + ":" + tag)
        apply(tag, to: &profile)
        // A process that exits by itself gets no stop signal.
        if !profile.exits.isEmpty { profile.logs.removeAll { $0.trigger == .stop } }
        return profile
    }

    private static func plainLogs(_ name: String) -> [LogRule] {
        [
            LogRule(
                trigger: .start(after: .zero),
                lines: [LogTemplate(lenient: name + " started on {{.Node.Hostname}}")]
            ),
            LogRule(
                trigger: .every(DurationRange(.seconds(15), .seconds(25)), after: .zero),
                lines: ["{{time HH:mm:ss}} still running, tick {{counter}}"]
            ),
            LogRule(trigger: .stop, lines: ["stopping"]),
        ]
    }

    static func apply(_ tag: String, to profile: inout ImageProfile) {
        switch tag {
        case "crash":
            profile.exits = [
                ExitRule(after: DurationRange(.milliseconds(900), .milliseconds(1_100)), code: 1)
            ]
        case "oneshot":
            profile.exits = [ExitRule(after: DurationRange(.seconds(4), .seconds(6)), code: 0)]
        case "slow":
            profile.start = DurationRange(.seconds(15))
        case "stubborn":
            profile.stop = DurationRange(.seconds(100_000))
        case "unhealthy":
            profile.healthCheck = check
            profile.health.isNeverHealthy = true
        case "healthy":
            profile.healthCheck = check
        case "flaky":
            profile.healthCheck = check
            profile.health.failure = .afterRequests(10)
        default:
            guard tag.hasPrefix("exit"), let code = UInt8(tag.dropFirst(4)) else { return }
            profile.exits = [ExitRule(after: DurationRange(.seconds(2)), code: Int32(code))]
        }
    }

    private static var check: ImageHealthCheck {
        var check = ImageHealthCheck(test: ["CMD", "healthy"])
        check.interval = .seconds(2)
        check.timeout = .seconds(3)
        check.retries = 2
        return check
    }
}
