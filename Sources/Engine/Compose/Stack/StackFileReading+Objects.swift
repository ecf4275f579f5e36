// Decodes networks, volumes, secrets and configs.
extension StackFileReading {
    /// Returns whether an object is external, and the name from the legacy form `external: {name:
    /// x}`.
    private func external(
        _ fields: FieldReader
    ) throws(ComposeError) -> (isExternal: Bool, name: String) {
        guard let node = fields.node("external") else { return (false, "") }
        if node.mapping != nil { return (true, try fields.inner("external")?.text("name") ?? "") }
        return (try fields.flag("external") ?? false, "")
    }

    /// Returns the name of an external object, which defaults to its key.
    private func name(
        _ name: String,
        or old: String,
        _ kind: String,
        _ entry: YAMLMapping.Entry
    ) throws(ComposeError) -> String {
        guard !old.isEmpty else { return name.isEmpty ? entry.key : name }
        guard name.isEmpty else {
            throw .refused(
                "\(kind) \(entry.key): \(kind).external.name and \(kind).name conflict; "
                    + "only use \(kind).name",
                at: entry.keyLocation
            )
        }
        return old
    }

    func network(_ entry: YAMLMapping.Entry) throws(ComposeError) -> StackNetwork {
        let fields = try fields(of: entry)
        var network = StackNetwork()
        let external = try external(fields)
        network.isExternal = external.isExternal
        network.name = try fields.text("name")
        if network.isExternal {
            network.name = try name(network.name, or: external.name, "network", entry)
        }
        network.driver = try fields.text("driver")
        network.driverOptions = try fields.options("driver_opts")
        if let ipam = try fields.inner("ipam") {
            network.ipamDriver = try ipam.text("driver")
            for item in try ipam.items("config") ?? [] {
                network.subnets.append(try FieldReader(item, path: "Ipam.Config").text("subnet"))
            }
        }
        network.isInternal = try fields.flag("internal") ?? false
        network.attachable = try fields.flag("attachable") ?? false
        network.labels = try fields.labels("labels")
        return network
    }

    func volume(_ entry: YAMLMapping.Entry) throws(ComposeError) -> StackVolume {
        let fields = try fields(of: entry)
        var volume = StackVolume()
        let external = try external(fields)
        volume.isExternal = external.isExternal
        volume.name = try fields.text("name")
        volume.driver = try fields.text("driver")
        volume.driverOptions = try fields.options("driver_opts")
        volume.labels = try fields.labels("labels")
        if let range = try fields.inner("x-cluster-spec")?.inner("capacity_range") {
            _ = (try range.bytes("required_bytes"), try range.bytes("limit_bytes"))
        }
        guard volume.isExternal else { return volume }
        let output = [
            ("driver", !volume.driver.isEmpty),
            ("driver_opts", volume.driverOptions?.isEmpty == false),
            ("labels", !volume.labels.isEmpty),
        ]
        if let (key, _) = output.first(where: \.1) {
            throw .refused(
                "conflicting parameters \"external\" and \"\(key)\" specified for volume "
                    + "\"\(entry.key)\"",
                at: fields.fields.entry(key)?.keyLocation ?? entry.keyLocation
            )
        }
        volume.name = try name(volume.name, or: external.name, "volume", entry)
        return volume
    }

    func object(
        _ entry: YAMLMapping.Entry,
        _ kind: String
    ) throws(ComposeError) -> StackObject {
        let fields = try fields(of: entry)
        var object = StackObject(location: entry.keyLocation)
        let external = try external(fields)
        object.isExternal = external.isExternal
        object.name = try fields.text("name")
        object.file = try fields.text("file")
        object.labels = try fields.labels("labels")
        object.driver = try fields.text("driver")
        object.driverOptions = try fields.options("driver_opts") ?? [:]
        object.templateDriver = try fields.text("template_driver")
        if object.isExternal {
            object.name = try name(object.name, or: external.name, kind, entry)
        } else if object.driver.isEmpty {
            object.isWithoutFile = object.file.isEmpty
            object.file = FilePath.absolute(object.file, in: input.projectDirectory)
        } else if !object.file.isEmpty {
            throw .refused(
                "\(kind) \(entry.key): \(kind).driver and \(kind).file conflict; only use \(kind).driver",
                at: entry.keyLocation
            )
        }
        return object
    }
}
