import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension Describer {
    func lines(_ config: Config) -> [Line] {
        var text = Description()
        text.section("Config")
        text.field("Name", config.name)
        text.field("Size", Amount.bytes(Int64(config.spec.data.count)))
        text.labels("Labels", config.spec.labels)
        users(of: .config(config.id), into: &text)
        text.section("Data")
        let data = CredentialMask.shown(dataOf: config, limit: 65_536)
        for line in data.split(separator: "\n", omittingEmptySubsequences: false).prefix(1_000) {
            text.line(Line("  " + String(line)))
        }
        meta(config.meta, id: config.id.description, into: &text)
        return text.lines
    }

    func lines(_ secret: Secret) -> [Line] {
        var text = Description()
        text.section("Secret")
        text.field("Name", secret.name)
        text.field(
            "Size",
            secret.spec.data.size.map { Amount.bytes(Int64($0)) } ?? localized("not reported")
        )
        text.field("Data", "never shown", .dim)
        text.labels("Labels", secret.spec.labels)
        users(of: .secret(secret.id), into: &text)
        meta(secret.meta, id: secret.id.description, into: &text)
        return text.lines
    }

    func lines(_ volume: Volume) -> [Line] {
        var text = Description()
        text.section("Volume")
        text.field("Name", volume.name)
        text.field("Node", cluster.nodeName(volume.node).string)
        text.field("Driver", volume.driver)
        text.field("Created", date(volume.createdAt))
        text.labels("Labels", volume.labels)
        users(of: .volume(name: volume.name, node: volume.node), into: &text)
        return text.lines
    }
}
