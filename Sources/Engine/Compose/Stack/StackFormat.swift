/// The schema that `docker stack deploy` applies to a stack file, by format version.
///
/// ``Record`` has the keys for `docker compose`, which accepts other types and has no versions. The
/// two share the keys of the `deploy` section (``DeployKey``).
///
/// - Source: docker/cli `cli/compose/schema/data`.
struct StackFormat {
    /// The newest file format, `3.13`, which is also the default for a file without a version.
    static let newest = 13

    /// The minor version of the file format: the `x` of `3.x`.
    let version: Int

    /// - Parameter version: The version in the file, or `nil` if the file has no version.
    init?(_ version: String?) {
        switch version {
        case nil, "", "3": self.version = Self.newest
        case let version?:
            let known = (0...Self.newest).first { version == "3.\($0)" }
            guard let known else { return nil }
            self.version = known
        }
    }

    private func since(_ version: Int, _ fields: [String: Schema]) -> [String: Schema] {
        self.version >= version ? fields : [:]
    }

    private func extensible(since version: Int, _ schema: Schema) -> Schema {
        self.version >= version ? schema.extensible : schema
    }

    // MARK: - Top level

    var file: Schema {
        var fields: [String: Schema] = [
            "version": .string,
            "services": .mapping(.names, service, isClosed: true),
            "networks": .mapping(.names, network),
            "volumes": .mapping(.names, volume, isClosed: true),
        ]
        fields += since(1, ["secrets": .mapping(.names, secret, isClosed: true)])
        fields += since(3, ["configs": .mapping(.names, config, isClosed: true)])
        return extensible(since: 4, .closed(fields))
    }

    private static let strings = Schema.list(of: .string, isUnique: true)
    private static let oneOrMore = Schema.either(.string, strings)
    private static let command = Schema.either(.string, .list(of: .string))
    static let pairs = Schema.either(
        .mapping(.any, .of(.string, .number, .null), isClosed: true),
        strings
    )
    private static let options = Schema.mapping(.any, .of(.string, .number))

    // MARK: - Services

    private var service: Schema {
        var fields: [String: Schema] = [
            "deploy": DeployKey.all.schema(version: version).orNull, "build": build,
            "cap_add": Self.strings,
            "cap_drop": Self.strings, "cgroup_parent": .string, "command": Self.command,
            "container_name": .string, "depends_on": Self.strings, "devices": Self.strings,
            "dns": Self.oneOrMore, "dns_search": Self.oneOrMore, "domainname": .string,
            "entrypoint": Self.command, "env_file": Self.oneOrMore, "environment": Self.pairs,
            "expose": .list(of: .of(.string, .number), isUnique: true),
            "external_links": Self.strings, "extra_hosts": Self.pairs, "healthcheck": healthcheck,
            "hostname": .string, "image": .string, "ipc": .string, "labels": Self.pairs,
            "links": Self.strings, "logging": logging, "mac_address": .string,
            "network_mode": .string, "networks": attachments, "pid": .string.orNull,
            "ports": .list(of: port, isUnique: true), "privileged": .boolean,
            "read_only": .boolean, "restart": .string, "security_opt": Self.strings,
            "shm_size": .of(.number, .string), "stdin_open": .boolean,
            "stop_grace_period": .duration, "stop_signal": .string, "sysctls": Self.pairs,
            "tmpfs": Self.oneOrMore, "tty": .boolean, "ulimits": .mapping(.lowercase, Self.ulimit),
            "user": .string, "userns_mode": .string, "volumes": mounts, "working_dir": .string,
        ]
        fields += since(1, ["secrets": Self.references])
        fields += since(3, ["configs": Self.references, "credential_spec": credentials])
        fields += since(5, ["isolation": .string])
        fields += since(7, ["init": .boolean])
        fields += since(9, ["cgroupns_mode": .string])
        fields += since(13, ["oom_score_adj": .integer])
        return extensible(since: 7, .closed(fields))
    }

    private var build: Schema {
        var fields: [String: Schema] = [
            "context": .string, "dockerfile": .string, "args": Self.pairs,
        ]
        fields += since(2, ["cache_from": Self.strings])
        fields += since(3, ["labels": Self.pairs])
        fields += since(4, ["network": .string, "target": .string])
        fields += since(5, ["shm_size": .of(.integer, .string)])
        fields += since(9, ["extra_hosts": Self.pairs])
        return .either(.string, version >= 11 ? .open(fields) : .closed(fields))
    }

