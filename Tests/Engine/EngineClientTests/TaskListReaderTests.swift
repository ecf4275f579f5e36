import Basics
import Foundation
import SwarmModel
import Testing

@testable import EngineClient

/// Compares the fast reader with the `Decodable` implementation of the same format.
struct TaskListReaderTests {
    private func read(_ bytes: [UInt8]) throws -> [SwarmTask] {
        try TaskListReader.tasks(in: bytes) { _ in
            nil
        } lookup: { _, json in
            ("web", Shared(try JSONDecoder().decode(TaskSpec.self, from: Data(json))))
        }
    }

    @Test(arguments: [(7, "known"), (6, "started")])
    func `reuses a known task only if its version is the same`(version: UInt64, message: String)
        throws
    {
        var known = try #require(try read(Self.unusual).last)
        (known.meta.version, known.status.message) = (version, "known")
        let tasks = try TaskListReader.tasks(in: Self.unusual) { _ in
            known
        } lookup: { _, _ in
            ("web", known.spec)
        }
        #expect(tasks.count == 2 && tasks.last?.status.message == message)
    }

    private func decode(_ bytes: [UInt8]) throws -> [SwarmTask] {
        try JSONDecoder().decode([EngineTask].self, from: Data(bytes)).compactMap {
            $0.task(epoch: EngineMirror.epoch, serviceName: "web", spec: Shared($0.taskSpec))
        }
    }

    private static let id = String(repeating: "a", count: 25)
    private static let unusual = Array(
        #"""
        [ {"ID":"\#(id)","Spec":{}},
          {"ID":"\#(id)","Spec":{},"ServiceID":"\#(id)","Slot":null,"Version":{},"JobIteration":{}},
          {"ID" : "\#(id)", "Version":{"Index":7}, "CreatedAt":"0001-01-01T00:00:00Z",
           "UpdatedAt":"2024-05-01T08:00:01Z", "Slot":3,
           "Future":[{"a":"]}\"\\"}, 1.5e3, true], "Spec":{"ContainerSpec":{"Args":["}\"{"]}},
           "ServiceID":"\#(id)", "NodeID":"", "JobIteration":{"Index":2}, "DesiredState":"complete",
           "GenericResources":[{"NamedResourceSpec":{"Kind":"gpu","Value":"g0"}}],
           "NetworksAttachments":[{"Network":{"ID":"\#(id)"},"Addresses":["10.0.0.2/24"]},
             {"Network":{"ID":"x"},"Addresses":null}],
           "Status":{"Timestamp":"2024-05-01T10:00:00.5+02:00","State":"failed","Message":"started",
             "Err":"exec: \"\u003cé\ud83d\ude00\"\n",
             "ContainerStatus":{"ContainerID":"\#(String(repeating: "0f", count: 32))","PID":9,"ExitCode":-1},
             "PortStatus":{"Ports":[{"TargetPort":80,"PublishMode":"host"},{"TargetPort":80,"PublishMode":"host"}]}}} ]
        """#.utf8
    )

    @Test func `reads the same tasks as the decoder`() throws {
        for bytes in [try Fixture.bytes("tasks"), Self.unusual] {
            let tasks = try read(bytes)
            #expect(!tasks.isEmpty)
            #expect(tasks == (try decode(bytes)))
        }
    }

    @Test func `reads every field that the encoder writes`() throws {
        let task = try #require(try decode(Self.unusual).last)
        let encoded = EngineTask(task, epoch: EngineMirror.epoch) {
            Network(id: $0, spec: NetworkSpec(name: "n"))
        }
        let bytes = Array(try JSONEncoder().encode([encoded]))
        #expect(try read(bytes) == decode(bytes))
    }

    /// A field that is added to the decoder fails this test until the sample has it, and then fails
    /// the comparison until the reader has it.
    @Test func `the sample sets every field that the decoder reads`() throws {
        func missing(in value: Any, at path: String) -> [String] {
            let mirror = Mirror(reflecting: value)
            if mirror.displayStyle == .optional || mirror.displayStyle == .collection {
                return mirror.children.first.map { missing(in: $0.value, at: path) } ?? [path]
            }
            guard "\(mirror.subjectType)".hasPrefix("Engine"), !(value is EngineTime) else {
                return []
            }
            return mirror.children.flatMap {
                missing(in: $0.value, at: "\(path).\($0.label ?? "")")
            }
        }
        let tasks = try JSONDecoder().decode([EngineTask].self, from: Data(Self.unusual))
        #expect(missing(in: try #require(tasks.last), at: "task") == [])
    }

    @Test func `rejects a truncated list`() {
        for length in Self.unusual.indices {
            #expect(throws: (any Error).self) { try read(Array(Self.unusual.prefix(length))) }
        }
    }
}
