import Basics
import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

// `GET /system/df`, which reports an engine's disk usage.
extension EngineView {
    /// Since API 1.52, the response has a summary per object type.
    ///
    /// With `verbose`, the summaries list their objects and the legacy lists are omitted.
    package func usageReply(
        _ containers: [ListedContainer],
        _ query: QueryItems
    ) throws(EngineError) -> APIReply {
        let volumes = volumeUsage(of: containers)
        let images = own.images.all
        let all = images.map { summary(of: $0, usedBy: containers) }
        let size = images.reduce(0) { $0 + $1.size }
        let isVerbose = form.has(52) && query.flag("verbose")
        var reply: JSONValue = [:]
        if !isVerbose {
            reply = [
                "LayersSize": JSONValue(size),
                "Images": .array(all),
                "Containers": .array(containers.map(\.usage)),
                "Volumes": .array(volumes),
                "BuildCache": [],
                "BuilderSize": 0,
            ]
        }
        guard form.has(52) else { return try .json(reply) }
        let used = Set(containers.map(\.imageID))
        let idle = images.filter { !used.contains($0.id) }
        let inUse = volumes.filter { $0["UsageData"]?["RefCount"]?.integer != 0 }
        return try .json(
            reply.adding(
                "ImageUsage",
                Self.usage(
                    all,
                    active: images.count - idle.count,
                    size: size,
                    reclaimable: idle.reduce(0) { $0 + $1.size },
                    isVerbose
                )
            )
            .adding(
                "ContainerUsage",
                Self.usage(
                    containers.map(\.usage),
                    active: containers.count(where: \.isRunning),
                    isVerbose
                )
            )
            .adding("VolumeUsage", Self.usage(volumes, active: inUse.count, isVerbose))
            .adding("BuildCacheUsage", [:])
        )
    }

    /// Returns the summary for one object type.
    ///
    /// Like Docker, it omits zero values.
    private static func usage(
        _ items: [JSONValue],
        active: Int,
        size: Int64 = 0,
        reclaimable: Int64 = 0,
        _ isVerbose: Bool
    ) -> JSONValue {
        let numbers: [(String, Int64)] = [
            ("ActiveCount", Int64(active)), ("TotalCount", Int64(items.count)), ("TotalSize", size),
            ("Reclaimable", reclaimable),
        ]
        var members = numbers.filter { $0.1 != 0 }.map {
            JSONValue.Member(key: $0, value: JSONValue($1))
        }
        if isVerbose, !items.isEmpty { members.append(.init(key: "Items", value: .array(items))) }
        return .object(members)
    }

    private func volumeUsage(of containers: [ListedContainer]) -> [JSONValue] {
        volumes.map { volume in
            let users = containers.count { $0.mounts.contains(volume.name) }
            return volume.form.adding(
                "UsageData",
                ["Size": JSONValue(own.size(ofVolume: volume.name)), "RefCount": JSONValue(users)]
            )
        }
    }
}

extension ListedContainer {
    fileprivate var usage: JSONValue {
        switch self {
        case .task(let container): container.summary(image: nil)
        case .single(let single): single.summary(withSize: true)
        }
    }
}
