package import Basics
import Machines
package import SwarmModel
import SwarmStore

// Responses for named volumes, which are local to each node.
extension EngineView {
    /// A volume on the machine, recorded either in the swarm's store or only in the engine.
    struct ListedVolume {
        let name: String
        let driver: String
        let labels: [String: String]
        /// The node that the volume belongs to in the cluster state, or `nil` if only the machine's
        /// engine has the volume.
        let node: NodeID?
        let form: JSONValue
    }

    var volumes: [ListedVolume] {
        let swarms = store.volumes.filter { $0.node == node?.id }
        let names = Set(swarms.map(\.name))
        let others = (engine?.volumes.values.map { $0 } ?? []).filter { !names.contains($0.name) }
        return
            (swarms.map { volume in
                ListedVolume(
                    name: volume.name,
                    driver: volume.driver,
                    labels: volume.labels,
                    node: volume.node,
                    form: (try? JSONValue(encoding: EngineVolume(volume, epoch: epoch))) ?? .null
                )
            }
            + others.map { volume in
                ListedVolume(
                    name: volume.name,
                    driver: "local",
                    labels: volume.labels,
                    node: nil,
                    form: volume.wireForm
                )
            })
            .sorted { $0.name < $1.name }
    }

    /// The volumes that this machine's containers mount, including stopped containers.
    private var mountedVolumes: Set<String> {
        var names = Set((engine?.listed ?? []).flatMap { $0.mounts.map(\.name) })
        guard let node else { return names }
        for task in store.tasks(on: node.id) {
            names.formUnion(
                task.spec.value.container.mounts.filter { $0.kind == .volume }.map(\.source)
            )
        }
        return names
    }

    package func volumeList(_ query: QueryItems) throws(EngineError) -> APIReply {
        let filters = try query.filters()
        try filters.check(accepted: ["name", "driver", "label", "dangling"])
        let mounted = mountedVolumes
        let kept = volumes.filter { volume in
            fits(filters["name"]) { volume.name.contains($0) }
                && fits(filters["driver"]) { volume.driver == $0 }
                && FilterRules.has(volume.labels, all: FilterRules.labels(filters["label"]))
                && fits(filters["dangling"]) {
                    ["1", "true"].contains($0) != mounted.contains(volume.name)
                }
        }
        return try .json(["Volumes": .array(kept.map(\.form)), "Warnings": .null] as JSONValue)
    }

    private func fits(_ requested: [String], _ test: (String) -> Bool) -> Bool {
        requested.isEmpty || requested.contains(where: test)
    }

    package func volumeReply(_ name: String) throws(EngineError) -> APIReply {
        guard let volume = volumes.first(where: { $0.name == name }) else {
            throw EngineError(status: 404, message: "get \(name): no such volume")
        }
        return try .json(volume.form)
    }

    /// Parses a request to create a volume.
    ///
    /// `name` is used if the request has no name.
    ///
    /// - Throws: 400 for a name that is not a valid directory name, or 404 for an unknown driver.
    package func newVolume(
        _ request: APIRequest,
        name other: String
    ) throws(EngineError) -> (name: String, labels: [String: String], options: [String: String]) {
        let body = try request.jsonIfAny()
        var name = body["Name"]?.text ?? ""
        var labels = try Self.strings(body["Labels"])
        if name.isEmpty {
            name = other
            labels[MachineVolume.anonymousLabel] = ""
        }
        try VolumeRules.check(driver: body["Driver"]?.text ?? "", of: name)
        try VolumeRules.check(name: name)
        return (name, labels, try Self.strings(body["DriverOpts"]))
    }

    private static func strings(_ value: JSONValue?) throws(EngineError) -> [String: String] {
        guard let value, value != .null else { return [:] }
        return try APIRequest.decode([String: String].self, from: value)
    }

    /// Returns the node that a volume belongs to in the cluster state, or `nil` if only the
    /// machine's engine has the volume.
    ///
    /// - Throws: 404 if the volume does not exist.
    package func keeper(ofVolume name: String) throws(EngineError) -> NodeID? {
        guard let volume = volumes.first(where: { $0.name == name }) else {
            throw EngineError(status: 404, message: "get \(name): no such volume")
        }
        return volume.node
    }

    /// Returns the volumes that a prune removes.
    ///
    /// Since API 1.42, only anonymous volumes are removed unless the `all` filter is set.
    package func unusedVolumes(
        _ query: QueryItems,
        version: APIVersion
    ) throws(EngineError) -> [String] {
        let filters = try query.filters()
        try filters.check(accepted: ["label", "label!", "all"])
        let takesAll =
            version < APIVersion(1, 42)
            || filters["all"].contains { ["1", "true"].contains($0) }
        let options = try PruneFilter(filters, at: epoch)
        let mounted = mountedVolumes
        return volumes.filter {
            !mounted.contains($0.name)
                && (takesAll || $0.labels[MachineVolume.anonymousLabel] != nil)
                && options.takes($0.labels)
        }.map(\.name)
    }
}

extension MachineVolume {
    fileprivate var wireForm: JSONValue {
        [
            "CreatedAt": .string(createdAt.rfc3339),
            "Driver": "local",
            "Labels": labels.isEmpty ? .null : JSONValue(labels),
            "Mountpoint": .string(Self.directory(of: name)),
            "Name": .string(name),
            "Options": options.isEmpty ? .null : JSONValue(options),
            "Scope": "local",
        ]
    }
}
