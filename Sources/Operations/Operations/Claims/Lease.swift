package import Basics
import SwarmModel
import SwarmStore

/// The skep process that runs an operation.
package struct OperationOwner: Hashable, Codable, Sendable {
    /// The user and the machine, such as `ana@laptop`.
    package let author: String
    package let startedAt: WallTime

    package init(author: String, startedAt: WallTime) {
        self.author = author
        self.startedAt = startedAt
    }

    /// A text that differs from that of the user's other operations.
    package var id: String { "\(author) \(startedAt.nanoseconds)" }
}

/// The heartbeat that shows whether a skep is still running an operation.
///
/// An expired lease allows a takeover. It never removes a pin that protects data.
package struct Lease: Hashable, Sendable {
    package static let heartbeatInterval = Duration.seconds(15)
    /// The timeout outlasts a leader election and a request that times out during the election.
    package static let timeout = Duration.seconds(60)

    /// The ``OperationOwner/id`` of the holder, which is empty after it has released the lease.
    package let owner: String
    let renewedAt: Moment

    package func isActive(at now: Moment) -> Bool {
        !owner.isEmpty && now - renewedAt < Self.timeout
    }

    func needsRenewal(at now: Moment) -> Bool { now - renewedAt >= Self.heartbeatInterval }
}

/// The labels in which a config stores a record and its ``Lease``.
///
/// A config's data is immutable, so only its labels can change.
struct RecordLabels: Sendable {
    /// The label that holds the record.
    let name: String
    /// The config's data, which explains the config to its readers.
    let explanation: String

    func text(of config: Config) -> String? { config.spec.labels[name] }

    func record<Record: Decodable>(_ type: Record.Type, in config: ConfigSpec) -> Record? {
        config.labels[name].flatMap { try? JSONValue(bytes: Array($0.utf8)).decoded(type) }
    }

    func lease(of config: Config) -> Lease {
        Lease(owner: config.spec.labels[name + ".owner"] ?? "", renewedAt: config.meta.updatedAt)
    }

    /// The command that creates the config, or that updates it and renews its lease.
    func write(
        _ text: String,
        owner: String,
        to configName: String,
        with others: [String: String] = [:],
        in store: Store
    ) -> ClusterCommand {
        var labels = others
        labels[name] = text
        labels[name + ".owner"] = owner
        guard let config = store.config(named: configName) else {
            let data = Array((explanation + "\n").utf8)
            return .createConfig(ConfigSpec(name: configName, labels: labels, data: data))
        }
        labels[name + ".heartbeat"] = "\(config.meta.version)"
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }

    /// A config's name has at most 64 characters, so a long subject ends in a checksum.
    static func configName(_ prefix: String, _ subject: String) -> String {
        let fits = subject.count < 49 && subject.last.map { $0.isLetter || $0.isNumber } == true
        return "\(prefix).\(fits ? subject : "\(subject.prefix(38)).\(subject.checksum)")"
    }
}

extension String {
    /// A hash that is the same in every process.
    var checksum: UInt32 { utf8.reduce(0) { $0 &* 31 &+ UInt32($1) } }
}
