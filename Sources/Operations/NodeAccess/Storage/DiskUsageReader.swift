import Basics
import EngineClient
import NodeCalls
import SwarmModel

/// Reads an engine's disk usage.
struct DiskUsageReader {
    struct VolumeSizes {
        var bytes: [String: Int64] = [:]
        /// The volumes that the engine failed to measure.
        var unreadable: Set<String> = []
    }

    /// The timeout for disk usage requests, which is long because measuring large volumes is slow.
    private static let timeout = Duration.seconds(180)

    let engine: EngineConnection

    init(engine: EngineConnection) {
        var slowEngine = engine
        slowEngine.setTimeout(Self.timeout)
        self.engine = slowEngine
    }

    /// Returns the disk usage without volume sizes.
    func diskUsage() async throws(EngineError) -> NodeDiskUsage {
        let usage = try await usage(of: ["image", "container", "build-cache"])
        // Without the container list, all images would appear unused.
        guard (usage["Containers"] ?? usage["ContainerUsage"]) != nil else {
            throw EngineError(status: 502, message: "the engine did not list its containers")
        }
        let volumes = try await engine.json(EngineRequest(.get, "/volumes"))
        var diskUsage = NodeDiskUsage(usage: usage)
        // Global volumes of a driver or the swarm are not on the node's disk, and other nodes may
        // mount them.
        let local = (volumes["Volumes"]?.elements ?? []).filter { $0["Scope"]?.text != "global" }
        diskUsage.volumes = local.compactMap {
            $0["Name"]?.text.map { NodeDiskUsage.Volume(name: $0) }
        }
        return diskUsage
    }

    /// Measures the local volumes.
    ///
    /// - Source: an engine reports the size -1 if it cannot list or stat an entry of the volume
    ///   (moby: volume/service/convert.go).
    func volumeSizes() async throws(EngineError) -> VolumeSizes {
        let usage = try await usage(of: ["volume"])
        var sizes = VolumeSizes()
        var budget = SizeBudget()
        for volume in usage.listed("Volumes", since152: "VolumeUsage") {
            guard let name = volume["Name"]?.text, let size = volume["UsageData"]?["Size"],
                let bytes = size.integer
            else { continue }
            if bytes < 0 {
                sizes.unreadable.insert(name)
            } else {
                sizes.bytes[name] = budget.take(size)
            }
        }
        return sizes
    }

    /// Requests `/system/df` for some object types.
    ///
    /// Engines before API 1.42 ignore `types` and measure everything.
    ///
    /// - Source: since 1.52, individual objects are listed only with `verbose`, which older
    ///   versions ignore (moby: api/docs/CHANGELOG.md,
    ///   daemon/server/router/system/system_routes.go).
    private func usage(of types: [String]) async throws(EngineError) -> JSONValue {
        let query = types.map { (name: "type", value: $0) } + [(name: "verbose", value: "1")]
        return try await engine.json(EngineRequest(.get, "/system/df", query: query))
    }
}

/// Clamps the sizes that an engine reports, which may have any value.
///
/// The clamped sizes can be summed without overflow, even across many nodes.
struct SizeBudget {
    private var left: Int64 = 1 << 50

    /// Clamps one size that is not summed with others.
    static func size(_ size: JSONValue) -> Int64 {
        var budget = SizeBudget()
        return budget.take(size)
    }

    mutating func take(_ size: JSONValue?) -> Int64 {
        let taken = min(max(0, size?.integer ?? 0), left)
        left -= taken
        return taken
    }
}

extension JSONValue {
    /// Returns the objects of one type from a `GET /system/df` response.
    fileprivate func listed(_ name: String, since152 newName: String) -> [JSONValue] {
        (self[newName]?["Items"] ?? self[name])?.elements ?? []
    }
}

extension NodeDiskUsage {
    /// Parses a `GET /system/df` response.
    init(usage: JSONValue) {
        var budget = SizeBudget()
        let images = usage.listed("Images", since152: "ImageUsage").map { image in
            let size = budget.take(image["Size"])
            let shared = max(0, image["SharedSize"]?.integer ?? 0)
            // Older engines report missing names as `<none>`.
            let names = { (key: String) in
                (image[key]?.elements ?? []).compactMap(\.text).filter { !$0.contains("<none>") }
            }
            return Image(
                id: image["Id"]?.text ?? "",
                tags: names("RepoTags"),
                digests: names("RepoDigests"),
                size: size,
                ownSize: max(0, size - shared)
            )
        }
        let imageSize = usage["ImageUsage"]?["TotalSize"] ?? usage["LayersSize"]
        var rest = SizeBudget()
        self.init(
            images: images,
            imageSize: imageSize.map { SizeBudget.size($0) },
            containers: usage.listed("Containers", since152: "ContainerUsage").map {
                Container($0, &rest)
            },
            cacheSize: usage.listed("BuildCache", since152: "BuildCacheUsage")
                .filter { $0["InUse"]?.flag != true && $0["Shared"]?.flag != true }
                .reduce(0) { $0 + rest.take($1["Size"]) }
        )
    }
}

extension NodeDiskUsage.Container {
    init(_ summary: JSONValue, _ budget: inout SizeBudget) {
        let id = summary["Id"]?.text ?? ""
        let name = summary["Names"]?.elements.first?.text ?? String(id.prefix(12))
        self.init(
            id: id,
            name: name.hasPrefix("/") ? String(name.dropFirst()) : name,
            image: summary["ImageID"]?.text ?? "",
            state: summary["State"]?.text ?? "",
            size: budget.take(summary["SizeRw"]),
            task: summary["Labels"]?["com.docker.swarm.task.id"]?.text.flatMap { TaskID($0) },
            volumes: Self.names(of: "volume", in: summary)
        )
        service = summary["Labels"]?["com.docker.swarm.service.id"]?.text.flatMap { ServiceID($0) }
        mountedImages = Self.names(of: "image", in: summary)
    }

    private static func names(of type: String, in summary: JSONValue) -> [String] {
        (summary["Mounts"]?.elements ?? []).compactMap { mount in
            mount["Type"]?.text == type ? mount["Name"]?.text : nil
        }
    }
}
