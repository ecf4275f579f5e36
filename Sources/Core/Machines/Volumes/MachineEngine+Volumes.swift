package import Basics
import ContainerShell
package import SwarmModel

// Volumes and bind mounts, which are all on the machine's simulated disk.
extension MachineEngine {
    /// Creates a volume unless a volume with this name exists.
    package mutating func createVolume(
        _ name: String,
        labels: [String: String] = [:],
        options: [String: String] = [:],
        at now: WallTime
    ) -> MachineVolume {
        if let volume = volumes[name] { return volume }
        let volume = MachineVolume(name: name, labels: labels, options: options, createdAt: now)
        volumes[name] = volume
        makeDirectory(MachineVolume.directory(of: name), at: now)
        report(
            EngineEvent(
                type: "volume",
                action: "create",
                id: name,
                attributes: ["driver": "local"],
                time: now
            )
        )
        return volume
    }

    /// Returns the containers that mount a volume, including stopped containers.
    package func users(ofVolume name: String) -> [ContainerID] {
        listed.filter { container in container.mounts.contains { $0.name == name } }.map(\.id)
    }

    /// Returns the total size of a volume's files in bytes.
    package func size(ofVolume name: String) -> Int {
        disk.branch(at: MachineVolume.directory(of: name))?.size ?? 0
    }

    /// Deletes a local volume and its contents.
    ///
    /// - Throws: 409 if a container mounts the volume.
    package mutating func removeVolume(_ name: String, at now: WallTime) throws(EngineError) {
        let users = users(ofVolume: name)
        guard users.isEmpty else {
            let ids = users.map(\.description).joined(separator: ", ")
            throw .conflict("remove \(name): volume is in use - [\(ids)]")
        }
        try? disk.remove("/var/lib/docker/volumes/\(name)", recursively: true, at: now)
        guard volumes.removeValue(forKey: name) != nil else { return }
        report(
            EngineEvent(
                type: "volume",
                action: "destroy",
                id: name,
                attributes: ["driver": "local"],
                time: now
            )
        )
    }

    private mutating func makeDirectory(_ path: String, at now: WallTime) {
        try? disk.makeDirectory(path, withParents: true, at: now)
    }

    // MARK: - Container mounts

    /// Returns the mounts that a new container requests, creating any missing volumes.
    ///
    /// - Source: moby daemon/volumes.go, `registerMountPoints`.
    mutating func mounts(
        of container: StandaloneContainer,
        _ warnings: inout [String],
        at now: WallTime
    ) throws(EngineError) -> [MountPoint] {
        var mounts: [String: MountPoint] = [:]
        for text in container.host.texts("VolumesFrom") {
            let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
            let other = try self.container(parts.first ?? "")
            for var mount in other.mounts where mount.kind != .tmpfs {
                if parts.count > 1, parts[1] == "ro" { mount.isWritable = false }
                mount.isAnonymous = false
                mounts[mount.destination] = mount
            }
        }
        var desired: [MountPoint] = []
        for text in container.host.texts("Binds") { desired.append(try MountReading.bind(text)) }
        for form in container.host["Mounts"]?.elements ?? [] {
            desired.append(try MountReading.mount(form, on: disk))
        }
        for path in (container.host["Tmpfs"]?.members ?? []).map(\.key) {
            desired.append(MountPoint(kind: .tmpfs, destination: path))
        }
        var seen: Set<String> = []
        for mount in desired {
            guard seen.insert(mount.destination).inserted else {
                throw .wrong("Duplicate mount point: \(mount.destination)")
            }
            mounts[mount.destination] = mount
        }
        for path in (container.config["Volumes"]?.members ?? []).map(\.key) {
            let location = ContainerPath.plain(path)
            guard mounts[location] == nil else { continue }
            mounts[location] = MountPoint(
                kind: .volume,
                destination: location,
                driver: "local",
                isAnonymous: true
            )
        }
        let labels = (container.host["Mounts"]?.elements ?? []).reduce(
            into: [String: [String: String]]()
        ) {
            $0[$1["Source"]?.text ?? ""] = $1["VolumeOptions"]?["Labels"]?.texts
        }
        var all: [MountPoint] = []
        for var mount in mounts.values.sorted(by: { $0.destination < $1.destination }) {
            if mount.kind == .volume {
                if mount.name.isEmpty {
                    mount.name = ContainerID(using: &random).description
                    mount.isAnonymous = true
                }
                let marks = mount.isAnonymous ? [MachineVolume.anonymousLabel: ""] : [:]
                _ = createVolume(mount.name, labels: labels[mount.name] ?? marks, at: now)
                mount.source = MachineVolume.directory(of: mount.name)
                // A volume recorded in the swarm's store also needs its directory on this disk.
                makeDirectory(mount.source, at: now)
            } else if mount.kind == .bind {
                if disk.entry(at: mount.source) == nil { makeDirectory(mount.source, at: now) }
                warnings.append(
                    "\(mount.source) is a directory on skep's simulated machine. No files "
                        + "on this computer are read or written"
                )
            }
            all.append(mount)
        }
        return all
    }

    /// Copies the current contents of a container's mounts from the disk into the container.
    package mutating func mountIn(_ id: ContainerID) {
        guard let mounts = containers[id]?.mounts else { return }
        for mount in mounts where mount.kind != .tmpfs {
            guard let branch = disk.branch(at: mount.source) else { continue }
            try? containers[id]?.files.graft(branch, at: mount.destination)
        }
    }