    private var healthcheck: Schema {
        let time = version >= 4 ? Schema.duration : .string
        var fields: [String: Schema] = [
            "disable": .boolean, "interval": time, "timeout": time, "retries": .number,
            "test": Self.command,
        ]
        fields += since(4, ["start_period": .duration])
        fields += since(12, ["start_interval": .duration])
        return .closed(fields)
    }

    private var logging: Schema {
        .closed([
            "driver": .string, "options": .mapping(.any, .of(.string, .number, .null)),
        ])
    }

    private var attachments: Schema {
        var fields: [String: Schema] = [
            "aliases": Self.strings, "ipv4_address": .string, "ipv6_address": .string,
        ]
        fields += since(13, ["driver_opts": Self.options])
        let attachment = Schema.either(.closed(fields), .of(.null))
        return .either(Self.strings, .mapping(.names, attachment, isClosed: true))
    }

    private var port: Schema {
        guard version >= 2 else { return Schema.of(.string, .number).in(.ports) }
        return .either(
            .number.in(.ports),
            .string.in(.ports),
            .closed([
                "mode": .string, "target": .integer, "published": .integer, "protocol": .string,
            ])
        )
    }

    private var mounts: Schema {
        guard version >= 2 else { return Self.strings }
        var fields: [String: Schema] = [
            "type": .string, "source": .string, "target": .string, "read_only": .boolean,
            "consistency": .string, "bind": .open(["propagation": .string]),
            "volume": .open(["nocopy": .boolean]),
        ]
        var size = Schema.integer
        size.minimum = 0
        fields += since(6, ["tmpfs": .open(["size": size])])
        var long = Schema.closed(fields)
        long.required = ["type"]
        return .list(of: .either(.string, long))
    }

    private static let ulimit: Schema = {
        var both = Schema.closed(["hard": .integer, "soft": .integer])
        both.required = ["soft", "hard"]
        return .either(.integer, both)
    }()

    private static let references = Schema.list(
        of: .either(
            .string,
            .open([
                "source": .string, "target": .string, "uid": .string, "gid": .string,
                "mode": .number,
            ])
        )
    )

    private var credentials: Schema {
        let fields: [String: Schema] = ["file": .string, "registry": .string]
        return .closed(fields.merging(since(8, ["config": .string])) { _, new in new })
    }

    // MARK: - Networks, volumes, secrets and configs

    private var network: Schema {
        var fields: [String: Schema] = [
            "driver": .string, "driver_opts": Self.options, "internal": .boolean,
            "labels": Self.pairs, "external": Self.external(isClosed: true),
            "ipam": .closed([
                "driver": .string, "config": .list(of: .closed(["subnet": .string])),
            ]),
        ]
        fields += since(2, ["attachable": .boolean])
        fields += since(5, ["name": .string])
        return extensible(since: 7, .closed(fields).orNull)
    }

    private var volume: Schema {
        var fields: [String: Schema] = [
            "driver": .string, "driver_opts": Self.options, "labels": Self.pairs,
            "external": Self.external(isClosed: true),
        ]
        fields += since(4, ["name": .string])
        fields += since(10, ["x-cluster-spec": Self.clusterVolume])
        return extensible(since: 7, .closed(fields).orNull)
    }

    private static let clusterVolume: Schema = {
        let topologies = Schema.list(of: .open(["segments": pairs]))
        return .open([
            "group": .string, "availability": .string,
            "access_mode": .open([
                "scope": .string, "sharing": .string, "block_volume": .open(),
                "mount_volume": .open(["fs_type": .string, "mount_flags": .list(of: .string)]),
            ]),
            "accessibility_requirements": .open([
                "requisite": topologies, "preferred": topologies,
            ]),
            "capacity_range": .open(["required_bytes": .string, "limit_bytes": .string]),
        ])
    }()

    private var config: Schema {
        var fields: [String: Schema] = [
            "file": .string, "external": Self.external(isClosed: false), "labels": Self.pairs,
        ]
        fields += since(5, ["name": .string])
        fields += since(8, ["template_driver": .string])
        return extensible(since: 7, .closed(fields))
    }

    private var secret: Schema {
        var schema = config
        schema.fields += since(8, ["driver": .string, "driver_opts": Self.options])
        return schema
    }

    private static func external(isClosed: Bool) -> Schema {
        Schema(kinds: [.boolean, .object], fields: ["name": .string], isClosed: isClosed)
    }
}

extension [String: Schema] {
    fileprivate static func += (fields: inout Self, new: Self) {
        fields.merge(new) { _, new in new }
    }
}
