import Compose
import SwarmModel
import Testing

@Suite struct StackCaseTests {
    @Test(arguments: StackCases.names)
    func `converts a stack file to the requests that docker sends`(name: String) throws {
        let sent = try StackCases.sent(
            StackCases.files(of: name),
            StackCases.environment(of: name)
        )
        let recorded = try StackCases.recorded(name)
        for (mine, docker) in zip(sent.elements, recorded.elements) {
            #expect(mine.isEquivalent(as: docker), "\(mine)\n\n\(docker)")
        }
        #expect(sent.elements.count == recorded.elements.count)
    }

    private static func wide(_ bytes: [UInt8], lowByteFirst: Bool) -> [UInt8] {
        ("\u{FEFF}" + String(decoding: bytes, as: UTF8.self)).utf16.flatMap { unit -> [UInt8] in
            let (low, high) = (UInt8(unit & 0xFF), UInt8(unit >> 8))
            return lowByteFirst ? [low, high] : [high, low]
        }
    }

    private static func ended(_ bytes: [UInt8], by end: String) -> [UInt8] {
        bytes.flatMap { $0 == UInt8(ascii: "\n") ? Array(end.utf8) : [$0] }
    }

    @Test(arguments: StackCases.names)
    func `the encoding and line endings of a file do not change the stack`(
        name: String
    ) throws {
        let (files, environment) = (StackCases.files(of: name), StackCases.environment(of: name))
        let plain = try StackCases.sent(files, environment)
        let forms: [([UInt8]) -> [UInt8]] = [
            { [0xEF, 0xBB, 0xBF] + $0 }, { Self.wide($0, lowByteFirst: true) },
            { Self.wide($0, lowByteFirst: false) }, { Self.ended($0, by: "\r\n") },
            { Self.ended($0, by: "\r") },
            { Self.wide(Self.ended($0, by: "\r\n"), lowByteFirst: true) },
        ]
        for form in forms {
            #expect(try StackCases.sent(files, environment, change: form) == plain)
        }
    }

    @Test func `derives the cluster's objects from the requests that docker sends`() throws {
        let files = StackCases.files(of: "objects")
        let input = ComposeInput(
            files: try files.map { SourceFile(path: $0, bytes: try StackCases.bytes($0)) }
        )
        let stack = try ComposeLoader.load(input, readFile: StackCases.bytes)
        let objects = stack.objects(of: try StackName("shop"))
        #expect(objects.externalNetworks == ["host", "older", "street"])
        #expect(objects.networks.map(\.addressDriver) == [DriverSpec(name: "other")])
        #expect(objects.secrets.map(\.driver?.name) == [nil, "safe"])
        #expect(objects.configs.map(\.templating?.name) == ["golang"])
        let specs = try #require(stack.specs(of: "shop"))
        let press = try #require(specs.last)
        #expect(press.task.container.configs.map(\.file?.name) == ["rules", nil, "/etc/site.conf"])
        #expect(press.task.container.privileges?.credentialConfig != nil)
        #expect(press.task.blocks == [.resources, .placement])
    }
}
