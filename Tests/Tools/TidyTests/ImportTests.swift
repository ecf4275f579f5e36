import Foundation
import Testing

/// Checks the direction of imports.
///
/// SwiftPM lets a target import its indirect dependencies and any system module.
@Suite struct ImportTests {
    /// The rank of each directory in `Sources`.
    private static let layers = [
        "Support": 0, "Core": 1, "Engine": 2, "Runtime": 3, "Operations": 4, "Reports": 5,
        "Procedures": 6, "Console": 7, "Training": 7, "CLI": 8, "skep": 9,
    ]

    /// The controllers communicate only through the store.
    private static let controllers: Set<String> = [
        "Scheduling", "Allocation", "Orchestration", "Agents", "Overlay", "RaftCore",
    ]

    /// The libraries, and the wrappers of libraries, that a pure target may import.
    private static let pureLibraries: Set<String> = [
        "Decompression", "HashTreeCollections", "HeapModule", "PureCalls", "Synchronization",
        "TarArchives",
    ]

    /// Returns the imported modules of a target, each with the file that imports it.
    private static func imports(of target: String) throws -> [(file: String, module: String)] {
        try TidyTests.sources(of: target).flatMap { file, text in
            text.split(separator: "\n").compactMap { line in
                guard !line.hasPrefix("//"), !line.hasPrefix("    ") else { return nil }
                let parts = line.split(separator: " ")
                guard parts.prefix(2).contains("import"), let last = parts.last else { return nil }
                return (file, String(last.prefix { $0 != "." }))
            }
        }
    }

    @Test func `no target imports from a higher layer`() throws {
        var ranks: [String: Int] = [:]
        for (target, path) in try TidyTests.directories() where path.hasPrefix("Sources/") {
            let rank: Int = try #require(Self.layers[String(path.split(separator: "/")[1])])
            ranks[target] = rank
        }
        #expect(ranks["Console"] == 7)
        for (target, rank) in ranks {
            for (file, module) in try Self.imports(of: target) {
                #expect(ranks[module] ?? 0 <= rank, "\(file) may not import \(module)")
            }
        }
    }

    @Test(arguments: controllers.sorted())
    func `controllers do not import each other`(target: String) throws {
        for (file, module) in try Self.imports(of: target) {
            #expect(!Self.controllers.contains(module), "\(file) may not import \(module)")
        }
    }

    @Test(arguments: TidyTests.pure + ["Compose", "DockerCommands", "Stacks", "Replicas"])
    func `targets without I/O import no module that has it`(target: String) throws {
        let allowed = Self.pureLibraries.union(TidyTests.pure).union([
            "Compose", "DockerCommands", "EmbeddedFiles", "Grammar", "MirrorKit", "Replicas",
            "Stacks", "YAMLText",
        ])
        // An asciicast needs the styles of a theme. The console makes procedures, but runs none.
        let exceptions =
            ["Recording/Asciicasts": ["Theming"], "Console": ["Procedures"]][target] ?? []
        for (file, module) in try Self.imports(of: target) where !exceptions.contains(module) {
            if file.hasSuffix("Base64.swift"), module == "COpenSSL" { continue }
            #expect(allowed.contains(module), "\(file) may not import \(module)")
        }
    }

    @Test(arguments: [
        ("CNcurses", ["Curses"]), ("CPCRE2", ["PureCalls"]), ("CSQLite", ["Hosting"]),
        ("CYAML", ["YAMLText"]),
    ])
    func `a C library is used only through its wrapper`(library: String, users: [String]) throws {
        let found = try TidyTests.targets().filter { target in
            try Self.imports(of: target).contains { $0.module == library }
        }
        #expect(found == users)
    }

    /// A file sees the methods that write to a swarm only if it imports their module.
    @Test(arguments: ["CLI", "Console", "ConsoleLoop"])
    func `a front end writes to a swarm only through Procedures`(target: String) throws {
        for (file, module) in try Self.imports(of: target) where file != "CLI/DemoScript.swift" {
            #expect(
                !["Sending", "UncheckedWrites"].contains(module),
                "\(file) may not import \(module)"
            )
        }
    }

    /// `Procedures` sends only planned commands, so whoever makes a plan decides what is sent.
    @Test(arguments: ["CLI", "Console", "ConsoleLoop"])
    func `a front end plans no commands but those that the user has typed`(target: String) throws {
        for (file, text) in try TidyTests.sources(of: target) {
            let plans = text.matches(of: #/ChangePlan\(\s*+(?!using:|in:).*/#).map(\.output)
            #expect(plans.allSatisfy { $0.contains("by: .verbatim") }, "\(file): \(plans)")
        }
    }

    /// Only the console and the modules that run or configure it may use its model.
    @Test func `nothing below the front ends imports Console`() throws {
        let found = try TidyTests.targets().filter { target in
            try Self.imports(of: target).contains { $0.module == "Console" }
        }
        #expect(found == ["Bench", "CLI", "ConfigFile", "ConsoleLoop", "FuzzCommand"])
    }
}
