package import Basics
import EngineClient
import POSIX
package import Replicas
import SwarmModel

extension ContainerRuntime {
    package func lines(of task: TaskID, follow: Bool, tail: Int?) async -> AsyncStream<
        [ReplicaLine]
    > {
        guard let replica = localReplicas[task] else { return AsyncStream { $0.finish() } }
        let (start, reader) = AsyncStream.makeStream(of: Never.self)
        // The log stream of a container that has not started ends immediately.
        let stage = replica.instance.stage ?? .created
        let waits = follow && stage == .created
        if waits { localReplicas[task]?.instance.readers.append(reader) } else { reader.finish() }
        let query = [
            ("stdout", "1"), ("stderr", "1"), ("timestamps", "1"), ("follow", "\(follow)"),
            ("tail", waits ? "all" : tail.map { "\($0)" } ?? "all"),
        ]
        let request = EngineRequest(.get, "/containers/\(replica.name)/logs", query: query)
        return .paced { [engine] channel in
            for await _ in start {}
            try? await Self.read(engine.connection.stream(request), into: channel)
        }
    }

    private static func read(_ log: EngineStream, into channel: SingleValueChannel<[ReplicaLine]>)
        async throws
    {
        var bytes = LogBytes()
        for try await piece in log {
            let lines = bytes.feed(piece).map(line)
            if !lines.isEmpty { await channel.put(lines) }
        }
        let last = bytes.finish().map(line)
        if !last.isEmpty { await channel.put(last) }
    }

    private static func line(_ frame: LogFrames.Frame) -> ReplicaLine {
        let stamp = frame.payload.prefix { $0 != UInt8(ascii: " ") }
        let time = WallTime(rfc3339: String(decoding: stamp, as: UTF8.self))
        var text = frame.payload.dropFirst(time == nil ? 0 : stamp.count + 1)
        for end in "\n\r".utf8 where text.last == end { text.removeLast() }
        return ReplicaLine(
            time: time ?? .now,
            isError: frame.stream != 1,
            text: String(decoding: text, as: UTF8.self)
        )
    }
}
