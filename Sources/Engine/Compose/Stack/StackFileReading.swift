import SwarmModel
import Basics

/// Decodes the tree of one file as Docker's loader does.
///
/// - Source: docker/cli `cli/compose/loader/loader.go`: `loadSections`.
struct StackFileReading {
    let input: ComposeInput
    let readFile: ComposeFileReader
    let environmentSize = EnvironmentSize()
    let valueless = ValuelessNames()

    func file(_ root: YAMLNode) throws(ComposeError) -> StackFile {
        var file = StackFile()
        let sections = try FieldReader(root)
        for entry in try entries(of: sections, "services") {
            file.services[entry.key] = try service(entry)
        }
        for entry in try entries(of: sections, "networks") {
            file.networks[entry.key] = try network(entry)
        }
        for entry in try entries(of: sections, "volumes") {
            file.volumes[entry.key] = try volume(entry)
        }
        for entry in try entries(of: sections, "secrets") {
            file.secrets[entry.key] = try object(entry, "secret")
        }
        for entry in try entries(of: sections, "configs") {
            file.configs[entry.key] = try object(entry, "config")
        }
        return file
    }

    private func entries(
        of sections: FieldReader,
        _ key: String
    ) throws(ComposeError) -> [YAMLMapping.Entry] {
        try sections.inner(key)?.fields.entries ?? []
    }

    /// Returns the fields of an object, treating null as an empty mapping.
    func fields(of entry: YAMLMapping.Entry) throws(ComposeError) -> FieldReader {
        let node = entry.value.isNull ? entry.value.with(.mapping(YAMLMapping())) : entry.value
        return try FieldReader(node, path: "[\(entry.key)]")
    }

    // MARK: - Services

    private func service(_ entry: YAMLMapping.Entry) throws(ComposeError) -> StackService {
        let fields = try FieldReader(entry.value)
        var service = StackService(location: entry.keyLocation)
        service.image = try fields.text("image")
        service.entrypoint = try fields.command("entrypoint")
        service.command = try fields.command("command")
        service.hostname = try fields.text("hostname")
        service.hosts = try hosts(fields)
        service.dns = try fields.oneOrMore("dns")
        service.dnsSearch = try fields.oneOrMore("dns_search")
        service.healthcheck = try fields.inner("healthcheck").map(healthcheck)
        service.labels = try fields.labels("labels")
        service.directory = try fields.text("working_dir")
        service.user = try fields.text("user")
        service.stopGracePeriod = try fields.duration("stop_grace_period")
        service.stopSignal = try fields.text("stop_signal")
        service.tty = try fields.flag("tty") ?? false
        service.openStdin = try fields.flag("stdin_open") ?? false
        service.readOnly = try fields.flag("read_only") ?? false
        service.secrets = try references(fields, "secrets")
        service.configs = try references(fields, "configs")
        service.isolation = try fields.text("isolation")
        service.initProcess = try fields.flag("init")
        service.sysctls = try fields.labels("sysctls")
        service.capabilitiesAdded = try fields.texts("cap_add") ?? []
        service.capabilitiesDropped = try fields.texts("cap_drop") ?? []
        service.ulimits = try ulimits(fields)
        if let credentials = try fields.inner("credential_spec") {
            service.credentials.config = try credentials.text("config")
            service.credentials.file = try credentials.text("file")
            service.credentials.registry = try credentials.text("registry")
        }
        if let logging = try fields.inner("logging") {
            service.logging = StackLogging(
                driver: try logging.text("driver"),
                options: try logging.options("options")
            )
        }
        service.networks = try attachments(fields)
        service.ports = try ports(fields)
        service.restart = try fields.text("restart")
        if let deploy = try fields.inner("deploy") { service.deploy = try DeployValues(deploy) }
        service.mounts = try mounts(fields)
        service.environment = try environment(fields)
        service.extensions = YAMLMapping(
            fields.fields.entries.filter { $0.key.hasPrefix("x-") }
        )
        try checkOthers(fields)
        service.dependencies = try fields.texts("depends_on") ?? []
        let keys = fields.fields.entries + (fields.node("networks")?.mapping?.entries ?? [])
        service.locations = Dictionary(keys.map { ($0.key, $0.keyLocation) }) { first, _ in first }
        let placement = fields.node("deploy")?.mapping?["placement"]?.mapping
        service.locations["deploy.placement.constraints"] = placement?["constraints"]?.location
        return service
    }

    /// Checks the types of keys that have no effect but that Docker still decodes.
    private func checkOthers(_ fields: FieldReader) throws(ComposeError) {
        _ = try fields.text("shm_size")
        for key in ["devices", "links", "external_links", "security_opt"] {
            _ = try fields.texts(key)
        }
        _ = try fields.oneOrMore("tmpfs")
    }

