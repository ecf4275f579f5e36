import Basics
import Foundation
import ProgramKit
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct PromptWordTests {
    /// Returns a part of a line that a shell unquotes, but does not expand.
    private static func piece(using random: inout SeededGenerator) -> String {
        func pick(_ choices: [String]) -> String {
            (0..<Int.random(in: 0...4, using: &random)).compactMap { _ in
                choices.randomElement(using: &random)
            }.joined()
        }
        let plain = ["a", "=", "-", "é", "\u{301}", "한"]
        let escaped = ["\\", "\"", "'", " ", "$", "`", "n", "#"].map { "\\" + $0 }
        let pieces = [
            pick(plain + escaped), pick([" ", "\t"]),
            "'" + pick(plain + [" ", "\\", "\"", "$", "\t"]) + "'",
            "\"" + pick(plain + escaped + [" ", "'", "*"]) + "\"",
        ]
        return pieces.randomElement(using: &random) ?? ""
    }

    @Test func `the prompt and sh split the same lines into the same words`() async throws {
        var random = SeededGenerator(seed: 1)
        let lines = (0..<2_000).map { _ in
            "a " + (0..<8).map { _ in Self.piece(using: &random) }.joined()
        }
        let directory = try ScratchDirectory("words")
        let script = lines.map { #"printf '%s\000' "# + $0 + "\necho\n" }.joined()
        try script.write(toFile: directory.path + "/script", atomically: true, encoding: .utf8)
        let result = try await ProgramKit.Command(["sh", "script"], directory: directory.path).run()
        let outputs = Array(result.output.utf8).split(separator: UInt8(ascii: "\n"))
        try #require(outputs.count == lines.count)
        for (line, output) in zip(lines, outputs) {
            let words = CommandArguments.split(line)
            #expect(output.elementsEqual(words.map { $0 + "\0" }.joined().utf8), "\(line)")
            #expect(CommandArguments.split(CommandArguments.line(of: words)) == words, "\(line)")
        }
    }

    @Test func `an unclosed quote is an error, except in a caption`() {
        var driver = ConsoleDriver()
        driver.command("set env shop_web DB_PASSWORD=it's9x")
        #expect(driver.dialog == nil && driver.text.contains("unclosed quote"))
        driver.type("<esc>")
        driver.command("caption it's running")
        #expect(driver.text.contains("it's running") && !driver.text.contains("unclosed quote"))
    }

    @Test(arguments: [("set env", "<enter>"), ("what-if env", "<enter><enter>")])
    func `a value reaches the service unchanged`(command: String, keys: String) throws {
        var live = try LiveCluster()
        try live.create("web")
        live.run(.seconds(10))
        live.command(command + #" web "A={\"b\": \"it's\"}""#)
        live.type(keys)
        #expect(
            live.store.service(named: "web")?.spec.task.container.environment == [
                #"A={"b": "it's"}"#
            ]
        )
    }

    @Test func `a filter keeps its backslashes`() {
        #expect(
            CommandArguments.split(filter: #"-r \d+ "a\\b c""#).map(\.word) == [
                "-r", #"\d+"#, #"a\\b c"#,
            ]
        )
    }
}
