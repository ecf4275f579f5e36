/// One variant of a ``UserAction`` in a round, with its options and its goals.
package struct RobustnessAction: Sendable {
    let operation: UserAction
    let variant: String
    let subjects: [ShopService]
    /// The steps that give the action something to do when it is the first of a round.
    let prepare: @Sendable (inout RoundSetting) -> [ShellStep]
    let step: @Sendable (inout RoundSetting) -> ShellStep

    init(
        _ operation: UserAction,
        _ variant: String,
        on subjects: [ShopService] = ShopService.subjects,
        after prepare: @escaping @Sendable (inout RoundSetting) -> [ShellStep] = { _ in [] },
        step: @escaping @Sendable (inout RoundSetting) -> ShellStep
    ) {
        (self.operation, self.variant, self.subjects) = (operation, variant, subjects)
        (self.prepare, self.step) = (prepare, step)
    }

    var name: String { "\(operation.rawValue).\(variant)" }

    static let all =
        deployments + canaries + rollouts + stackChanges + nodeChanges + dataChanges + otherClients
    static let operations = Set(all.map(\.operation)).sorted { $0.rawValue < $1.rawValue }

    /// Examples of all the shell commands that scenarios can run.
    package static var commands: [String] {
        var setting = RoundSetting(residents: [.db], spare: "node2", speed: 20)
        let steps =
            all.flatMap { $0.prepare(&setting) + [$0.step(&setting)] }
            + Disturbance.allCases.compactMap { $0.command(in: setting) }
        return (steps + steps.flatMap(\.cancel)).flatMap { [$0.command, $0.dryRun, $0.resume] }
            .compactMap(\.self)
    }

    private static let deployments: [Self] = [
        Self(.deploy, "release") { $0.deployNewRelease() },
        Self(.deploy, "detached") {
            $0.release()
            return $0.deploy("--detach --pull-first --message release", .mustSucceed)
        },
        Self(.deploy, "unchanged") {
            $0.deploy(planned: "--prune --with-registry-auth", "--wait", .waits, .mustSucceed)
        },
        Self(.deploy, "migration") {
            $0.addMigration()
            // Swarm pauses an update whose task exits within the monitor period, even with 0.
            $0.file.edits["SETUP_TIME"] = "1"
            return $0.deploy("--wait", .waits, .mustSucceed)
        },
        Self(.deploy, "config", on: [.web]) {
            let options = "--renew --rules stack --resolve-image changed"
            return $0.deploy(planned: options, "--wait", .waits, .mustSucceed)
                .with { step in
                    step.edit = "echo '# edited' >>site.conf"
                    // As with docker, this option keeps an image that another client has set.
                    for service in ShopService.subjects { step.goals[.release(service)] = nil }
                }
        },
        Self(.deploy, "checked") {
            $0.release()
            let index = "$(\($0.file.assignments)skep plan -q --no-forecast -c stack.yml shop)"
            return $0.deploy("--wait --check-index \(index)", .waits, .mustSucceed)
        },
        Self(.deploy, "crash", on: [.web]) {
            $0.release("crash")
            return $0.deploy("--wait", .waits)
        },
        Self(.timer, "unchanged") {
            let deploy = $0.deploy()
            return deploy.with {
                $0.command = "for run in 1 2 3; do sleep 0.5; \(deploy.command); done"
                $0.dryRun = nil
            }
        },
        Self(.staged, "ordered") {
            $0.release()
            $0.addMigration()
            return $0.staged(planned: "--ordered").adding(.mustSucceed).listed(
                as: "deployment/shop"
            )
        },
        Self(.staged, "atomic") {
            $0.release()
            return $0.staged(planned: "--ordered", "--atomic").adding(.mustSucceed)
        },
        Self(.staged, "crash", on: [.web]) {
            $0.release("crash")
            return $0.staged("--atomic").adding(.rollsBackOnFailure)
        },
        Self(.staged, "failing-setup") {
            $0.release()
            $0.addMigration()
            $0.file.edits["SETUP_TIME"] = "\(10 * $0.speed)"
            $0.file.edits["SETUP_EXIT"] = "1"
            return $0.staged(planned: "--ordered", "--atomic").adding(.rollsBackOnFailure)
        },
    ]

    private static let canaries: [Self] = [
        Self(.canary, "manual") { $0.manualCanary() },
        Self(.canary, "global", on: [.web]) {
            $0.file["AGENT"] = $0.file.newRelease()
            return $0.manualCanary()
        },
        Self(.canary, "more-replicas", on: [.web]) {
            $0.file["REPLICAS"] = "\($0.file.replicas + 2)"
            return $0.manualCanary()
        },
        Self(.canary, "passing") {
            $0.release()
            return $0.canary("--steps 1,50%,100% --bake 1s", "--gate true")
                .adding(.waits, .mustSucceed).listed(as: "canary/\($0.service)", "--gate true")
        },
        Self(.canary, "failing-command") {
            $0.release()
            return $0.failingCanary("--gate false")
        },
        Self(.canary, "failing-url", on: [.web]) {
            $0.release("errors")
            return $0.failingCanary("--gate $SITE")
        },
        Self(.canary, "failing-probe", on: [.web]) {
            $0.release("errors")
            return $0.failingCanary("--probe $SITE --probe-rate 10 --max-errors 0")
        },
        Self(.canary, "failing-job", on: [.web]) {
            $0.release()
            $0.file.edits["MIGRATE_EXIT"] = "1"
            return $0.failingCanary("--wait")
        },
        Self(.promote, "step", after: { [$0.manualCanary("--steps 1,50%,100%")] }) { setting in
            setting.rollout("rollout promote shop", .approves, .staysOpen, .mustSucceed)
                .with { $0.cancel = [setting.abort] }
        },
        Self(.promote, "full", after: { [$0.manualCanary()] }) { setting in
            setting.rollout("rollout promote shop --full", .approves, .mustSucceed)
                .with { $0.cancel = [setting.abort] }
        },
        Self(.abort, "canary", after: { [$0.manualCanary()] }) { setting in
            setting.abort.adding(.mustSucceed).with { $0.cancel = [setting.abort, setting.wait] }
        },
        Self(.wait, "update", after: { [$0.dockerRelease($0.file.newRelease())] }) { $0.wait },
        Self(
            .wait,
            "failing-gate",
            on: [.web],
            after: {
                $0.release()
                return [
                    $0.canary("--canary 1 --bake 5s --gate manual").adding(.leavesUpdateRunning)
                ]
            },
            step: { setting in
                setting.rollout("wait shop --gate false", .isGated, .resumesByWaiting)
                    .with { $0.cancel = [setting.abort] }
            }
        ),
    ]

    private static let rollouts: [Self] = [
        Self(.scale, "wait") {
            let (subject, count) = ($0.subject, $0.subject == .web ? $0.file.replicas + 1 : 1)
            return ShellStep("skep scale -q \($0.service)=\(count) --wait", .waits, .mustSucceed)
                .previewed(by: "skep what-if scale \($0.service) \(count)").with {
                    $0.goals = [.replicas(subject): "\(count)"]
                }
        },
        Self(.scale, "down", on: [.web]) {
            ShellStep("skep scale -q -d \($0.service)=2", .mustSucceed)
                .with { $0.goals = [.replicas(.web): "2"] }
        },
        Self(.deploy, "image") { $0.setImage("--wait") },
        Self(.deploy, "unresolved-image", on: [.web]) { $0.setImage("--wait --no-resolve-image") },
        Self(.deploy, "restart") {
            $0.rollout("rollout restart \($0.service) --wait", .waits).withDryRun
        },
        Self(.deploy, "label") {
            $0.rollout("label \($0.service) team=a").withDryRun
        },
        Self(.deploy, "environment") {
            $0.rollout("set env \($0.service) MODE=b --wait", .waits).withDryRun
        },
        Self(.undo, "service", after: { [$0.deployNewRelease()] }) { $0.undo($0.service) },
        Self(.undo, "stack", after: { [$0.deployNewRelease()] }) { $0.undo("shop") },
        Self(.undo, "all-at-once", after: { [$0.deployNewRelease()] }) {
            $0.undo("shop --all-at-once")
        },
        Self(.undo, "chosen", after: { [$0.deployNewRelease()] }) {
            $0.undo("\($0.service) --to 1").with { $0.traits = [] }
        },
        Self(
            .undo,
            "again",
            on: [.web],
            after: { [$0.deployNewRelease(), $0.undo($0.service), $0.deployNewRelease()] },
            step: { $0.undo("shop") }
        ),
        Self(
            .undo,
            "after-docker",
            on: [.web],
            after: { [$0.deployNewRelease(), $0.dockerRelease($0.file.newRelease())] },
            step: { $0.undo("shop") }
        ),
        Self(.pause, "update", after: { [$0.startSlowUpdate()] }) { $0.pause },
        Self(.resume, "update", after: { [$0.startSlowUpdate(), $0.pause] }) { setting in
            setting.resume.with { $0.cancel = [setting.resume] }.adding(.mustSucceed)
        },
        Self(.resume, "wait", after: { [$0.startSlowUpdate(), $0.pause] }) { setting in
            setting.rollout("rollout resume \(setting.service) --wait --timeout 10s").with {
                $0.cancel = [setting.resume]
            }
        },
        Self(.cleanup, "all") { _ in ShellStep("skep cleanup", .mustSucceed).withDryRun },
        // Like a cleanup, a run must leave the stack's services as they are.
        Self(.cleanup, "after-run", on: [.web]) {
            ShellStep("skep run \($0.service) -- true && skep cleanup")
        },
        Self(.cleanup, "records") { _ in
            ShellStep("skep cleanup --records history", .deletesHistory).withDryRun
        },
    ]

    private static let stackChanges: [Self] = [
        Self(.stop, "stack") { $0.stopStack },
        Self(.start, "stack", after: { [$0.stopStack] }) { $0.startStack },
        Self(.remove, "stack") { $0.removeStack },
    ]

    private static let nodeChanges: [Self] = [
        Self(.drain, "plain") {
            $0.drain("").adding(.mustSucceed, if: $0.residents.isEmpty)
                .previewed(by: "skep drain \($0.node) --dry-run")
        },
        Self(.drain, "in-place") {
            let options = (["--now"] + $0.stopsInPlace).joined(separator: " ")
            return $0.drain(options).adding(.mustSucceed).previewed(
                by: "skep drain \($0.node) \(options) --dry-run"
            )
        },
        Self(.safeDrain, "plain") {
            $0.drain("--safe").adding(.mustSucceed, if: $0.residents.isEmpty)
        },
        Self(.safeDrain, "accepting") {
            $0.drain("--safe --parallel 2 --accept data --accept constraint").adding(
                .acceptsDataLoss
            ).listed(as: "drain/\($0.node)")
        },
        Self(
            .activate,
            "paused",
            after: { [$0.docker("node update --availability pause \($0.node)")] },
            step: { $0.activate.adding(.mustSucceed) }
        ),
        Self(.maintenance, "in-place") {
            $0.maintenance($0.stopsInPlace).adding(.pinsData)
                .adding(.mustSucceed, if: $0.stopsInPlace.count == $0.residents.count)
        },
        Self(.maintenance, "failing") {
            $0.maintenance($0.stopsInPlace + ["--parallel 2"], command: "false").adding(.pinsData)
                .with { $0.resume = $0.resume?.replacing(" -- ", with: " --skip-command -- ") }
                // A dry run cannot predict that the user's command fails.
                .with { $0.dryRun = nil }
        },
        Self(.maintenance, "skipping") {
            $0.maintenance($0.stopsInPlace, command: "false").adding(.pinsData)
                .with { $0.resume = $0.resume?.replacing(" -- ", with: " --skip-node -- ") }
                .with { $0.dryRun = nil }
        },
        Self(.maintenance, "plain-drain") {
            $0.maintenance(["--plain-drain", "--accept constraint"])
        },
        Self(.role, "promote") { $0.changeRole("promote", to: "manager") },
        Self(.role, "demote") { $0.changeRole("demote", to: "worker") },
        Self(.rebalance, "service", after: { unbalance($0) }) { rebalance(" " + $0.service) },
        Self(.rebalance, "all", after: { unbalance($0) }) { _ in rebalance("") },
    ]

    private static func unbalance(_ setting: RoundSetting) -> [ShellStep] {
        guard setting.residents.isEmpty else { return [] }
        return ["drain", "active"].map {
            setting.docker("node update --availability \($0) \(setting.node)")
        }
    }

    private static func rebalance(_ argument: String) -> ShellStep {
        ShellStep("skep rebalance" + argument).withDryRun
    }

    private static let dataChanges: [Self] = [
        Self(.move, "away", on: ShopService.databases) {
            $0.moveVolume(to: $0.spare ?? $0.home).adding(.mustSucceed, if: $0.spare != nil)
        },
        Self(.move, "options", on: ShopService.databases) {
            $0.moveVolume(to: $0.spare ?? $0.home, "--from \($0.home) --ignore-binds ")
                .listed(as: "volume-move/\($0.service)")
        },
        Self(
            .move,
            "back",
            on: ShopService.databases,
            after: { [$0.moveVolume(to: $0.spare ?? $0.home)] },
            step: { $0.moveVolume(to: $0.node) }
        ),
        Self(.volumeBackup, "stopped", on: ShopService.databases) {
            $0.backUpVolume().adding(.mustSucceed)
        },
        Self(.volumeBackup, "live", on: ShopService.databases) {
            $0.backUpVolume("--live --no-clobber --node \($0.home)")
        },
        Self(.volumeRestore, "replace", on: ShopService.databases) {
            $0.restoreVolume().adding(.mustSucceed)
        },
        Self(.volumeRestore, "node", on: ShopService.databases) {
            $0.restoreVolume("--node \($0.home) --directory .")
        },
        Self(.restore, "service", after: { removeAfterBackup($0) }) { _ in restore("") },
        Self(.restore, "jobs", after: { removeAfterBackup($0) }) { _ in
            restore(" --run-jobs --wait --timeout 1m")
        },
    ]

    private static func removeAfterBackup(_ setting: RoundSetting) -> [ShellStep] {
        [Disturbance.backupStep, setting.docker("service rm \(setting.service)")]
    }

    private static func restore(_ options: String) -> ShellStep {
        let step = ShellStep("skep restore backup.tar" + options)
        // A restore has no cancellation, and the removed service needs it.
        return step.withDryRun.with { $0.cancel = [step] }
    }

    private static let otherClients: [Self] = [
        Self(.dockerDeploy, "unchanged") { $0.dockerDeploy },
        Self(.dockerDeploy, "release") {
            $0.release()
            return $0.dockerDeploy
        },
        Self(.dockerUpdate, "variable") {
            let level = $0.file.newRelease()
            return $0.dockerUpdate("--env-add DEBUG=\(level)", [.debugLevel($0.subject): level])
        },
        Self(.dockerUpdate, "release") { $0.dockerRelease($0.file.newRelease()) },
        Self(.dockerUpdate, "crash", on: [.web]) { $0.dockerRelease("crash") },
        Self(.dockerUpdate, "force") { $0.dockerUpdate("--force") },
        Self(.dockerScale, "up") {
            let count = $0.subject == .web ? $0.file.replicas + 2 : 1
            return $0.dockerService(
                "scale -d \($0.service)=\(count)",
                [.replicas($0.subject): "\(count)"]
            )
        },
        Self(.dockerRollback, "service", after: { [$0.deployNewRelease()] }) { setting in
            setting.dockerService("rollback -d -q \(setting.service)")
                .adding(.approves)
                .with { $0.mayChange = ClusterFact.specs(of: [setting.subject]) }
        },
        Self(.dockerLabel, "nodes") {
            let rack = $0.file.newRelease()
            let update = "docker node update --label-add rack=\(rack) $node"
            let goals = [ClusterFact.label($0.node): rack]
            return ShellStep("for node in $(docker node ls -q); do \(update); done")
                .with { $0.goals = goals }
        },
    ]
}

extension ShellStep {
    /// Resumes and cancels the step with `skep operations`, before its usual cancellation.
    fileprivate func listed(as name: String, _ options: String...) -> ShellStep {
        with { step in
            step.resume = (["skep operations resume", name] + options).joined(separator: " ")
            let cancel = ShellStep("skep operations cancel \(name)").with {
                $0.traits = step.cancel.first?.traits ?? []
                $0.mayChange = step.cancel.first?.mayChange ?? []
                $0.mayChange.formUnion(step.goals.keys)
            }
            step.cancel.insert(cancel, at: 0)
        }
    }
}
