import Basics
package import SwarmModel
import SwarmStore

// How an entry is stored in configs.
extension StackEntry {
    /// The label that distinguishes entries from the stack's own configs.
    ///
    /// Its value is the entry's number, or ``partValue``.
    package static let label = "skep.deploy"
    /// The outcome and the accepted changes are labels, because a config's data is immutable.
    static let outcomeLabel = "skep.deploy.outcome"
    private static let acceptedLabel = "skep.deploy.accepted"
    /// Identifies a config that has a part of the specs of a large entry.
    private static let partValue = "part"
    private static let version: Int64 = 1
    /// Swarm rejects a config of more than 500 KiB before Docker 24.
    private static let maximumBytes = 500_000
    private static let specKeys = [
        "Services", "Networks", "Before", "LastGood", "Releases", "Uncertain",
    ]
    static let maximumLines = 40
    private static let maximumLineLength = 300

    /// Earlier releases identify an undo only by one of these messages, followed by a number.
    static let restoringPrefix = "back to deploy "
    static let undoingPrefix = "back to before deploy "

    package static func isRecord(_ config: Config) -> Bool { config.spec.labels[label] != nil }

    static func isPart(_ config: Config) -> Bool { config.spec.labels[label] == partValue }

    /// The names of the parts that an entry's config refers to.
    static func parts(of config: Config) -> [String] {
        (try? JSONValue(bytes: config.spec.data))?.texts("Parts") ?? []
    }

    /// Returns a name such as `web_deploy.7`, within the 64-character limit.
    static func name(_ number: Int, of stack: String) -> String {
        "\(stack.prefix(48))_deploy.\(number)"
    }

    // MARK: - Reading

    /// Returns `nil` if the config is not an entry.
    init?(_ config: Config, in store: Store) {
        let labels = config.spec.labels
        guard let number = labels[Self.label].flatMap({ Int($0) }),
            let json = try? JSONValue(bytes: config.spec.data),
            let moment = json["Time"]?.text.flatMap({ WallTime(rfc3339: $0) })
        else { return nil }
        self.init(by: OperationOwner(author: json["By"]?.text ?? "", startedAt: moment))
        self.number = number
        guard hasValidNumber else { return nil }
        configName = config.name
        createdAt = config.meta.createdAt
        if let age = json["SwarmAge"]?["\(store.cluster.id)"]?.integer {
            createdAt = min(createdAt, store.cluster.meta.createdAt + .nanoseconds(age))
        }
        files = json.texts("Files")
        message = json["Message"]?.text ?? ""
        summary = json.texts("Changes")
        outcome = labels[Self.outcomeLabel].flatMap(ReleaseOutcome.init) ?? .unknown
        accepted = labels[Self.acceptedLabel].flatMap {
            try? JSONValue(bytes: Array($0.utf8)).decoded([String: String].self)
        }
        format = .resultOnly

        if json["Version"]?.integer == Self.version, let whole = Self.whole(json, in: store) {
            try? readSpecs(whole, of: config.stack)
        }
        let stored = json["Restores"]?.integer.flatMap { Int32(exactly: $0) }.map(Int.init)
        restores = format == .resultOnly ? numberInMessage : stored
        isAutomatic = json["Automatic"] == .bool(true)
        // An entry is written before its networks, secrets and configs have IDs.
        transformSpecs { [networks] in $0.adapted(to: nil, networks: networks, in: store) }
    }

    /// The whole entry as it was written, or `nil` if it is damaged or from a newer skep.
    static func contents(of config: Config, in store: Store) -> JSONValue? {
        guard let json = try? JSONValue(bytes: config.spec.data),
            json["Version"]?.integer ?? version == version
        else { return nil }
        return whole(json, in: store)
    }

    private static func whole(_ json: JSONValue, in store: Store) -> JSONValue? {
        let parts = json.texts("Parts").uniqued().flatMap {
            store.config(named: $0)?.spec.data ?? []
        }
        return parts.isEmpty ? json : try? JSONValue(bytes: parts)
    }

    private var numberInMessage: Int? {
        func number(after prefix: String) -> Int? {
            message.hasPrefix(prefix) ? Int32(message.dropFirst(prefix.count)).map(Int.init) : nil
        }
        if let undone = number(after: Self.undoingPrefix) { return undone - 1 }
        return number(after: Self.restoringPrefix)
    }

    private mutating func readSpecs(_ json: JSONValue, of stack: String?) throws {
        guard let services = try json["Services"]?.decoded([ServiceSpec].self) else { return }
        // Any client can write an entry, so it must not reach the services of another stack.
        func isOwn(_ spec: ServiceSpec) -> Bool { spec.labels[StackLabel.namespace] == stack }
        func spec(_ value: JSONValue) throws -> ServiceSpec? {
            value == .null ? nil : try value.decoded(ServiceSpec.self)
        }
        specs = Dictionary(services.filter(isOwn).map { ($0.name, $0) }) { first, _ in first }
        networks = json.table("Networks").compactMapValues(\.text)
        guard let earlier = json["Before"]?.members else { return }

        let lastGood = json.table("LastGood")
        let releases = json.table("Releases")
        let uncertain = Set(json.texts("Uncertain"))
        changes = try earlier.compactMap { member in
            let name = member.key
            var change = ServiceChange(name, from: try spec(member.value), to: specs?[name])
            if let good = lastGood[name] { change.lastGood = try spec(good) }
            change.release = releases[name]?.integer.map { Int($0) }
            change.isUncertain = uncertain.contains(name)
            let restorable = [change.before, change.lastGood].compactMap(\.self)
            return restorable.allSatisfy { isOwn($0) && $0.name == name } ? change : nil
        }
        format = json["Releases"] == nil ? .writtenLast : .writtenFirst
    }

