import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Renders the swarm's settings and join tokens.
struct SwarmSettingsText {
    let cluster: ClusterState
    /// Whether the join tokens and the unlock key are shown in full.
    let reveals: Bool

    private var swarm: Cluster { cluster.store.cluster }

    func lines() -> [Line] {
        var text = Description()
        text.section("Swarm")
        text.field("ID", swarm.id.description)
        text.field("Name", swarm.spec.name)
        if swarm.meta.version > 0 { text.field("Version", "\(swarm.meta.version)") }
        text.field("Managers", cluster.snapshot.managers.sentence)
        text.labels("Labels", swarm.spec.labels)
        orchestration(into: &text)
        network(into: &text)
        security(into: &text)
        joining(into: &text)
        return text.lines
    }

    private func orchestration(into text: inout Description) {
        text.section("Orchestration")
        let kept = swarm.spec.taskHistoryRetentionLimit
        text.field("Task history", kept < 0 ? "unlimited" : "\(kept) per slot")
        text.field("Heartbeat", Self.text(swarm.spec.heartbeatPeriod))
        let driver = swarm.spec.taskLogDriver.map { driver in
            ([driver.name]
                + driver.options.keys.sorted().map { "\($0)=\(driver.options[$0] ?? "")" }.map {
                    reveals ? $0 : MaskedText(entry: $0).string
                })
                .joined(separator: " ")
        }
        text.field("Log driver", driver ?? localized("engine default"))
    }

    private func network(into text: inout Description) {
        text.section("Addresses")
        text.list("Pools", swarm.spec.defaultAddressPool)
        text.field("Subnets", "/\(swarm.spec.subnetSize)")
    }

    private func security(into text: inout Description) {
        text.section("Security")
        text.field("Certificates", "valid for \(Self.text(swarm.spec.certificateExpiry))")
        let isLocked = swarm.spec.locksManagers
        text.field(
            "Autolock",
            isLocked ? "on (restarted managers need the unlock key)" : "off",
            isLocked ? .ok : .text
        )
        if let key = swarm.unlockKey { text.field("Unlock key", shown(key), .accent) }
    }

    private func joining(into text: inout Description) {
        text.section("Join tokens")
        guard let tokens = swarm.joinTokens else {
            text.line(Line("  This cluster does not report its join tokens.", .dim))
            return
        }
        text.field("Worker token", shown(tokens[.worker]), .accent)
        text.field("Manager token", shown(tokens[.manager]), .accent)
        text.field("Address", SwarmText(cluster: cluster).address + ":2377")
        let keys: LocalizedText =
            reveals ? "press x to hide the tokens" : "press x to show the tokens"
        text.line(Line("  Anyone with a token can join the swarm; \(keys).", .warn))
    }

    /// Returns the secret in full if it is revealed, and otherwise just enough to identify it.
    private func shown(_ secret: String) -> String {
        reveals ? secret : Self.shortened(secret)
    }

    static func shortened(_ secret: String) -> String {
        "\(secret.prefix(9))…\(secret.suffix(4))"
    }

    private static func text(_ moment: Moment) -> String { Age.text(moment - .zero) }
}