    /// Copies the files that a container changed in its writable mounts back to the machine's disk.
    package mutating func mountOut(_ id: ContainerID) {
        guard let container = containers[id] else { return }
        for mount in container.mounts where mount.kind != .tmpfs && mount.isWritable {
            guard let branch = container.files.branch(at: mount.destination) else { continue }
            try? disk.graft(branch, at: mount.source)
        }
    }

    /// Mounts the volumes of a container that has never started, as `docker cp` does.
    package mutating func mountIfNew(_ id: ContainerID) {
        guard let container = containers[id], container.run.startedAt == nil else { return }
        layMounts(id, at: container.createdAt)
    }

    /// Creates a container's mount points.
    ///
    /// An empty volume is populated from the image.
    mutating func layMounts(_ id: ContainerID, at now: WallTime) {
        guard var container = containers[id] else { return }
        for mount in container.mounts {
            let location = container.files.entry(at: mount.destination)
            let source = disk.branch(at: mount.source)
            if location == nil, source?.isDirectory ?? true {
                try? container.files.makeDirectory(mount.destination, withParents: true, at: now)
            } else if location == nil, let source {
                let parent = ContainerPath.parent(of: mount.destination)
                try? container.files.makeDirectory(parent, withParents: true, at: now)
                try? container.files.graft(source, at: mount.destination)
            }
            if mount.kind == .volume, source?.isBare == true,
                let old = container.files.branch(at: mount.destination), !old.isBare
            {
                try? disk.graft(old, at: mount.source)
            }
        }
        container.files.setMount("/", isWritable: !container.host.flag("ReadonlyRootfs"))
        for mount in container.mounts {
            container.files.setMount(mount.destination, isWritable: mount.isWritable)
        }
        containers[id] = container
        mountIn(id)
    }
}

/// Parses mounts in the formats that clients send.
enum MountReading {
    private static let propagations = [
        "private", "rprivate", "shared", "rshared", "slave", "rslave",
    ]
    private static let modes = [
        "rw", "ro", "z", "Z", "nocopy", "consistent", "cached", "delegated",
    ]

    /// `SOURCE:DESTINATION[:OPTIONS]`.
    static func bind(_ text: String) throws(EngineError) -> MountPoint {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (1...3).contains(parts.count), !parts.contains("") else {
            throw .wrong("invalid volume specification: '\(text)'")
        }
        let target = parts.count == 1 ? parts[0] : parts[1]
        try check(target: target, text)
        let options = parts.count > 2 ? parts[2].split(separator: ",").map(String.init) : []
        if let wrong = options.first(where: { !modes.contains($0) && !propagations.contains($0) }) {
            throw .wrong("invalid mode: \(wrong)")
        }
        var mount = MountPoint(kind: .volume, destination: ContainerPath.plain(target))
        mount.isWritable = !options.contains("ro")
        if parts.count > 1, parts[0].hasPrefix("/") {
            mount.kind = .bind
            mount.source = ContainerPath.plain(parts[0])
            mount.mode = parts.count > 2 ? parts[2] : ""
            mount.propagation = options.first { propagations.contains($0) } ?? "rprivate"
            return mount
        }
        if parts.count > 1 {
            try VolumeRules.check(name: parts[0])
            mount.name = parts[0]
        }
        mount.driver = "local"
        mount.mode = parts.count > 2 ? parts[2] : "z"
        return mount
    }

    /// Parses an element of `HostConfig.Mounts`.
    static func mount(_ form: JSONValue, on disk: FileTree) throws(EngineError) -> MountPoint {
        let type = form["Type"]?.text ?? ""
        let source = form["Source"]?.text ?? ""
        let target = form["Target"]?.text ?? ""
        func failure(_ message: String) -> EngineError {
            .wrong("invalid mount config for type \"\(type)\": \(message)")
        }
        guard !target.isEmpty else { throw failure("field Target must not be empty") }
        guard target.hasPrefix("/") else {
            throw failure("invalid mount path: '\(target)' mount path must be absolute")
        }
        guard let kind = MountPoint.Kind(rawValue: type) else {
            throw failure("mount type unknown")
        }
        var mount = MountPoint(kind: kind, destination: ContainerPath.plain(target))
        mount.isWritable = !(form["ReadOnly"]?.flag ?? false)
        switch kind {
        case .bind:
            guard !source.isEmpty else { throw failure("field Source must not be empty") }
            guard source.hasPrefix("/") else {
                throw failure("invalid mount path: '\(source)' mount path must be absolute")
            }
            mount.source = ContainerPath.plain(source)
            let makesIt = form["BindOptions"]?["CreateMountpoint"]?.flag ?? false
            guard makesIt || disk.entry(at: mount.source) != nil else {
                throw failure(
                    "bind source path does not exist: \(source) (the machine's directories "
                        + "are simulated: use -v \(source):\(target) to create it)"
                )
            }
            mount.propagation = form["BindOptions"]?["Propagation"]?.text ?? "rprivate"
        case .volume:
            if !source.isEmpty { try VolumeRules.check(name: source) }
            try VolumeRules.check(
                driver: form["VolumeOptions"]?["DriverConfig"]?["Name"]?.text ?? "",
                of: source
            )
            mount.name = source
            mount.driver = "local"
            mount.mode = "z"
        case .tmpfs:
            guard source.isEmpty else { throw failure("field Source must not be specified") }
        }
        return mount
    }

    private static func check(target: String, _ text: String) throws(EngineError) {
        guard target.hasPrefix("/") else {
            throw .wrong(
                "invalid volume specification: '\(text)': invalid mount path: '\(target)' mount "
                    + "path must be absolute"
            )
        }
        guard ContainerPath.plain(target) != "/" else {
            throw .wrong(
                "invalid volume specification: '\(text)': invalid specification: destination "
                    + "can't be '/'"
            )
        }
    }
}
