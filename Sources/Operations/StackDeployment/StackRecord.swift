package import Basics
package import Operations
package import SwarmModel
import SwarmStore

/// The record of one stack deployment, stored in the swarm as a config of the stack.
///
/// Every operator can read it there, and `docker stack rm` removes it with the stack. It contains
/// the service specs, which name secrets but never contain their data.
package struct StackRecord: HistoryEntry, Hashable, Sendable {
    /// The label that distinguishes records from the stack's own configs.
    ///
    /// Its value is the record number, or ``partValue``.
    package static let label = "skep.deploy"
    /// Identifies a config that has a part of the specs of a large record.
    private static let partValue = "part"
    /// The label that holds the deployment's outcome.
    ///
    /// It is added when the next deployment starts, and is a label because a config's data is
    /// immutable.
    static let outcomeLabel = "skep.deploy.outcome"
    /// The newest record format that skep reads and writes.
    private static let version = 1
    /// The maximum size of a config in bytes.
    ///
    /// Swarm rejects more than 500 KiB before Docker 24.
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
    /// All services after the deployment, or `nil` if they were not stored or use a newer format.
    package var services: [ServiceSpec]?
    /// What the deployment changed, or `nil` for a rollback and in the records of release 0.2.0.
    package var deltas: [ServiceDelta]?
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

    /// The message of a rollback is one of these, followed by the number of a deployment.
    static let restoringPrefix = "back to deploy "
    static let undoingPrefix = "back to before deploy "

    package var restores: Int? {
        func number(after prefix: String) -> Int? {
            message.hasPrefix(prefix) ? Int32(message.dropFirst(prefix.count)).map(Int.init) : nil
        }
        return number(after: Self.restoringPrefix)
            ?? number(after: Self.undoingPrefix).map { $0 - 1 }
    }

    func hasCreated(_ service: String) -> Bool { changes.contains("+ service \(service)") }

    /// Whether the list of changes names a service, or is incomplete.
    func mayHaveChanged(_ service: String) -> Bool {
        changes.count > Self.changesMaximum
            || changes.contains {
                $0.dropFirst(2).prefix { $0 != ":" }.split(separator: " ").starts(with: [
                    "service", service[...],
                ])
            }
    }
}

// MARK: - Config encoding

extension StackRecord {
    /// Decodes a record from a config, or returns `nil` if the config is not a record.
    init?(_ config: Config, in store: Store) {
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
        guard json["Version"]?.integer == Int64(Self.version) else { return }
        let parts = texts("Parts").uniqued().flatMap { store.config(named: $0)?.spec.data ?? [] }
        guard let whole = parts.isEmpty ? json : try? JSONValue(bytes: parts),
            let specs = whole["Services"]
        else { return }
        services = try? specs.elements.map { try $0.decoded(ServiceSpec.self) }
        for member in whole["Networks"]?.members ?? [] { networks[member.key] = member.value.text }
        // Any client can write a record, so it must not reach the services of another stack.
        func isOwn(_ spec: ServiceSpec) -> Bool {
            spec.labels[StackLabel.namespace] == config.stack
        }
        services = services?.filter(isOwn)
        let after = specsByName
        deltas = try? whole["Before"]?.members.compactMap { member in
            let before = member.value == .null ? nil : try member.value.decoded(ServiceSpec.self)
            guard before.map({ isOwn($0) && $0.name == member.key }) ?? true else { return nil }
            return ServiceDelta(before: before, after: after[member.key])
        }
    }

    static func isPart(_ config: Config) -> Bool { config.spec.labels[label] == partValue }

    /// The names of the parts that a record's config refers to.
    static func parts(of config: Config) -> [String] {
        (try? JSONValue(bytes: config.spec.data))?["Parts"]?.elements.compactMap(\.text) ?? []
    }

    /// Returns the config that stores the record, and the configs with its specs if they do not fit.
    func configs(of stack: String) -> (record: ConfigSpec, parts: [ConfigSpec]) {
        var record = self
        record.changes = changes.prefix(Self.changesMaximum).map {
            CredentialMask.shortened($0, to: Self.lineMaximum)
        }
        if changes.count > Self.changesMaximum {
            record.changes.append("and \(changes.count - Self.changesMaximum) more")
        }
        func config(_ name: String, _ value: String, _ data: [UInt8]) -> ConfigSpec {
            ConfigSpec(
                name: name,
                labels: [StackLabel.namespace: stack, Self.label: value],
                data: data
            )
        }
        let (name, whole) = (Self.name(number, of: stack), record.data())
        guard whole.count > Self.sizeMaximum else { return (config(name, "\(number)", whole), []) }
        // The number can still change, so the time makes the names unique.
        let prefix = "\(stack.prefix(36))_deploy.\(String(moment.nanoseconds, radix: 36))"
        let parts = stride(from: 0, to: whole.count, by: Self.sizeMaximum).enumerated().map {
            index,
            start in
            config(
                "\(prefix).\(index + 1)",
                Self.partValue,
                Array(whole[start...].prefix(Self.sizeMaximum))
            )
        }
        record.services = nil
        return (config(name, "\(number)", record.data(parts: parts.map(\.name))), parts)
    }

    /// Returns a name such as `web_deploy.7`, within the 64-character limit.
    static func name(_ number: Int, of stack: String) -> String {
        "\(stack.prefix(48))_deploy.\(number)"
    }

    private func data(parts: [String] = []) -> [UInt8] {
        var members: [JSONValue.Member] = [
            .init(key: "Version", value: .number("\(Self.version)")),
            .init(key: "Time", value: .string(moment.rfc3339)),
            .init(key: "By", value: .string(author)),
            .init(key: "Files", value: .array(files.map { .string($0) })),
            .init(key: "Message", value: .string(message)),
            .init(key: "Changes", value: .array(changes.map { .string($0) })),
        ]
        if !parts.isEmpty {
            members.append(.init(key: "Parts", value: .array(parts.map { .string($0) })))
        }
        if let specs = try? services?.map({ try JSONValue(encoding: $0) }) {
            members.append(.init(key: "Services", value: .array(specs)))
            let pairs = networks.sorted { $0.key < $1.key }
            let names = pairs.map { JSONValue.Member(key: $0.key, value: .string($0.value)) }
            members.append(.init(key: "Networks", value: .object(names)))
            let before = try? deltas?.map { delta in
                JSONValue.Member(
                    key: delta.name,
                    value: try delta.before.map { try JSONValue(encoding: $0) } ?? .null
                )
            }
            if let before { members.append(.init(key: "Before", value: .object(before))) }
        }
        return Array(((try? OrderedJSON.compact(JSONValue.object(members))) ?? "{}").utf8)
    }
}
