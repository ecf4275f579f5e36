package import Basics
package import Operations
package import SwarmModel

/// The record of one stack deployment, stored in the swarm as a config of the stack.
///
/// Every operator can read it there, and `docker stack rm` removes it with the stack. It contains
/// the service specs, which name secrets but never contain their data.
package struct StackRecord: HistoryEntry, Hashable, Sendable {
    /// The label that distinguishes records from the stack's own configs.
    ///
    /// Its value is the record number.
    package static let label = "skep.deploy"
    /// The label that holds the deployment's outcome.
    ///
    /// It is added when the next deployment starts, and is a label because a config's data is
    /// immutable.
    static let outcomeLabel = "skep.deploy.outcome"
    /// The newest record format that skep reads and writes.
    private static let version = 1
    /// The maximum size of a record in bytes: half of the limit for a config, because managers keep
    /// all configs in memory.
    private static let sizeMaximum = 500_000
    private static let changesMaximum = 40
    private static let lineMaximum = 300

    /// The sequence number within the stack, starting at 1.
    package var number: Int
    package var moment: WallTime
    /// The user who deployed, as identified by their machine.
    package var author: String
    /// The Compose files, as the user specified them.
    package var files: [String]
    package var message: String
    /// The changes, one per line.
    package var changes: [String]
    /// All services after the deployment, or `nil` if they were too large to store or use a newer
    /// format.
    package var services: [ServiceSpec]?
    /// The stored outcome.
    ///
    /// ``StackHistory/evaluated(in:now:)`` fills in missing outcomes.
    package var outcome = ReleaseOutcome.unknown
    /// The names of the networks that the specs refer to by ID.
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

// MARK: - Config encoding

extension StackRecord {
    /// Decodes a record from a config, or returns `nil` if the config is not a record.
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
        guard hasValidNumber else { return nil }
        outcome = config.spec.labels[Self.outcomeLabel].flatMap(ReleaseOutcome.init) ?? .unknown
        guard json["Version"]?.integer == Int64(Self.version), let specs = json["Services"] else {
            return
        }
        services = try? specs.elements.map { try $0.decoded(ServiceSpec.self) }
        for member in json["Networks"]?.members ?? [] { networks[member.key] = member.value.text }
    }

    /// Returns the config that stores the record.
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

    /// Returns a name such as `web_deploy.7`, within the 64-character limit.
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