    /// Returns extra hosts as `host:address`, accepting either separator and removing brackets from
    /// addresses.
    private func hosts(_ fields: FieldReader) throws(ComposeError) -> [String] {
        guard let node = fields.node("extra_hosts") else { return [] }
        var hosts: [(name: Substring, address: Substring)] = []
        for entry in node.mapping?.entries ?? [] {
            guard var address = entry.value.goText else { continue }
            // Docker formats a number with Go's `%s` verb and sends the result.
            if entry.value.double != nil { address = "%!s(\(entry.value.goKind)=\(address))" }
            hosts.append(Self.host("\(entry.key):\(address)", at: ":") ?? ("", ""))
        }
        hosts.sort { ("\($0.name):\($0.address)") < ("\($1.name):\($1.address)") }
        for item in node.list ?? [] {
            let text = item.goText ?? "<nil>"
            if let host = Self.host(text, at: "=") ?? Self.host(text, at: ":") {
                hosts.append(Self.host("\(host.name):\(host.address)", at: ":") ?? host)
            }
        }
        return hosts.map { host in
            let address = host.address
            let isBracketed = address.count > 2 && address.first == "[" && address.last == "]"
            return "\(host.name):\(isBracketed ? address.dropFirst().dropLast() : address)"
        }
    }

    private static func host(
        _ text: String,
        at separator: Character
    ) -> (name: Substring, address: Substring)? {
        guard let index = text.firstIndex(of: separator) else { return nil }
        return (text[..<index], text[text.index(after: index)...])
    }

    private func healthcheck(_ fields: FieldReader) throws(ComposeError) -> StackHealthcheck {
        var check = StackHealthcheck()
        if let line = fields.node("test")?.text {
            check.test = ["CMD-SHELL", line]
        } else {
            check.test = try fields.texts("test") ?? []
        }
        check.timeout = try fields.duration("timeout")
        check.interval = try fields.duration("interval")
        check.startPeriod = try fields.duration("start_period")
        check.startInterval = try fields.duration("start_interval")
        check.retries = try fields.count("retries")
        check.isDisabled = try fields.flag("disable") ?? false
        return check
    }

    private func ulimits(_ fields: FieldReader) throws(ComposeError) -> [String: StackUlimit] {
        var ulimits: [String: StackUlimit] = [:]
        for entry in try fields.inner("ulimits")?.fields.entries ?? [] {
            func whole(_ node: YAMLNode?) throws(ComposeError) -> Int64 {
                if case .integer(let value)? = node?.content { return value }
                throw FieldReader.failure(
                    "invalid type \((node ?? entry.value).goKind) for ulimits",
                    at: entry.value.location
                )
            }
            if let both = entry.value.mapping {
                ulimits[entry.key] = StackUlimit(
                    soft: try whole(both["soft"]),
                    hard: try whole(both["hard"])
                )
            } else {
                let one = try whole(entry.value)
                ulimits[entry.key] = StackUlimit(soft: one, hard: one)
            }
        }
        return ulimits
    }

    private func references(
        _ fields: FieldReader,
        _ key: String
    ) throws(ComposeError) -> [StackReference]? {
        guard let items = try fields.items(key) else { return nil }
        var references: [StackReference] = []
        for (index, item) in items.enumerated() {
            if let source = item.text {
                references.append(StackReference(source: source, location: item.location))
                continue
            }
            let fields = try FieldReader(item, path: "\(fields.name(of: key))[\(index)]")
            references.append(
                StackReference(
                    source: try fields.text("source"),
                    target: try fields.text("target"),
                    uid: try fields.text("uid"),
                    gid: try fields.text("gid"),
                    mode: try fields.count("mode").map { UInt32(truncatingIfNeeded: $0) },
                    location: item.location
                )
            )
        }
        return references
    }

    private func attachments(
        _ fields: FieldReader
    ) throws(ComposeError) -> [String: StackAttachment?] {
        var attachments: [String: StackAttachment?] = [:]
        if fields.node("networks")?.list != nil {
            for name in try fields.texts("networks") ?? [] {
                attachments.updateValue(nil, forKey: name)
            }
            return attachments
        }
        for entry in try fields.inner("networks")?.fields.entries ?? [] {
            guard !entry.value.isNull else {
                attachments.updateValue(nil, forKey: entry.key)
                continue
            }
            let fields = try self.fields(of: entry)
            attachments[entry.key] = StackAttachment(
                aliases: try fields.texts("aliases") ?? [],
                driverOptions: try fields.options("driver_opts") ?? [:]
            )
        }
        return attachments
    }

    private func ports(_ fields: FieldReader) throws(ComposeError) -> [StackPort]? {
        guard let items = try fields.items("ports") else { return nil }
        var ports: [StackPort] = []
        for (index, item) in items.enumerated() {
            switch item.content {
            case .text, .integer:
                do throws(InvalidValue) {
                    ports += try PortSpec.ports(item.goText ?? "")
                } catch {
                    throw FieldReader.failure(
                        "error decoding 'Ports': \(error.reason)",
                        at: item.location
                    )
                }
            case .mapping:
                let fields = try FieldReader(item, path: "Ports[\(index)]")
                ports.append(
                    StackPort(
                        mode: try fields.text("mode"),
                        target: UInt32(truncatingIfNeeded: try fields.count("target") ?? 0),
                        published: UInt32(truncatingIfNeeded: try fields.count("published") ?? 0),
                        transport: try fields.text("protocol")
                    )
                )
            default:
                throw FieldReader.failure(
                    "error decoding 'Ports': invalid type \(item.goKind) for port",
                    at: item.location
                )
            }
        }
        return ports
    }

