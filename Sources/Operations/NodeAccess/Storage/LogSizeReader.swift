import Basics
import EngineClient
import NodeCalls
import Stacks
import SwarmModel

/// Measures container logs by reading them, which needs no free space and no privileges.
///
/// The Engine API has no field for their size.
struct LogSizeReader {
    /// The bytes that `json-file` adds to a line, less the 8 of a frame's header in the response.
    ///
    /// - Source: moby: daemon/logger/jsonfilelog/jsonlog/jsonlogbytes.go.
    private static let lineOverhead: Int64 = 62
    /// More than one, so that a huge log does not use up the time of all the others.
    private static let parallelism = 4

    let engine: EngineConnection

    /// Returns the logs, the largest first, or `nil` if the engine does not list its containers.
    func sizes(within time: Duration) async -> [ContainerLogSize]? {
        let request = EngineRequest(.get, "/containers/json", query: [("all", "1")])
        guard let list = try? await engine.json(request) else { return nil }
        var budget = SizeBudget()
        let containers = list.elements.map { NodeDiskUsage.Container($0, &budget) }
        let deadline = ContinuousClock.now + time
        // A stopped container cannot be filling the disk now.
        let ordered = containers.filter { !$0.isStopped } + containers.filter(\.isStopped)
        let sizes = await ordered.mapAtOnce(atMost: Self.parallelism) { container in
            await size(of: container, until: deadline)
        }
        return sizes.compactMap(\.self).sorted { $0.bytes > $1.bytes }
    }

    /// Returns `nil` for the other drivers, which limit their files or send the lines elsewhere.
    private func size(
        of container: NodeDiskUsage.Container,
        until deadline: ContinuousClock.Instant
    )
        async -> ContainerLogSize?
    {
        let unread = ContainerLogSize(of: container, bytes: 0, isComplete: false)
        guard .now < deadline else { return unread }
        let path = "/containers/\(percentEncoded(container.id))"
        let details = try? await engine.json(EngineRequest(.get, path + "/json"))
        guard let config = details?["HostConfig"]?["LogConfig"], config["Type"]?.text == "json-file"
        else { return nil }
        let limit = config["Config"]?["max-size"]?.text
        let isRotated = limit != nil && limit != "-1"
        let size: ContainerLogSize? = await lastReport(until: deadline) { report in
            var size = ContainerLogSize(
                of: container,
                bytes: 0,
                isComplete: false,
                isRotated: isRotated
            )
            let query = [(name: "stdout", value: "1"), (name: "stderr", value: "1")]
            do {
                for try await bytes in try await engine.stream(
                    EngineRequest(.get, path + "/logs", query: query)
                ) {
                    let lines = bytes.count { $0 == UInt8(ascii: "\n") }
                    size.bytes += Int64(bytes.count) + Int64(lines) * Self.lineOverhead
                    report(size)
                }
                size.isComplete = true
                report(size)
            } catch {
                // The bytes so far are a lower limit.
            }
        }
        return size ?? unread
    }
}
