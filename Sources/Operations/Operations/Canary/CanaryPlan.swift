import Basics
import SwarmModel

/// The steps of a canary release, and the conditions for passing a step.
package struct CanaryPlan: Hashable, Codable, Sendable {
    package struct Invalid: Error, Hashable, Sendable, CustomStringConvertible {
        package let description: String
    }

    /// How many of a service's tasks run the new release.
    struct Step: Hashable, Codable, Sendable {
        let count: Int
        let isPercent: Bool

        static let all = Step(count: 100, isPercent: true)
    }

    /// The service labels that declare a plan in a stack file.
    package static let stepsLabel = "skep.canary.steps"
    package static let bakeLabel = "skep.canary.bake"
    private static let longestBake = Duration.seconds(7 * 24 * 3_600)

    /// The steps before the last one, which is always 100%.
    private let partial: [Step]
    private let bakeMilliseconds: UInt32
    /// Whether a step waits for `skep rollout promote`.
    package let isManual: Bool
    /// Whether a step needs gates to pass.
    ///
    /// The gates are not stored, because skep never runs a command or requests a URL that it read
    /// from the cluster.
    package let hasGates: Bool
    /// Whether a step needs a probe with an error limit.
    ///
    /// Earlier releases do not store this.
    fileprivate(set) var hasProbe: Bool?

    package var bake: Duration { .milliseconds(bakeMilliseconds) }
    package var count: Int { partial.count + 1 }

    /// - Parameters:
    ///   - steps: A list such as `1,25%,100%`. The last step is added if it is missing.
    ///   - bake: How long each step must run without failures.
    ///   - hasGates: Whether commands or URLs must pass too.
    ///   - isManual: Whether to wait for a promotion even if there is a bake time or a gate.
    /// - Throws: An error that names the invalid value.
    package init(
        steps: String,
        bake: Duration? = nil,
        hasGates: Bool = false,
        isManual: Bool = false
    ) throws(Invalid) {
        var list: [Step] = []
        for part in steps.split(separator: ",", omittingEmptySubsequences: false) {
            // A space between two digits must not join them into one number.
            let text = part.split(separator: " ").joined(separator: " ").replacing(" %", with: "%")
            let isPercent = text.hasSuffix("%")
            guard let count = Int(text.dropLast(isPercent ? 1 : 0)),
                (1...(isPercent ? 100 : 1_000_000)).contains(count)
            else {
                throw Invalid(
                    description:
                        "invalid canary step \"\(text)\": use a number of replicas or a percentage, such as 1,25%,100%"
                )
            }
            let earlier = list.last { $0.isPercent == isPercent }
            guard count > (earlier?.count ?? 0), list.last != .all else {
                throw Invalid(
                    description:
                        "invalid canary steps \"\(steps)\": each step must be larger than the one before"
                )
            }
            list.append(Step(count: count, isPercent: isPercent))
        }
        guard (.zero...Self.longestBake).contains(bake ?? .zero) else {
            throw Invalid(description: "invalid bake time: use a duration of at most 168h")
        }
        partial = list.filter { $0 != .all }
        bakeMilliseconds = UInt32((bake ?? .zero) / .milliseconds(1))
        self.hasGates = hasGates
        self.isManual = isManual || (bake == nil && !hasGates)
    }

    /// The plan of a service that is updated at once, and is aborted with the canaries of its deployment.
    package static let immediate = CanaryPlan()

    private init() {
        partial = []
        bakeMilliseconds = 0
        isManual = false
        hasGates = false
    }

    /// Whether a user could have entered this plan, which decoding does not check.
    var isValid: Bool { (try? Self(steps: steps, bake: bake)) != nil }

    /// Whether the plan is an ordinary update, with nothing to wait for.
    var isEmpty: Bool { partial.isEmpty && bake == .zero && !hasGates }

    package func isLast(_ step: Int) -> Bool { step >= partial.count }

    /// The number of replicas that run the new release at a step.
    ///
    /// A percentage is rounded up, but leaves one old replica if there are several.
    package func replicas(at step: Int, of total: Int) -> Int {
        guard partial.indices.contains(step) else { return total }
        let count = partial[step].count
        guard partial[step].isPercent else { return min(count, total) }
        return min((total * min(count, 100) + 99) / 100, total > 1 ? total - 1 : total)
    }

    /// The first replica count that was probably meant as a percentage, because it leaves no old replica.
    package func oversizedStep(for total: Int) -> Int? {
        let counts = partial.filter { !$0.isPercent }.map(\.count)
        return counts.first { $0 > 1 && ($0 > total || ($0 == total && $0 == counts.first)) }
    }

    /// The steps for a sentence, in which `1,100%` would read as one number.
    package var stepsText: String { steps.replacing(",", with: " → ") }

    /// The steps as the user would write them.
    package var steps: String {
        (partial + [.all]).map { "\($0.count)\($0.isPercent ? "%" : "")" }.joined(separator: ",")
    }
}

/// The flags of `skep deploy` that control how a stack is rolled out.
package struct RolloutOptions: Hashable, Sendable {
    /// The value of `--gate` that makes each step wait for a promotion.
    package static let manualGate = "manual"

    /// The value of `--gate` that fails a canary step or an update on new errors in its logs.
    package static let logGate = "logs"

    /// The steps of an ordinary update.
    package static let noCanary = "100%"

    /// The canary steps, which override a service's label.
    package var steps: String?
    package var bake: Duration?
    /// Commands, URLs, ``logGate`` and ``manualGate``.
    package var gates: [String] = []
    /// Whether a probe has an error limit.
    package var hasProbe = false
    package var isOrdered = false
    package var isAtomic = false
    /// Whether to take over from another deployment of the stack that is still running.
    package var isForced = false
    /// Whether the user typed docker's command, which sends the file as it is.
    package var isVerbatim = false
    /// The risks that the user has accepted.
    package var accepted: [RiskAcceptance] = []
    /// The process that deploys.
    package var owner: OperationOwner?

    package init() {}

    /// Whether the deployment is a ``StackDeployment``.
    package var isStaged: Bool { isOrdered || isAtomic }
    package var automaticGates: [String] { gates.filter { $0 != Self.manualGate } }
    /// Whether there is a bake time, or a gate that only a canary can have.
    package var needsCanary: Bool { bake != nil || gates.contains(where: Self.needsCanary) }
    package static func needsCanary(gate: String) -> Bool { gate != logGate }

    /// Returns the canary plan for a service with these labels, or `nil` if it has none.
    package func canaryPlan(labels: [String: String]) throws(CanaryPlan.Invalid) -> CanaryPlan? {
        guard let steps = steps ?? labels[CanaryPlan.stepsLabel] else { return nil }
        var bake = bake
        let isOff = self.steps == Self.noCanary
        if bake == nil, !isOff, let text = labels[CanaryPlan.bakeLabel] {
            bake = GoDuration.parse(text)
            guard bake != nil else {
                throw .init(
                    description:
                        "invalid label \(CanaryPlan.bakeLabel)=\(text): use a duration, such as 2m"
                )
            }
        }
        var plan = try CanaryPlan(
            steps: steps,
            bake: bake,
            hasGates: !automaticGates.isEmpty,
            isManual: gates.contains(Self.manualGate)
        )
        if hasProbe { plan.hasProbe = true }
        return plan.isEmpty ? nil : plan
    }
}