    // MARK: - Writing

    /// Returns the config that stores the entry, and the configs with its specs if they do not fit.
    func configs(of stack: String) -> (entry: ConfigSpec, parts: [ConfigSpec]) {
        let json = JSONValue.object(header.members + ((try? encodedSpecs().members) ?? []))
        let labels = [
            StackLabel.namespace: stack, Self.label: "\(number)",
            Self.outcomeLabel: outcome.rawValue,
        ]
        // An atomic deployment and its undo have the same time.
        let time = String(moment.nanoseconds, radix: 36) + (restores == nil ? "" : "u")
        return Self.configs(
            storing: json,
            in: ConfigSpec(name: Self.name(number, of: stack), labels: labels, data: []),
            partSeries: "\(stack.prefix(36))_deploy.\(time)"
        )
    }

    /// The commands that give the entry other contents, which needs a new config with a new name.
    func replacing(_ config: Config, with contents: JSONValue, in store: Store) -> [ClusterCommand]
    {
        var json = contents
        // The new config's own time would put the entry after the releases that it has sent.
        let age = createdAt - store.cluster.meta.createdAt
        json["SwarmAge"] = ["\(store.cluster.id)": JSONValue(age.nanoseconds)]
        var copy = config.spec
        copy.name =
            "\((config.stack ?? "").prefix(36))_deploy.\(number).\("\(config.id)".prefix(6))"
        let (entry, parts) = Self.configs(storing: json, in: copy, partSeries: copy.name)
        let oldParts = Self.parts(of: config).compactMap { store.config(named: $0) }
        return (parts + [entry]).map(ClusterCommand.createConfig)
            + ([config] + oldParts.filter(Self.isPart)).map { .removeConfig($0.id) }
    }

    private static func configs(storing json: JSONValue, in empty: ConfigSpec, partSeries: String)
        -> (
            entry: ConfigSpec, parts: [ConfigSpec]
        )
    {
        var entry = empty
        entry.data = json.compactBytes
        guard entry.data.count > maximumBytes else { return (entry, []) }
        var labels = [label: partValue]
        labels[StackLabel.namespace] = entry.labels[StackLabel.namespace]
        let parts = stride(from: 0, to: entry.data.count, by: maximumBytes).map { start in
            ConfigSpec(
                name: "\(partSeries).\(start / maximumBytes + 1)",
                labels: labels,
                data: Array(entry.data[start...].prefix(maximumBytes))
            )
        }
        var header = JSONValue.object(json.members.filter { !specKeys.contains($0.key) })
        header["Parts"] = JSONValue(parts.map(\.name))
        entry.data = header.compactBytes
        return (entry, parts)
    }

    /// The command that stores the outcome and the accepted changes, or `nil` if they are stored.
    func labeling(of stack: String, in store: Store) -> ClusterCommand? {
        guard let config = store.config(named: configName ?? Self.name(number, of: stack)) else {
            return nil
        }
        var labels = config.spec.labels
        let isFinal = outcome != .unknown && outcome != .inProgress
        labels[Self.outcomeLabel] = isFinal ? outcome.rawValue : nil
        if let accepted {
            let members = accepted.sorted { $0.key < $1.key }.map {
                JSONValue.Member(key: $0, value: .string($1))
            }
            labels[Self.acceptedLabel] = try? OrderedJSON.compact(JSONValue.object(members))
        }
        if labels == config.spec.labels { return nil }
        return .updateConfig(config.id, version: config.meta.version, labels: labels)
    }

    private var header: JSONValue {
        var lines = summary.prefix(Self.maximumLines).map {
            CredentialMask.shortened($0, to: Self.maximumLineLength)
        }
        if summary.count > lines.count { lines.append("and \(summary.count - lines.count) more") }
        var json: JSONValue = [
            "Version": .number("\(Self.version)"), "Time": .string(moment.rfc3339),
            "By": .string(author), "Files": .array(files.map(JSONValue.string)),
            "Message": .string(message), "Changes": .array(lines.map(JSONValue.string)),
        ]
        if let restores { json["Restores"] = JSONValue(restores) }
        if isAutomatic { json["Automatic"] = .bool(true) }
        return json
    }

    private func encodedSpecs() throws -> JSONValue {
        func table(_ changes: [ServiceChange], _ value: (ServiceChange) -> (some Encodable)?) throws
            -> JSONValue
        {
            let members = try changes.map { change in
                JSONValue.Member(
                    key: change.name,
                    value: try value(change).map { try JSONValue(encoding: $0) } ?? .null
                )
            }
            return .object(members)
        }
        return [
            "Services": try JSONValue(encoding: services),
            "Networks": JSONValue(networks),
            "Before": try table(changes, \.before),
            "LastGood": try table(changes.filter { $0.lastGood != $0.before }, \.lastGood),
            "Releases": try table(changes.filter { $0.release != nil }, \.release),
            "Uncertain": .array(changes.filter(\.isUncertain).map { .string($0.name) }),
        ]
    }
}

extension JSONValue {
    fileprivate func texts(_ key: String) -> [String] {
        self[key]?.elements.compactMap(\.text) ?? []
    }

    fileprivate func table(_ key: String) -> [String: JSONValue] {
        Dictionary((self[key]?.members ?? []).map { ($0.key, $0.value) }) { first, _ in first }
    }

    fileprivate var compactBytes: [UInt8] { Array(((try? OrderedJSON.compact(self)) ?? "{}").utf8) }
}
