import Foundation

extension FuzzedParser {
    /// The inputs that mutations start from, mostly taken from the repository's files.
    var samples: [[UInt8]] {
        get throws {
            switch self {
            case .stack: try Self.files(in: "Tests/Engine/ComposeTests/Cases", ending: ".yaml")
            case .env:
                try Self.files(in: "Tests/Engine/ComposeTests/Cases", ending: ".env")
                    + Self.bytes("export A=\"x\\n${B:-${C:?c}}\" # note\nD='a\nb'\nE: $A$$\n")
            case .template:
                Self.bytes(
                    #"{{range $k, $v := .Labels}}{{$k}}={{printf "%-5q %03d %.2f" $v 1 2.5}}{{end}}"#,
                    #"{{if and (eq .Slot 1) (lt 1 0x2)}}{{index .Env 0}}{{else}}{{len .Name}}{{end}}"#,
                    #"{{define "a"}}{{slice . 1 2}}{{end}}{{with .Name}}{{template "a" .}}{{end}}"#,
                    #"{{- json . | upper}} {{pad .Name 1 2}} {{truncate .Name 2}} {{/* a */}}"#,
                    #"{{join (split .Name "e") `,` | title | html | js | urlquery | println 'a'}}"#
                )
            case .json:
                try Self.lines(in: "Tests/Core/SwarmModelTests/Fixtures", after: #","json":"#)
                    .map { $0.dropLast() }
                    + Self.files(
                        in: "Tests/Engine/EngineClientTests/Fixtures",
                        ending: "tasks.json"
                    )
            case .lesson:
                try Self.files(in: "lessons", ending: ".yml")
                    + Self.files(in: "Tests/CLI/EndToEndTests/Released/0.1.0", ending: ".yml")
            case .theme: try Self.files(in: "themes", ending: ".toml")
            case .recording:
                try Self.files(in: "Tests/Training/RecordingTests/Fixtures", ending: ".skep")
            case .docker:
                try Self.lines(in: "Tests/Engine/DockerCommandsTests/Plans", after: "  $ ")
                    + Self.bytes(
                        #"docker service rm $(docker service ls -q | grep -E 'a+' | head -n 1)"#,
                        #"echo "a" | docker secret create x - && docker ps | tail -2 | wc -l > f"#
                    )
            case .shell: try Self.lines(in: "Tests/Core/ContainerShellTests/Cases", after: "$ ")
            case .regex:
                Self.bytes(
                    "^(a|b+)*[^c-e]{2,3}\\d?\\b.$\naabxy1 z",
                    "\\(a*\\)\\{1,2\\}[[:alpha:]]\\1\naaba",
                    "level=warn !a.b>=3 -r 'x|y' \"a b\""
                )
            case .keys:
                [
                    [0xF8, 0xED, 0x95, 0x9C, 13, 0xFD, 0xF9, 27, 0x31, 0xFA]
                        + "0;12;5M\u{1B}[1;5A".utf8
                ]
            case .logs:
                try Self.logSamples
                    + Self.levelSamples().map { Array($0.lines.joined(separator: "\n").utf8) }
            case .record:
                try Self.files(in: "Tests/Tools/ParserTests/Samples", ending: ".jsonl").flatMap {
                    $0.split(separator: 10)
                }.map { Array($0) }
                    + Self.bytes(
                        "1,0,pause,5,0,stop-first",
                        "replicas=3",
                        "active,canceling",
                        "1,25%",
                        "2m",
                        "1"
                    )
            case .backup:
                try Self.files(in: "Tests/Tools/ParserTests/Samples", ending: "backup.json")
            case .classroom:
                Self.bytes("at first-service 1 5 30 a.sock", String(repeating: "a", count: 50))
            }
        }
    }

    private static var logSamples: [[UInt8]] {
        let id = String(repeating: "a", count: 25)
        let prefix =
            "2027-01-15T08:00:00.123456789Z com.docker.swarm.node.id=\(id),"
            + "com.docker.swarm.task.id=\(id) "
        let json = #"{"level":"warn","a":[1,-2.5e3,{"b":"\u00e9"}],"c":null}"#
        let lines = bytes(prefix + "\u{1B}[1;38;2;9;9;9mred\u{1B}[0m\n", prefix + json + "\n", json)
        return lines + lines.map { [1, 0, 0, 0, 0, 0, 0, UInt8($0.count)] + $0 }
    }

    /// Returns the output of real programs, each line with the symbol of its level.
    static func levelSamples() throws -> [(program: String, levels: [String], lines: [String])] {
        try files(in: "Tests/Tools/ParserTests/Samples/levels", ending: ".txt").map { file in
            let rows = file.split(separator: 10)
            func text(_ bytes: ArraySlice<UInt8>) -> String {
                String(decoding: bytes, as: UTF8.self)
            }
            return (
                text(rows[0]), rows.dropFirst().map { text($0.prefix(1)) },
                rows.dropFirst().map { text($0.dropFirst(2)) }
            )
        }
    }

    private static func bytes(_ texts: String...) -> [[UInt8]] { texts.map { Array($0.utf8) } }

    static func files(in directory: String, ending: String) throws -> [[UInt8]] {
        let url = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../\(directory)")
        return try FileManager.default.contentsOfDirectory(atPath: url.path).sorted()
            .filter { $0.hasSuffix(ending) }
            .map { Array(try Data(contentsOf: url.appending(path: $0))) }
    }

    /// Returns the text after a marker, for each line of a directory's files that has the marker.
    private static func lines(in directory: String, after marker: String) throws -> [[UInt8]] {
        try files(in: directory, ending: "").flatMap { $0.split(separator: 10) }
            .compactMap { line in
                line.firstRange(of: marker.utf8).map { Array(line[$0.upperBound...]) }
            }
    }
}
