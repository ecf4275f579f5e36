import Basics
import EngineClient
import NodeCalls
import Stacks
import SwarmModel

/// Estimates the sizes of container logs, which needs no free space and no privileges.
///
/// The Engine API has no field for the size, and a log can be too large to download. An engine finds
/// the start of a `tail` by counting newlines from the end of the file, so this searches for the
/// shortest tail that starts with the log's first line.
///
/// - Source: moby: pkg/tailfile/tailfile.go, daemon/logger/jsonfilelog/read.go.
struct LogSizeReader {
    /// The search ends when the number of lines is known within this factor.
    private static let precision = 1.2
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
            await Self.search(isRotated: isRotated) { tail in
                await LogSample(of: path, tail: tail, from: engine)
            } report: { bytes, isComplete in
                report(
                    ContainerLogSize(
                        of: container,
                        bytes: bytes,
                        isComplete: isComplete,
                        isRotated: isRotated
                    )
                )
            }
        }
        return size ?? unread
    }

    /// Reports a growing lower limit, and then the estimate.
    static func search(
        isRotated: Bool,
        read: (_ tail: Int?) async -> LogSample?,
        report: (_ bytes: Int64, _ isComplete: Bool) -> Void
    ) async {
        guard var head = await read(nil) else { return }
        var bytes = head.bytes
        report(bytes, head.isWhole)
        if head.isWhole { return }
        var fewest = head.lines
        var most: Int?
        while Double(most ?? .max) > Double(fewest) * precision + 1 {
            let middle = most.map { Int((Double($0) * Double(fewest)).squareRoot().rounded(.up)) }
            let tail = middle ?? fewest * 4
            guard tail < 1 << 36, let sample = await read(tail) else { return }
            // A rotation deletes the first line.
            if isRotated { head = await read(nil) ?? head }
            if sample.time <= head.time {
                most = tail
            } else {
                bytes += Int64(tail - fewest) * sample.lineSize
                fewest = tail
                report(bytes, false)
            }
        }
        report(bytes + bytes / 10, true)
    }
}

/// The first lines of a log or of its tail.
struct LogSample {
    private static let length = 128 << 10
    /// The bytes that `json-file` adds to a line, less the response's frame header and timestamp.
    private static let overhead = 31
    /// The engine splits longer lines.
    private static let longestLine = 16 << 10

    /// The timestamp of the first line, which has a fixed length.
    let time: String
    let lines: Int
    /// The space that the lines take on the disk.
    let bytes: Int64
    let isWhole: Bool

    var lineSize: Int64 { bytes / Int64(max(1, lines)) }
}

extension LogSample {
    fileprivate init?(of container: String, tail: Int?, from engine: EngineConnection) async {
        let query = ["stdout", "stderr", "timestamps"].map { (name: $0, value: "1") }
        let count = (name: "tail", value: tail.map { "\($0)" } ?? "all")
        var text: [UInt8] = []
        do {
            let request = EngineRequest(.get, container + "/logs", query: query + [count])
            for try await piece in try await engine.stream(request) {
                text += piece
                if text.count >= Self.length { break }
            }
        } catch {
            return nil
        }
        // The log of a container with a terminal has no frame headers.
        let first = text.dropFirst(text.first == UInt8(ascii: "2") ? 0 : 8).prefix(30)
        guard !Task.isCancelled, text.isEmpty ? tail == nil : first.last == UInt8(ascii: "Z") else {
            return nil
        }
        let lines = max(text.count { $0 == UInt8(ascii: "\n") }, text.count / Self.longestLine)
        self.init(
            time: String(decoding: first, as: UTF8.self),
            lines: lines,
            bytes: Int64(text.count + lines * Self.overhead),
            isWhole: text.count < Self.length
        )
    }
}
