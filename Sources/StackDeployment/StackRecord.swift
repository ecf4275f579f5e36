package import Basics
package import Operations
package import SwarmModel

/// One deployment of a stack, as the swarm keeps it in a config beside the stack's own.
///
/// Any operator finds it there, and `docker stack rm` removes it with the rest. It holds the services'
/// specs, which name secrets and never hold one.
package struct StackRecord: HistoryEntry, Hashable, Sendable {
    /// The label that tells records from the stack's own configs; its value is the number.
    package static let label = "skep.deploy"
    /// Written when the next deployment starts, because only labels of a config can change.
    static let outcomeLabel = "skep.deploy.outcome"
    /// The newest form that this program writes and reads.
    private static let version = 1
    /// A config may have twice as much, and managers keep all in memory.
    private static let sizeMaximum = 500_000
    private static let changesMaximum = 40
    private static let lineMaximum = 300

    /// From 1 on, by stack.
    package var number: Int
    package var moment: WallTime
    /// Who deployed, as the machine knows them.
    package var author: String
    /// The files that it came from, as they were named.
    package var files: [String]
    package var message: String
    /// What it changed, a line each.
    package var changes: [String]
    /// All services of the stack afterwards; `nil` = they were too much to keep, or are of a later form.
    package var services: [ServiceSpec]?
    /// As stored.
    ///
    /// ``StackHistory/evaluated(in:now:)`` fills in the missing ones.
    package var outcome = ReleaseOutcome.unknown
    /// What the networks are called that the specs name by id.
    var networks: [String: String] = [:]

    package init(
        number: Int = 0,
        moment: WallTime,
        author: String,
        files: [String],
        message: String = "",
        changes: [String] = [],
        services: [ServiceSpec]? = []
    ) {
        self.number = number
        self.moment = moment
        self.author = author
        self.files = files
        self.message = message
        self.changes = changes
        self.services = services
    }

    package static func isRecord(_ config: Config) -> Bool { config.spec.labels[label] != nil }

    /// The message of a deployment that restores this one.
    package var undoMessage: String { Self.undoPrefix + "\(number)" }
    private static let undoPrefix = "back to deploy "

    package var restores: Int? {
        message.hasPrefix(Self.undoPrefix) ? Int(message.dropFirst(Self.undoPrefix.count)) : nil
    }
}

// MARK: - As a config

extension StackRecord {
    /// Reads the record that a config is; `nil` if it is none.
    init?(_ config: Config) {
        guard let number = config.spec.labels[Self.label].flatMap({ Int($0) }),
            let json = try? JSONValue(bytes: config.spec.data),
            let moment = json["Time"]?.text.flatMap({ WallTime(rfc3339: $0) })
        else { return nil }
        func texts(_ key: String) -> [String] { json[key]?.elements.compactMap(\.text) ?? [] }
        self.init(
            number: number,
            moment: moment,
            author: json["By"]?.text ?? "",
            files: texts("Files"),
            message: json["Message"]?.text ?? "",
            changes: texts("Changes"),
            services: nil
        )
        outcome = config.spec.labels[Self.outcomeLabel].flatMap(ReleaseOutcome.init) ?? .unknown
        guard json["Version"]?.integer == Int64(Self.version), let specs = json["Services"] else {
            return
        }
        services = try? specs.elements.map { try $0.decoded(ServiceSpec.self) }
        for member in json["Networks"]?.members ?? [] { networks[member.key] = member.value.text }
    }

    /// The config that keeps the record.
    func config(of stack: String) -> ConfigSpec {
        var record = self
        record.changes = changes.prefix(Self.changesMaximum).map {
            $0.count > Self.lineMaximum ? $0.prefix(Self.lineMaximum) + "…" : $0
        }
        if changes.count > Self.changesMaximum {
            record.changes.append("and \(changes.count - Self.changesMaximum) more")
        }
        var data = record.data
        if data.count > Self.sizeMaximum {
            record.services = nil
            data = record.data
        }
        return ConfigSpec(
            name: Self.name(number, of: stack),
            labels: [StackLabel.namespace: stack, Self.label: "\(number)"],
            data: data
        )
    }

    /// `web_deploy.7`, within the 64 characters that a name may have.
    static func name(_ number: Int, of stack: String) -> String {
        "\(stack.prefix(48))_deploy.\(number)"
    }

    private var data: [UInt8] {
        var members: [JSONValue.Member] = [
            .init(key: "Version", value: .number("\(Self.version)")),
            .init(key: "Time", value: .string(moment.rfc3339)),
            .init(key: "By", value: .string(author)),
            .init(key: "Files", value: .array(files.map { .string($0) })),
            .init(key: "Message", value: .string(message)),
            .init(key: "Changes", value: .array(changes.map { .string($0) })),
        ]
        if let specs = try? services?.map({ try JSONValue(encoding: $0) }) {
            members.append(.init(key: "Services", value: .array(specs)))
            let pairs = networks.sorted { $0.key < $1.key }
            let names = pairs.map { JSONValue.Member(key: $0.key, value: .string($0.value)) }
            members.append(.init(key: "Networks", value: .object(names)))
        }
        return Array(((try? OrderedJSON.compact(JSONValue.object(members))) ?? "{}").utf8)
    }
}
