import Foundation
import Testing

/// Rules of the house that the compiler does not keep.
@Suite struct TidyTests {
    static let root = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    /// Which modules each target may import.
    ///
    /// A new edge is a change here, with its reason in the commit.
    static let allowed: [String: Set<String>] = {
        let model: Set<String> = ["Basics", "SwarmModel"]
        let core = model.union(["SwarmStore"])
        let ports = core.union(["ClusterSession"])
        let world = ports.union([
            "Scheduling", "Allocation", "Orchestration", "Agents", "Overlay", "RaftCore",
        ])
        return [
            "Basics": [],
            "GoTemplate": ["Basics"],
            "SwarmModel": ["Basics", "GoTemplate"],
            "SwarmStore": model.union(["HashTreeCollections"]),
            "ClusterSession": core,
            "Replicas": model,
            // Makes sockets of its own; which thread a connection comes in on is the system's choice.
            "PortBalancing": core.union([
                "NIOCore", "NIOPosix", "FoundationEssentials", "Glibc", "Musl", "Darwin",
                "Synchronization",
            ]),
            // Dispatch wakes it when a pipe has something; Synchronization: followers of logs are
            // told from there.
            "ProcessReplicas": model.union([
                "Replicas", "ReplicaFiles", "CReplicaShim", "Dispatch", "Glibc", "Synchronization",
            ]),
            "ReplicaFiles": ["Basics", "CReplicaShim", "Glibc"],
            // ContainerShell writes the archive in which secrets go to the engine.
            "ContainerReplicas": model.union([
                "Replicas", "ReplicaFiles", "EngineClient", "ContainerShell", "Glibc",
            ]),
            // The protocol knows nothing of what it agrees on.
            "RaftCore": ["Basics"],
            "Scheduling": core,
            "Allocation": core,
            "Orchestration": core,
            "Overlay": core,
            "Ciphers": ["COpenSSL"],
            // Glibc: which files of certificates there are.
            "TLS": ["COpenSSL", "Ciphers", "NIOCore", "Glibc", "Musl", "Darwin"],
            "YAMLText": ["CYAML"],
            // Commands of containers are carried out.
            // What a runtime is to do comes of what the containers are to be.
            "Agents": ports.union(["GoTemplate", "ContainerShell", "Replicas"]),
            "SwarmWorld": world.union(["ContainerShell"]),
            "ClusterFuzzer": ports.union([
                "SwarmWorld", "Agents", "Compose", "StackDeployment", "Operations", "MirrorKit",
            ]),
            "Operations": ports.union(["HashTreeCollections"]),
            // Runs Worlds ahead, and makes them of what is known of other clusters.
            "Forecasting": ports.union(["SwarmWorld", "Scheduling", "Agents"]),
            "ImageCatalogFile": model.union(["Agents", "YAMLText"]),
            "Compose": model.union(["YAMLText"]),
            "StackDeployment": ports.union(["Compose", "Operations"]),
            "DockerCommands": ports.union(["GoTemplate"]),
            // Names and pages are decided as the containers see them.
            "Lessons": ports.union(["Overlay"]),
            // Lines of docker's and keys are looked into when a lesson is read.
            "LessonFile": model.union(["Lessons", "DockerCommands", "Cells", "YAMLText"]),
            "Hosting": ports.union([
                // The engines of machines are the cluster's to keep and to run.
                "Machines", "ContainerShell",
                // Real replicas are told what to be, with their templates expanded.
                "Replicas", "GoTemplate",
                "SwarmWorld", "Forecasting", "Agents", "CSQLite", "Ciphers", "Foundation",
                "FoundationEssentials",
                "Glibc", "Musl", "Darwin", "Synchronization",
            ]),
            "EngineClient": ports.union([
                "Forecasting", "NIOCore", "NIOPosix", "NIOHTTP1", "TLS",
                // Synchronization: the relay to ssh is shared with the thread that serves it.
                "Ciphers", "FoundationEssentials", "Glibc", "Synchronization",
            ]),
            // Synchronization: requests share what they remember of lists, a memo and no more.
            "EngineAPI": ports.union(["Machines", "ContainerShell", "Synchronization"]),
            "ContainerShell": model,
            // Images of the catalogue come through the session's port.
            "Machines": model.union(["ContainerShell", "ClusterSession"]),
            // NIO has the sockets; the system's own calls are for the file of a socket;
            // Synchronization counts connections, which several threads may accept; Ciphers signs
            // the certificate of the swarm's root.
            "EngineServer": ports.union([
                "EngineAPI", "Machines", "ContainerShell", "NIOCore", "NIOPosix", "NIOHTTP1", "TLS",
                "Synchronization", "Ciphers",
                // What is inside of real containers is asked of their engine.
                "Replicas",
                "Glibc", "Musl", "Darwin",
            ]),
            // Synchronization: the recording screen of the tests is a class that tests share.
            "Cells": ["Basics", "Synchronization"],
            // Synchronization: built-in themes are parsed once for the whole program.
            "Theming": [
                "Basics", "Cells", "TOMLKit", "Foundation", "FoundationEssentials", "Glibc",
                "Darwin", "Synchronization",
            ],
            // Synchronization: texts without words are collected by tests that run side by side.
            "Localization": ["Synchronization"],
            "Console": ports.union([
                "Cells", "Localization", "HashTreeCollections", "Operations",
                // Docker lines at the prompt, and their completion.
                "DockerCommands",
                // The goals that a learner is about to reach.
                "Lessons",
            ]),
            // Decides from what the console finds and has words for.
            "Upkeep": ports.union(["Console"]),
            // The nearest word is the themes' own; the text knows the lines; addresses are engines'.
            "ConfigFile": [
                "Basics", "Cells", "Console", "EngineClient", "Localization", "Theming", "YAMLText",
            ],
            "Curses": [
                "Basics", "Cells", "Theming", "CNcurses", "Foundation", "FoundationEssentials",
                "Glibc", "Darwin", "Synchronization",
            ],
            // What terminals are written, for recordings of them.
            "Asciicasts": ["Cells", "Theming"],
            "Recording": ports.union(["Cells"]),
            // Writes beside the screen's thread, and reads files where they lie.
            "RecordingFiles": ports.union([
                "Recording", "Asciicasts", "Theming", "Cells", "Glibc", "Synchronization",
                // What a recording shows is looked ahead of, as a cluster that is attached to.
                "Forecasting",
            ]),
            // Makes sockets of its own, and serves a simulated node's engine to itself.
            "Reach": ports.union([
                "Console", "EngineAPI", "EngineClient", "EngineServer", "NIOCore", "NIOPosix",
                "FoundationEssentials", "Glibc", "Musl", "Darwin", "Synchronization",
                // Where an engine is out of reach, a task pulls its image.
                "StackDeployment",
                // Published ports of simulated services are opened as those of real ones.
                "PortBalancing",
            ]),
            // Makes connections of its own, and keeps a class's key; the board has the learners' form.
            "Classroom": model.union([
                "ConsoleLoop", "EngineServer", "NIOCore", "NIOPosix", "Ciphers", "TLS",
                "FoundationEssentials", "Glibc", "Musl", "Darwin", "Synchronization",
            ]),
            "ConsoleLoop": ports.union([
                "Cells", "Console", "Localization", "Glibc", "Synchronization",
                // Rotations are works of several steps as deployments are, called off in one way.
                "StackDeployment", "DockerCommands",
            ]),
        ]
    }()

