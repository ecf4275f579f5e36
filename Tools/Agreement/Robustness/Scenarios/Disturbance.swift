/// A fault or a third command that happens during a round.
enum Disturbance: String, CaseIterable, Sendable {
    case none
    /// A cron run is in progress from the start of the round.
    case cronRun = "cron-run"
    /// These happen just before the second action.
    case backup, pull, prune, exec
    case slowLink = "slow-link"
    case registryOutage = "registry-outage"
    case election
    case lostNode = "lost-node"
    /// Two managers are permanently lost after the second action.
    case lostQuorum = "lost-quorum"

    static let backupStep = ShellStep("skep backup -o backup.tar")

    /// Whether a correct command can fail or lose its tasks because of it.
    var isFault: Bool { [.registryOutage, .election, .lostNode, .lostQuorum].contains(self) }
    var needsSeveralNodes: Bool { [.election, .lostNode, .lostQuorum].contains(self) }

    /// Returns the command that belongs to it on every testbed.
    func command(in setting: RoundSetting) -> ShellStep? {
        switch self {
        case .cronRun: setting.docker("service scale -d \(ShopService.cron.name)=1")
        case .backup: Self.backupStep
        case .pull:
            ShellStep(
                "skep pull \(setting.subject.image("1")) --service \(setting.service) --parallel 2"
            )
        case .prune:
            // The volume is in use or needed for a rollback, so it must survive.
            ShellStep("skep prune --volume \(ShopService.db.name) --parallel 2 --force").withDryRun
        case .exec: ShellStep("skep exec \(setting.service) true")
        case .lostQuorum:
            ShellStep("skep recover --force-new-cluster $PROXY_NODE --confirm $PROXY_NODE")
        case .none, .slowLink, .registryOutage, .election, .lostNode: nil
        }
    }
}
