import Foundation
import Testing

/// Enforces project conventions that the compiler does not check.
@Suite struct TidyTests {
    static let root = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    /// Targets that contain only logic and have no side effects.
    static let pure = [
        "Basics", "SwarmModel", "SwarmStore", "ClusterSession", "RaftCore", "Scheduling",
        "Allocation", "Orchestration", "Overlay", "Agents", "SwarmWorld", "Forecasting",
        "ClusterFuzzer", "ServerAPI", "Cells", "Localization", "Console", "Operations", "NodeCalls",
        "Recording/Asciicasts", "Recording/Format", "GoTemplate", "ContainerShell", "Machines",
        "Lessons", "Reports", "UncheckedWrites",
    ]

    /// The directory of each target, by name.
    static func directories() throws -> [String: String] {
        func children(of parent: String) throws -> [String] {
            try FileManager.default.contentsOfDirectory(atPath: root.appending(path: parent).path)
                .map { "\(parent)/\($0)" }
        }
        let paths = try children(of: "Sources").flatMap { path in
            let isTarget = ["CLI", "Procedures", "Reports", "skep"].contains {
                path == "Sources/\($0)"
            }
            return isTarget ? [path] : try children(of: path)
        }
        return Dictionary(
            uniqueKeysWithValues: try (paths + children(of: "Tools")).map {
                (URL(filePath: $0).lastPathComponent, $0)
            }
        )
    }

    /// Returns every Swift file of a target or of its subdirectory, such as `Recording/Format`.
    static func sources(of target: String) throws -> [(path: String, text: String)] {
        let name = String(target.prefix { $0 != "/" })
        let directory = try #require(try directories()[name]) + target.dropFirst(name.count)
        let walk = FileManager.default.enumerator(
            at: root.appending(path: directory),
            includingPropertiesForKeys: nil
        )
        let files = (walk?.allObjects ?? []).compactMap { $0 as? URL }
            .filter { $0.pathExtension == "swift" }
        return try files.map {
            ("\(name)/\($0.lastPathComponent)", try String(contentsOf: $0, encoding: .utf8))
        }
    }

    static func targets() throws -> [String] { try directories().keys.sorted() }

    @Test(arguments: pure)
    func `pure targets use no clock, system randomness or I/O`(target: String) throws {
        let banned = [
            "Date()", "ContinuousClock", "SystemRandomNumberGenerator", ".random(in:",
            ".shuffled()",
            "await ", "print(",
        ]
        let files = try Self.sources(of: target)
        #expect(!files.isEmpty)
        for (file, text) in files {
            for line in text.split(separator: "\n") {
                let code = line.trimmingCharacters(in: .whitespaces)
                if code.hasPrefix("//") || code.contains("using: &") { continue }
                // The session protocols may declare async methods, or implement one method by
                // calling another.
                if ["ClusterSession", "UncheckedWrites"].contains(target) {
                    let variants = ["try await perform(command)", "try await resolveImage(image)"]
                    if code.contains("func ") || variants.contains(code) { continue }
                }
                for word in banned where code.contains(word) {
                    Issue.record("\(file) uses \(word): \(code)")
                }
            }
        }
    }

    @Test func `no source file exceeds 500 lines`() throws {
        for target in try Self.targets() {
            for (file, text) in try Self.sources(of: target) {
                let lines = text.split(separator: "\n", omittingEmptySubsequences: false).count
                #expect(lines <= 500, "\(file) has \(lines) lines")
            }
        }
    }

    @Test func `sources have no forced traps, unchecked Sendable conformances or to-do markers`()
        throws
    {
        let banned = ["try!", " as! ", "TODO", "FIXME", "@unchecked Sendable", "fatalError("]
        for target in try Self.targets() {
            for (file, text) in try Self.sources(of: target) {
                for word in banned where text.contains(word) {
                    Issue.record("\(file) contains \(word)")
                }
            }
        }
    }

    @Test func `no type has a vague name such as Manager, Helper or Utils`() throws {
        for target in try Self.targets() {
            for (file, text) in try Self.sources(of: target) {
                for word in ["Manager", "Helper", "Utils"] {
                    let isDeclared = ["struct", "class", "enum", "actor", "protocol"].contains {
                        text.firstMatch(of: try! Regex("\($0) [A-Za-z]*\(word)\\b")) != nil
                    }
                    #expect(!isDeclared, "\(file) declares a …\(word)")
                }
            }
        }
    }

    /// `what-if` accepts any console command, so it runs a console without a screen.
    @Test func `script commands other than what-if and the tables do not import the console`()
        throws
    {
        let scripts = [
            "Backup", "Deploy", "Inspect", "Maintenance", "Operating", "Volumes", "Watch",
        ]
        let files = try scripts.flatMap { try Self.sources(of: "CLI/\($0)") }
        let importers = files.filter { $0.text.contains("import Console") }.map(\.path)
        #expect(importers.sorted() == ["CLI/TableCommands.swift", "CLI/WhatIfCommand.swift"])
    }

    /// The demo's script plays another client.
    @Test func `only one file sends commands without admission`() throws {
        let targets = [
            "CLI", "Console", "ConsoleLoop", "NodeAccess", "Operations", "Procedures", "Reports",
            "Sending", "Stacks",
        ]
        let importers = try targets.flatMap(Self.sources).filter {
            $0.text.contains("import UncheckedWrites")
        }
        #expect(
            importers.map(\.path) == [
                "CLI/DemoScript.swift", "Sending/ClusterSession+Sending.swift",
            ]
        )
    }

    /// A test whose guard fails must record a failure instead of passing.
    @Test func `no test returns early without recording an issue`() throws {
        let tests = Self.root.appending(path: "Tests")
        let walk = try #require(
            FileManager.default.enumerator(at: tests, includingPropertiesForKeys: nil)
        )
        for case let file as URL in walk where file.pathExtension == "swift" {
            var end: String?
            let text = try String(contentsOf: file, encoding: .utf8)
            for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
                if line.contains(#/^ *@Test/#) { end = line.prefix { $0 == " " } + "}" }
                if end.map({ $0 == line }) == true { end = nil }
                let isSilent = end != nil && line.hasSuffix("else { return }")
                #expect(!isSilent, "\(file.lastPathComponent): \(line)")
            }
        }
    }
}