    /// Targets that decide and never do.
    static let pure = [
        "Basics", "SwarmModel", "SwarmStore", "ClusterSession", "RaftCore", "Scheduling",
        "Allocation", "Orchestration", "Overlay", "Agents", "SwarmWorld", "Forecasting",
        "ClusterFuzzer",
        "EngineAPI", "Cells",
        "Localization", "Console", "Upkeep", "Operations", "Asciicasts", "Recording", "GoTemplate",
        "ContainerShell", "Machines", "Lessons", "LessonFile",
    ]

    /// Every Swift file of a target, by its path below the project's root.
    static func sources(of target: String) throws -> [(path: String, text: String)] {
        let walks = ["Sources", "Tools"].compactMap {
            FileManager.default.enumerator(
                at: root.appending(path: "\($0)/\(target)"),
                includingPropertiesForKeys: nil
            )
        }
        let files = walks.joined().compactMap { $0 as? URL }
            .filter { $0.pathExtension == "swift" }
        return try files.map {
            ("\(target)/\($0.lastPathComponent)", try String(contentsOf: $0, encoding: .utf8))
        }
    }

    static func targets() throws -> [String] {
        try ["Sources", "Tools"].flatMap {
            try FileManager.default.contentsOfDirectory(atPath: root.appending(path: $0).path)
        }
        .sorted()
    }

    @Test(arguments: allowed.keys.sorted())
    func `imports point down`(target: String) throws {
        let allowed = try #require(Self.allowed[target])
        let files = try Self.sources(of: target)
        #expect(!files.isEmpty, "no sources found for \(target)")
        for (file, text) in files {
            for line in text.split(separator: "\n") where !line.hasPrefix("//") {
                let words = line.split(separator: " ")
                guard let position = words.firstIndex(of: "import"), position <= 1,
                    position + 1 < words.count
                else { continue }
                let last = words[words.count - 1].split(separator: ".")[0]
                #expect(allowed.contains(String(last)), "\(file) may not import \(last)")
            }
        }
    }

    @Test(arguments: pure)
    func `pure targets read no clock, dice or disk`(target: String) throws {
        let banned = [
            "Date()", "ContinuousClock", "SystemRandomNumberGenerator", ".random(in:",
            ".shuffled()",
            "await ", "print(",
        ]
        for (file, text) in try Self.sources(of: target) {
            for line in text.split(separator: "\n") {
                let code = line.trimmingCharacters(in: .whitespaces)
                if code.hasPrefix("//") || code.contains("using: &") { continue }
                // Protocols of the ports may describe waiting, or name one way by another.
                if target == "ClusterSession" {
                    let ways = ["try await perform(command)", "try await resolveImage(image)"]
                    if code.contains("func ") || ways.contains(code) { continue }
                }
                for word in banned where code.contains(word) {
                    Issue.record("\(file) uses \(word): \(code)")
                }
            }
        }
    }

    @Test func `no file is too long to hold one idea`() throws {
        for target in try Self.targets() {
            for (file, text) in try Self.sources(of: target) {
                let lines = text.split(separator: "\n", omittingEmptySubsequences: false).count
                #expect(lines <= 500, "\(file) has \(lines) lines")
            }
        }
    }

    @Test func `nothing traps, lies or waits for later`() throws {
        let banned = ["try!", " as! ", "TODO", "FIXME", "@unchecked Sendable", "fatalError("]
        for target in try Self.targets() {
            for (file, text) in try Self.sources(of: target) {
                for word in banned where text.contains(word) {
                    Issue.record("\(file) contains \(word)")
                }
            }
        }
    }

    @Test func `names say what a thing is`() throws {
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

    /// A test that does not get where it wants has failed, and is not to say that it passed.
    @Test func `no test ends in silence`() throws {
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
