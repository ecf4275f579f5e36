import Basics
import SwarmModel
import Testing

@testable import DockerCommands

/// Property tests for flag parsing with many random values.
@Suite struct FlagPropertyTests {
    private static func text(
        _ random: inout SeededGenerator,
        of characters: String,
        upTo length: Int
    ) -> String {
        let all = Array(characters)
        return String(
            (0..<Int.random(in: 0...length, using: &random)).map { _ in
                all[Int.random(in: 0..<all.count, using: &random)]
            }
        )
    }

    @Test func `quoted fields survive a round trip`() throws {
        var random = SeededGenerator(seed: 1)
        for _ in 0..<500 {
            let fields = (0...Int.random(in: 0...3, using: &random)).map { _ in
                Self.text(&random, of: "ab=,\" é", upTo: 6)
            }
            let line = fields.map { "\"\($0.replacing("\"", with: "\"\""))\"" }
                .joined(separator: ",")
            #expect(try CommaFields.read(line) == fields)
        }
    }

    @Test func `quoted words survive a round trip`() throws {
        var random = SeededGenerator(seed: 2)
        for _ in 0..<500 {
            let arguments = (0...Int.random(in: 0...3, using: &random)).map { _ in
                Self.text(&random, of: "ab #'\"\\\t", upTo: 6)
            }
            let line = arguments.map { word in
                let inner = word.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
                return "\"\(inner)\""
            }
            .joined(separator: " ")
            #expect(try CommandLineSplitter.split(line) == arguments)
        }
    }

    @Test func `the short and long port syntaxes are equivalent`() throws {
        var random = SeededGenerator(seed: 3)
        for _ in 0..<300 {
            let transport = ["tcp", "udp", "sctp"].randomElement(using: &random) ?? "tcp"
            let published = UInt32.random(in: 0...65_535, using: &random)
            let target = UInt32.random(in: 1...65_535, using: &random)
            let short = try PortFlag.read("\(published):\(target)/\(transport)")
            let long = try PortFlag.read(
                "published=\(published),target=\(target),protocol=\(transport)"
            )
            #expect(short == long)
            #expect(short.map(\.publishedPort) == [published])
        }
    }

    /// No user input may crash the console.
    @Test func `any text is either parsed or rejected`() {
        var random = SeededGenerator(seed: 4)
        let readers: [@Sendable (String) throws -> Any] = [
            { try PortFlag.read($0) }, { try MountFlag.read($0, in: "/") },
            { try NetworkFlag.read($0) }, { try FileFlag.secret($0) }, { try LimitFlag.read($0) },
            { try AddressFlag.host($0) }, { try AddressFlag.domain($0) },
            { try AddressFlag.address($0) }, { try KeyValueFlag.label($0) },
            { try PreferenceFlag.read($0) }, { try CredentialFlag.read($0) },
            { try ByteSize.parse($0) }, { try CPUShare.nanoCPUs($0) },
            { try DurationFlag.read($0) }, { try NumberFlag.unsigned($0) },
            { try NumberFlag.signed($0) }, { try NumberFlag.signedDecimal($0) },
            { try CommandLineSplitter.split($0) }, { try GenericResourceFlag.counts([$0]) },
        ]
        var refused = 0
        for _ in 0..<2_000 {
            let text = Self.text(&random, of: "0189-+._:/,=\"'\\[]eEmMgGsx é", upTo: 9)
            for read in readers {
                do {
                    _ = try read(text)
                } catch {
                    refused += 1
                    let reason =
                        (error as? InvalidValue)?.reason ?? (error as? DockerCommandError)?.message
                    #expect(reason?.isEmpty == false)
                }
            }
        }
        #expect(refused > 10_000)
    }

    @Test func `parses sizes and CPU counts`() throws {
        for (text, bytes) in [
            ("0", 0), ("1k", 1_024), ("1.5G", 1_610_612_736), ("3 mb", 3_145_728), ("7b", 7),
        ] {
            #expect(try ByteSize.parse(text) == Int64(bytes))
        }
        for (text, cores) in [("2", 2_000_000_000), (".5", 500_000_000), ("3/4", 750_000_000)] {
            #expect(try CPUShare.nanoCPUs(text) == Int64(cores))
        }
    }
}