    // MARK: - Mounts

    private func mounts(_ fields: FieldReader) throws(ComposeError) -> [StackMount]? {
        guard let items = try fields.items("volumes") else { return nil }
        var mounts: [StackMount] = []
        for (index, item) in items.enumerated() {
            var mount: StackMount
            if let text = item.text {
                do throws(MountSpec.ParseError) {
                    mount = try MountSpec.parse(text)
                } catch {
                    throw FieldReader.failure(
                        "error decoding 'Volumes[\(index)]': \(error.reason)",
                        at: item.location
                    )
                }
            } else {
                mount = try self.mount(FieldReader(item, path: "Volumes[\(index)]"))
            }
            if mount.kind == "bind" {
                guard !mount.source.isEmpty else {
                    throw .refused(
                        "invalid mount config for type \"bind\": field Source must not be empty",
                        at: item.location
                    )
                }
                mount.source = directory(mount.source)
            }
            mount.location = item.location
            mounts.append(mount)
        }
        return mounts
    }

    private func mount(_ fields: FieldReader) throws(ComposeError) -> StackMount {
        var mount = StackMount()
        mount.kind = try fields.text("type")
        mount.source = try fields.text("source")
        mount.target = try fields.text("target")
        mount.readOnly = try fields.flag("read_only") ?? false
        mount.consistency = try fields.text("consistency")
        mount.propagation = try fields.inner("bind")?.text("propagation")
        if let volume = try fields.inner("volume") {
            mount.volume = .init(
                noCopy: try volume.flag("nocopy") ?? false,
                subpath: try volume.text("subpath")
            )
        }
        if let tmpfs = try fields.inner("tmpfs") {
            mount.tmpfsSize = try tmpfs.integer("size") ?? 0
        }
        return mount
    }

    /// Resolves the source of a bind mount.
    ///
    /// Relative paths start at the project directory, and absolute Linux or Windows paths are
    /// unchanged.
    private func directory(_ source: String) -> String {
        var source = source
        if source.hasPrefix("~"), let home = input.environment["HOME"] {
            source = home + source.dropFirst()
        }
        return source.hasPrefix("/") || WindowsPath.isAbsolute(source)
            ? source : FilePath.join(input.projectDirectory, source)
    }

    // MARK: - Environment

    /// Builds the environment, with `environment` overriding `env_file`.
    ///
    /// A missing value is taken from the caller's environment. Under stack rules, so is an empty one.
    private func environment(_ fields: FieldReader) throws(ComposeError) -> [String: String?] {
        var environment: [String: String?] = [:]
        let own = try fields.pairs("environment") ?? [:]
        let files = fields.node("env_file").map { $0.isNull ? [] : $0.list ?? [$0] } ?? []
        for file in files {
            // `docker compose` also expands the service's variables and those of earlier files.
            let variables = try variables(of: file) {
                input.environment[$0] ?? own[$0].flatMap(\.self)
            } earlier: {
                environment[$0].flatMap(\.self)
            }
            for (name, value) in variables { environment.updateValue(value, forKey: name) }
        }
        environment.merge(own) { _, own in own }
        for (name, value) in environment where value?.isEmpty ?? true {
            // `docker compose` keeps an empty value.
            if input.rules == .compose, value != nil { continue }
            let passed = input.environment[name] ?? value
            if passed == nil { valueless.add(name) }
            environment.updateValue(passed, forKey: name)
        }
        return environment
    }

    private func variables(
        of node: YAMLNode,
        outside: (String) -> String?,
        earlier: (String) -> String?
    ) throws(ComposeError) -> [(name: String, value: String)] {
        let (options, location) = (node.mapping, node.location)
        let name = (options?["path"] ?? node).text ?? ""
        let path = FilePath.absolute(name, in: input.projectDirectory)
        let bytes: [UInt8]
        do throws(UnreadableFile) {
            bytes = try readFile(path)
        } catch {
            if error.isMissing, options?["required"]?.content == .boolean(false) { return [] }
            throw .refused(error.reason, at: location)
        }
        let variables: [(name: String, value: String)]
        do throws(ComposeError) {
            let file = SourceFile(path: path, bytes: bytes)
            if input.rules == .stack || options?["format"]?.text == "raw" {
                variables = try EnvironmentFile.plain(file, outside: input.environment)
            } else {
                variables = try DotEnvFile.variables(of: file, outside: outside, earlier: earlier)
                    .map { ($0.key, $0.value) }
            }
        } catch {
            throw .refused(
                "invalid env file (\(path)): \(error.text)",
                at: error.location ?? location
            )
        }
        try environmentSize.add(variables, fileSize: bytes.count, at: location)
        for line in String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline) {
            let name = String(line.drop(while: \.isWhitespace))
            let isName =
                !name.isEmpty && !name.contains { $0 == "=" || $0 == "#" || $0.isWhitespace }
            if isName, input.environment[name] == nil { valueless.add(name) }
        }
        return variables
    }
}
