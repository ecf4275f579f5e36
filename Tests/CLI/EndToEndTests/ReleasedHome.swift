import Foundation
import ProgramKit
import Testing

/// A home directory that a release wrote, as described in `Released/record.sh`.
struct ReleasedHome {
    /// The release whose documented interfaces must keep working.
    static let supported = "8988094b"

    /// The JSON keys whose values scripts match on, unlike free text and measurements.
    private static let stableKeys: Set = [
        "Schema", "Status", "Severity", "Kind", "Check", "State", "Outcome", "Change", "Cause",
        "Basis", "Index", "Deploy", "Image", "IsRefused", "ExitCode",
    ]

    /// The schemas and keys whose replacements the changelog lists.
    private static var replacedKeys: Regex<Substring> {
        #/^Schema=skep\.(?:checks|network|why-node|what-if|drain|rebalance|plan)/1$|(?:^|\.)(?:WayOut|IsRefused|Refused|Refusals|Troubles)(?:=|$)/#
    }

    let home: Home

    /// Unpacks an archive, or only one of its directories.
    init(_ archive: String, directory: String? = nil) throws {
        home = try Home()
        let path = EndToEndTests.ReleasedInterfaceTests.directory.appending(path: archive).path
        let tar =
            ["tar", "-xzf", path, "--no-same-owner", "-C", home.directory.path]
            + (directory.map { ["--strip-components=1", $0] } ?? [])
        try #require(try Command(tar, environment: home.environment).runHere().code == 0)
    }

    func serve(speed: Int = 10) throws -> Pipeline {
        try Pipeline(in: home, options: ["--state", "cluster", "--speed", "\(speed)"])
    }

    /// Serves the cluster, and waits until its tasks are as far as in the recorded responses.
    ///
    /// A killed server resumes at its last command, and simulates the time after it again.
    func serveAsRecorded(speed: Int = 10) throws -> Pipeline {
        func latestVersion(of tasks: Any?) -> Int {
            let versions = (tasks as? [[String: Any]] ?? []).map { $0["Version"] as? [String: Int] }
            return versions.compactMap { $0?["Index"] }.max() ?? 0
        }
        let record = try records("responses.jsonl").first { $0["path"] as? String == "/tasks" }
        let recorded = latestVersion(of: record?["response"])
        try #require(recorded > 0)
        let pipeline = try serve(speed: speed)
        try Wait.blocking(for: "the recorded state") {
            let response = Data(try pipeline.get("/tasks").utf8)
            return latestVersion(of: try JSONSerialization.jsonObject(with: response)) >= recorded
        }
        return pipeline
    }

    /// Runs the recorded commands, and compares their exit codes and JSON.
    func compareCommands(in pipeline: Pipeline) throws {
        for record in try records("commands.jsonl") {
            let line = try #require(record["line"] as? String)
            let result = try pipeline.run("skep \(line) --format json")
            #expect(Int(result.code) == record["code"] as? Int, "\(line): \(result.errors)")
            let lost = try missing(record["output"], in: result.output, keys: Self.stableKeys)
            #expect(lost.filter { !$0.contains(Self.replacedKeys) } == [], "\(line)")
        }
    }

    func records(_ name: String) throws -> [[String: Any]] {
        let lines = try Data(contentsOf: home.directory.appending(path: name))
            .split(separator: UInt8(ascii: "\n"))
        #expect(!lines.isEmpty)
        return try lines.map {
            try #require(try JSONSerialization.jsonObject(with: $0) as? [String: Any])
        }
    }

    /// Returns the recorded keys and values that `output` lacks.
    ///
    /// New keys and list items are allowed. Values are compared only for `keys`, or everywhere
    /// if it is `nil`.
    func missing(_ recorded: Any?, in output: String, keys: Set<String>? = nil) throws
        -> [String]
    {
        func lines(_ value: Any?, at path: [String]) -> [String] {
            if let list = value as? [Any] { return list.flatMap { lines($0, at: path) } }
            if let object = value as? [String: Any] {
                let id = keys == nil ? object["ID"] as? String ?? "" : ""
                return object.flatMap { lines($1, at: path + [id + $0]) }
            }
            let isCompared = keys?.contains(path.last ?? "") ?? true
            return [path.joined(separator: ".") + (isCompared ? "=\(value ?? "")" : "")]
        }
        let found = try JSONSerialization.jsonObject(with: Data(output.utf8))
        return Set(lines(recorded, at: [])).subtracting(lines(found, at: [])).sorted()
    }
}
