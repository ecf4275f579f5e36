/// A violation, and the rounds on one cluster that led to it.
package struct RobustnessFinding: Sendable {
    let violation: GuaranteeViolation
    var scenario: RobustnessScenario
    var script: [String]

    package var signature: String { violation.signature }
    package var guarantee: String { violation.check.guarantee }

    /// Returns the same violation in the simplest scenario that still shows it.
    package func simplified(binary: String) -> RobustnessFinding {
        RobustnessScenario.simplifications.reduce(self) { finding, simplify in
            guard !finding.scenario.rounds.isEmpty else { return finding }
            var simpler = finding.scenario
            simplify(&simpler)
            guard "\(simpler)" != "\(finding.scenario)" else { return finding }
            let found = ScenarioResult(of: simpler, binary: binary).findings
            return found.first { $0.signature == signature } ?? finding
        }
    }

    /// The line for the list of expected failures, followed by what the judge saw.
    package var summary: String { "\(signature): \(scenario)\n    \(violation.detail)" }

    package var report: String {
        var header = scenario
        header.rounds = []
        header.history = []
        return """
            \(signature): \(violation.detail)
              To see its trace, run: make robustness SCENARIO='\(scenario)'
              To reproduce it by hand, start `make robustness-cluster SCENARIO='\(header)'`, and run:
            \(script.map { "    \($0)" }.joined(separator: "\n"))
            """
    }
}

/// The outcome of playing a scenario with one skep binary.
package struct ScenarioResult: Sendable {
    package private(set) var findings: [RobustnessFinding] = []
    /// The reasons why rounds could not be judged, such as an engine that did not start.
    package private(set) var errors: [String] = []
    package private(set) var pairs: Set<OperationPair> = []
    package private(set) var trace: [String] = []

    /// Plays the rounds in turn.
    ///
    /// A round that violates a guarantee or leaves the cluster unhealthy is the last on its cluster,
    /// and the next round starts a new one.
    package init(of scenario: RobustnessScenario, binary: String) {
        if !scenario.history.isEmpty { playHistory(of: scenario, binary: binary) }
        var rounds = scenario.rounds[...]
        while !rounds.isEmpty, !RunInterruption.isRequested {
            play(&rounds, of: scenario, binary: binary)
        }
    }

    private mutating func play(
        _ rounds: inout ArraySlice<ScenarioRound>,
        of scenario: RobustnessScenario,
        binary: String
    ) {
        let count = rounds.count
        var player: RoundPlayer?
        withCluster(of: scenario, binary: binary) { runner, played in
            let current = RoundPlayer(runner)
            player = current
            var isReusable = try current.deployStack()
            while isReusable, let round = rounds.popFirst() {
                played.rounds.append(round)
                try current.play(round)
                isReusable = current.isReusable
            }
        }
        // Without a stack, the round still counts as played, so that the scenario ends.
        if rounds.count == count { rounds.removeFirst() }
        pairs.formUnion(player?.pairs ?? [])
    }

    /// A history ends at its first violation, after which the judge's model is wrong.
    private mutating func playHistory(of scenario: RobustnessScenario, binary: String) {
        withCluster(of: scenario, binary: binary) { runner, played in
            let player = HistoryPlayer(runner, seed: scenario.stackSeed)
            for action in scenario.history where runner.violations.isEmpty {
                played.history.append(action)
                try player.play(action)
            }
        }
    }

    /// Starts a cluster for `body`, which adds what it plays to an empty scenario.
    private mutating func withCluster(
        of scenario: RobustnessScenario,
        binary: String,
        _ body: (StepRunner, inout RobustnessScenario) throws -> Void
    ) {
        var played = scenario
        played.rounds = []
        played.history = []
        var runner: StepRunner?
        do {
            let shell = try TestShell(for: scenario, binary: binary)
            defer { shell.close() }
            let current = try StepRunner(shell)
            defer { current.killProcesses() }
            runner = current
            try body(current, &played)
        } catch {
            errors.append("\(error), in '\(played)'")
        }
        var signatures: Set<String> = []
        for (violation, script) in runner?.violations ?? []
        where signatures.insert(violation.signature).inserted {
            findings.append(
                RobustnessFinding(violation: violation, scenario: played, script: script)
            )
        }
        trace += ["# \(played)"] + (runner?.trace ?? [])
    }
}
