import Basics
import ClusterSession
import ServerAPI
import SwarmModel
import Testing

@Suite struct StreamTests {
    private let task = TaskID("40cwry5hrqshbzuuhruc5i856")
    private let node = NodeID("dxejbanocfdxxti1h3x074rt8")
    private let service = ServiceID("beswzkvj52qfzd86raaxntitm")

    private func line(_ stream: LogLine.Stream = .stdout) throws -> LogLine {
        let epoch = try #require(WallTime(rfc3339: "2026-11-23T04:26:00Z"))
        let time = try #require(WallTime(rfc3339: "2026-11-23T04:26:04.422391182Z"))
        return LogLine(
            moment: .zero + (time - epoch),
            task: try #require(task),
            node: node,
            stream: stream,
            text: "out-74"
        )
    }

    private func framing(_ items: [String: String], terminal: Bool = false) throws -> LogFraming {
        let epoch = try #require(WallTime(rfc3339: "2026-11-23T04:26:00Z"))
        return LogFraming(
            query: try LogQuery(QueryItems(items), epoch: epoch),
            source: .service(try #require(service)),
            isTerminal: terminal,
            epoch: epoch
        )
    }

    @Test func `API-6 a service log line matches the recorded bytes`() throws {
        let framing = try framing(["stdout": "1", "timestamps": "1", "details": "1"])
        let bytes = framing.bytes(of: [try line()])
        #expect(Array(bytes.prefix(8)) == [1, 0, 0, 0, 0, 0, 0, 0xC2])
        #expect(
            String(decoding: bytes.dropFirst(8), as: UTF8.self)
                == "2026-11-23T04:26:04.422391182Z com.docker.swarm.node.id="
                + "dxejbanocfdxxti1h3x074rt8,com.docker.swarm.service.id="
                + "beswzkvj52qfzd86raaxntitm,com.docker.swarm.task.id="
                + "40cwry5hrqshbzuuhruc5i856 out-74\n"
        )
    }

    @Test func `API-6 sends only the requested streams, without frames for a TTY`() throws {
        let both = [try line(.stdout), try line(.stderr)]
        let errors = try framing(["stderr": "True", "stdout": "False"]).bytes(of: both)
        #expect(errors.first == 2)
        #expect(errors.count == 8 + 7)
        let raw = try framing(["stdout": "1"], terminal: true).bytes(of: both)
        #expect(String(decoding: raw, as: UTF8.self) == "out-74\n")
    }

    @Test func `API-6 rejects a query that selects no stream`() {
        let error = #expect(throws: EngineError.self) {
            try LogQuery(QueryItems(["tail": "all"]), epoch: WallTime(nanoseconds: 0))
        }
        #expect(error?.status == 400)
    }

    @Test(arguments: [
        ("1.5", Int64(1_500_000_000)), ("1795407963", 1_795_407_963_000_000_000),
        ("1767225600.000000001", 1_767_225_600_000_000_001),
    ])
    func `API-6 times are Unix seconds with nanoseconds`(text: String, time: Int64) throws {
        let query = QueryItems(["since": text, "stdout": "1"])
        let desired = try LogQuery(query, epoch: WallTime(nanoseconds: 0))
        #expect(desired.since == Moment(nanoseconds: time))
    }
}
