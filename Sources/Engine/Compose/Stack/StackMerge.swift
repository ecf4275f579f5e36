/// Merges a later file into an earlier file, as `docker stack deploy -c a -c b` does.
///
/// Empty and zero values in the later file are ignored, except for counts such as `replicas`. Lists
/// are concatenated, except for commands, ports, mounts, secrets and configs. If both files define
/// the service, only one entry is kept for each published port, target or source.
///
/// `docker compose` merges the YAML trees before it decodes them, by other rules (``TreeMerge``).
///
/// - Source: docker/cli `cli/compose/loader/merge.go`; mergo `merge.go`.
enum StackMerge {
    /// - Throws: An error if an extension key is a list in the later file but not in the earlier
    ///   file.
    static func merge(_ base: StackFile, _ other: StackFile) throws(ComposeError) -> StackFile {
        var merged = base
        for (name, service) in other.services {
            merged.services[name] =
                try base.services[name].map { earlier throws(ComposeError) in
                    try merge(earlier, service, name)
                } ?? service
        }
        // Top-level objects are replaced entirely, not merged.
        merged.networks.merge(other.networks) { _, new in new }
        merged.volumes.merge(other.volumes) { _, new in new }
        merged.secrets.merge(other.secrets) { _, new in new }
        merged.configs.merge(other.configs) { _, new in new }
        return merged
    }

    private static func merge(
        _ base: StackService,
        _ other: StackService,
        _ name: String
    ) throws(ComposeError) -> StackService {
        var merged = base
        merged.extensions = try extensions(base.extensions, other.extensions, service: name)
        merged.location = other.location
        merged.locations.merge(other.locations) { _, new in new }
        for text in [
            \StackService.image, \.hostname, \.directory, \.user, \.stopSignal, \.isolation,
            \.restart, \.credentials.config, \.credentials.file, \.credentials.registry,
        ] {
            replace(&merged[keyPath: text], other[keyPath: text])
        }
        for flag in [\StackService.tty, \.openStdin, \.readOnly] {
            merged[keyPath: flag] = base[keyPath: flag] || other[keyPath: flag]
        }
        if !other.command.isEmpty { merged.command = other.command }
        if !other.entrypoint.isEmpty { merged.entrypoint = other.entrypoint }
        merged.hosts += other.hosts
        merged.capabilitiesAdded += other.capabilitiesAdded
        merged.capabilitiesDropped += other.capabilitiesDropped
        append(&merged.dns, other.dns)
        append(&merged.dnsSearch, other.dnsSearch)
        merged.environment = environment(base.environment, other.environment)
        merged.labels.merge(other.labels) { _, new in new }
        merged.sysctls.merge(other.sysctls) { _, new in new }
        merged.ulimits.merge(other.ulimits) { _, new in new }
        replaceUnlessZero(&merged.stopGracePeriod, other.stopGracePeriod)
        merged.initProcess =
            base.initProcess == nil || other.initProcess == true
            ? other.initProcess : base.initProcess
        unite(&merged.mounts, other.mounts, by: \.target)
        unite(&merged.secrets, other.secrets, by: \.source)
        unite(&merged.configs, other.configs, by: \.source)
        unite(&merged.ports, other.ports, by: \.published)
        merged.healthcheck = combine(base.healthcheck, other.healthcheck, healthcheck)
        merged.logging = combine(base.logging, other.logging, logging)
        merged.networks = networks(base.networks, other.networks)
        merged.deploy = base.deploy.merging(other.deploy)
        return merged
    }

    // MARK: - Value types

    private static func replace(_ value: inout String, _ other: String) {
        if !other.isEmpty { value = other }
    }

    private static func replaceUnlessZero(_ value: inout Int64?, _ other: Int64?) {
        if value == nil || other != nil && other != 0 { value = other }
    }

    private static func append(_ value: inout [String]?, _ other: [String]?) {
        // Appending an empty list to `nil` leaves `nil`.
        if let other, value != nil || !other.isEmpty { value = (value ?? []) + other }
    }

    private static func combine<Value>(
        _ base: Value?,
        _ other: Value?,
        _ merge: (Value, Value) -> Value
    ) -> Value? {
        guard let base, let other else { return other ?? base }
        return merge(base, other)
    }

    /// Merges two lists, keeping the last value for each key and sorting by key.
    ///
    /// If there is no earlier list, the later list is used unchanged.
    private static func unite<Value, Key: Hashable & Comparable>(
        _ values: inout [Value]?,
        _ other: [Value]?,
        by key: (Value) -> Key
    ) {
        guard let earlier = values else {
            values = other?.isEmpty == false ? other : nil
            return
        }
        let all = Dictionary((earlier + (other ?? [])).map { (key($0), $0) }) { _, last in last }
        values = all.sorted { $0.key < $1.key }.map(\.value)
    }

    // MARK: - Service fields

    /// Merges the environment variables of a service that both files define.
    ///
    /// An empty value does not override a non-empty value.
    private static func environment(
        _ base: [String: String?],
        _ other: [String: String?]
    ) -> [String: String?] {
        base.merging(other) { earlier, later in
            later?.isEmpty == false || earlier?.isEmpty != false ? later : earlier
        }
    }

    private static func healthcheck(
        _ base: StackHealthcheck,
        _ other: StackHealthcheck
    ) -> StackHealthcheck {
        var merged = base
        merged.test += other.test
        for time in [\StackHealthcheck.timeout, \.interval, \.startPeriod, \.startInterval] {
            replaceUnlessZero(&merged[keyPath: time], other[keyPath: time])
        }
        merged.retries = other.retries ?? base.retries
        merged.isDisabled = base.isDisabled || other.isDisabled
        return merged
    }

    /// Merges logging options only if the driver is the same.
    ///
    /// If the earlier file has no options, the later file's options are dropped too.
    private static func logging(_ base: StackLogging, _ other: StackLogging) -> StackLogging {
        guard base.driver == other.driver || base.driver.isEmpty || other.driver.isEmpty else {
            return other
        }
        return StackLogging(
            driver: base.driver.isEmpty ? other.driver : base.driver,
            options: base.options?.merging(other.options ?? [:]) { _, new in new }
        )
    }

    /// Merges network attachments.
    ///
    /// If both files list a network, the later file's aliases are used, even if they are empty.
    private static func networks(
        _ base: [String: StackAttachment?],
        _ other: [String: StackAttachment?]
    ) -> [String: StackAttachment?] {
        base.merging(other) { earlier, later in
            guard var merged = earlier else { return later }
            if let later { merged.aliases = later.aliases }
            return merged
        }
    }

    // MARK: - Extension keys

    private static func extensions(
        _ base: YAMLMapping,
        _ other: YAMLMapping,
        service: String
    ) throws(ComposeError) -> YAMLMapping {
        var merged = base
        for var entry in other.entries {
            let earlier = base[entry.key]
            if let inner = entry.value.mapping, let before = earlier?.mapping {
                entry.value.content = .mapping(try extensions(before, inner, service: service))
            } else if entry.value.list != nil, let earlier, !earlier.isNull, earlier.list == nil {
                throw .refused(
                    "cannot merge services from \(entry.keyLocation.file): cannot merge service "
                        + "\(service): cannot append two slices with different type "
                        + "(\(entry.value.goKind), \(earlier.goKind))",
                    at: entry.keyLocation
                )
            }
            merged.set(entry)
        }
        return merged
    }
}
