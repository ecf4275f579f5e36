import Compose
import Foundation
import ProgramKit
import SwarmModel

/// Stack file fixtures, each with the requests that `docker stack deploy` sends for it.
///
/// `NAME.yaml` is loaded first, then `NAME.over1.yaml` and so on. `NAME.env` holds the variables.
/// `NAME.json` holds Docker's requests, with `/stacks` as a placeholder for the directory.
enum StackCases {
    static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("Cases").path

    static let names = [
        "container", "deploy", "empty", "environment", "merged", "mounts", "objects", "ports",
        "scalars", "variables", "words", "yaml",
    ]

    static func bytes(_ path: String) throws(UnreadableFile) -> [UInt8] {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw UnreadableFile(reason: "open \(path): no such file or directory")
        }
        return Array(data)
    }

    static func files(of name: String) -> [String] {
        let others = (1...9).map { "\(directory)/\(name).over\($0).yaml" }
        return ["\(directory)/\(name).yaml"] + others.filter(FileManager.default.fileExists)
    }

    static func environment(of name: String) -> [String: String] {
        let text = (try? bytes("\(directory)/\(name).env")).map {
            String(decoding: $0, as: UTF8.self)
        }
        var environment = ["HOME": "/home/ann"]
        for line in text?.split(separator: "\n") ?? [] {
            let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            environment[String(parts[0])] = String(parts[1])
        }
        return environment
    }

    /// Returns the recorded requests that Docker sends.
    static func recorded(_ name: String) throws -> JSONValue {
        let text = String(decoding: try bytes("\(directory)/\(name).json"), as: UTF8.self)
        return try JSONValue(bytes: Array(text.replacing("/stacks", with: directory).utf8))
    }

    /// Returns the requests that skep would send after applying `change` to each file.
    static func sent(
        _ files: [String],
        _ environment: [String: String],
        change: ([UInt8]) -> [UInt8] = { $0 }
    ) throws -> JSONValue {
        let sources = try files.map { SourceFile(path: $0, bytes: change(try bytes($0))) }
        let input = ComposeInput(files: sources, environment: environment)
        let stack = try ComposeLoader.load(input, readFile: bytes)
        let requests = try stack.requests(of: StackName("shop")) { "id-of-\($0)" }
        return .array(
            requests.map { request in
                .object([
                    .init(key: "POST", value: .string(request.path)),
                    .init(key: "body", value: request.body),
                ])
            }
        )
    }
}
