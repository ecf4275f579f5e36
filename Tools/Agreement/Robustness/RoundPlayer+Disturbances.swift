import Foundation

extension RoundPlayer {
    /// Starts a disturbance, and returns the commands that end it.
    func disturb(_ disturbance: Disturbance, spareIsInUse: Bool) throws -> [String] {
        judge.conditions.hasFault = disturbance.isFault
        switch disturbance {
        case .none, .cronRun, .lostQuorum: return []
        case .backup: try judge.check(restoreBackup)
        case .pull, .prune, .exec:
            if let step = disturbance.command(in: setting) { try runner.perform(step.command) }
        case .slowLink:
            try runner.perform("touch slow-link")
            return ["rm slow-link"]
        case .registryOutage:
            try runner.perform(testbed.registryOutage.start)
            return [testbed.registryOutage.end]
        case .election:
            // Docker has no command for an election, but a leader that is demoted steps down.
            guard let leader = judge.cluster.nodes.first(where: \.isLeader)?.name,
                leader != testbed.cluster.entry
            else { return [] }
            let wait =
                "timeout 60 sh -c 'until docker node ls | grep -v \(leader) | grep -q Leader; do sleep 0.2; done'"
            try runner.perform("docker node demote \(leader) && \(wait)")
            return ["docker node promote \(leader)"]
        case .lostNode:
            let node = spareIsInUse ? setting.spare ?? setting.node : setting.node
            judge.conditions.lostNode = node
            try runner.perform(testbed.commandToLose(node))
            return testbed.commandToReturn(node).map { [$0] } ?? []
        }
        return []
    }

    /// Takes a backup and restores it onto an empty simulated swarm.
    private func restoreBackup() throws {
        let step = Disturbance.backupStep
        try judge.observe()
        let saved = judge.cluster
        let backup = try runner.perform(step.command)
        guard backup.exitCode == 0 else { return }
        let spare = "unix://$PWD/spare.sock"
        let serve = "skep serve --nodes 5 --state $(mktemp -d -p .) --listen \(spare)"
        runner.record(serve + " & spare=$!")
        let server = try runner.launch(serve, isRecorded: false)
        defer { server.send(SIGKILL) }
        let secret = "docker -H \(spare) secret create shop_password password.txt"
        try runner.perform("timeout 60 sh -c 'until \(secret) 2>/dev/null; do sleep 0.2; done'")
        // The spare swarm has no volumes, and lacks the lab's nodes.
        let restore = try runner.perform("skep restore -H \(spare) backup.tar --accept data")
        CheckTally.count(.restoreFails)
        guard restore.exitCode == 0 else {
            throw GuaranteeViolation(.restoreFails, by: step, restore.lastError)
        }
        let engine = EngineSocket(path: runner.shell.directory + "/spare.sock")
        try RestoredBackup(
            step: step,
            output: backup.output + restore.output,
            saved: saved,
            restored: ObservedCluster(stack: "shop", at: engine)
        ).check(against: judge)
        runner.record("kill $spare")
    }

    /// Ends the cluster's life with a recovery from the loss of the other managers.
    func loseQuorum() throws {
        guard let step = Disturbance.lostQuorum.command(in: setting) else { return }
        let entry = testbed.cluster.entry
        let services = judge.cluster.services.map(\.name)
        let others = judge.cluster.nodes.filter { $0.isManager && $0.name != entry }
        guard !others.isEmpty else { return }
        runner.isWatching = false
        for node in others { try runner.perform(testbed.commandToLose(node.name)) }
        try runner.perform(
            "timeout 60 sh -c 'while timeout 2 docker node ls -q; do sleep 0.2; done'"
        )
        let recovery = try runner.perform(step.command)
        guard recovery.exitCode == 0 else {
            throw GuaranteeViolation(.noProgress, by: step, recovery.lastError)
        }
        let recovered = try? ObservedCluster(stack: "shop", at: testbed.cluster.engine)
        guard recovered?.services.map(\.name) == services else {
            throw GuaranteeViolation(
                .falseSuccess,
                by: step,
                "the services are not listed afterward"
            )
        }
    }
}
