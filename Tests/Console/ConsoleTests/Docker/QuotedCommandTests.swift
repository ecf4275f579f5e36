import Operations
import Basics
import ClusterSession
import Foundation
import ProgramKit
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct QuotedCommandTests {
    private typealias Sample = (line: String, calls: [[String]])

    /// Runs the lines in a shell whose `docker` prints its arguments, and compares them byte by byte.
    private func expectRoundTrip(_ samples: [Sample], shell: String = "bash") async throws {
        let directory = try ScratchDirectory("quoting")
        let stub =
            shell == "fish"
            ? #"function docker; printf '%s\000' $argv; printf '\001'; end"#
            : #"docker() { printf '%s\000' "$@"; printf '\001'; }"#
        let script = ([stub] + samples.map { $0.line + "\nprintf '\\002'" }).joined(separator: "\n")
        try script.write(toFile: directory.path + "/script", atomically: true, encoding: .utf8)
        let result = try await ProgramKit.Command([shell, "script"], directory: directory.path)
            .run()
        #expect(result.errors == "")
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["script"])
        let outputs = Array(result.output.utf8).split(
            separator: 2,
            omittingEmptySubsequences: false
        )
        try #require(outputs.count == samples.count + 1)
        for (sample, output) in zip(samples, outputs) {
            let expected = sample.calls.map { $0.joined(separator: "\0") + "\0\u{1}" }.joined()
            #expect(output.elementsEqual(expected.utf8), "\(sample.line)")
            #expect(sample.line.unicodeScalars.allSatisfy { $0.value >= 0x20 }, "\(sample.line)")
        }
    }

    @Test(arguments: ["bash", "sh", "zsh", "fish"])
    func `a shell reads interpolated values back unchanged`(shell: String) async throws {
        var text = AwkwardText(seed: 1)
        let samples = (0..<2_000).map { _ -> Sample in
            let (first, second) = (text.next(), text.next())
            let command: QuotedCommand = "docker \(first) \("") --flag=\(second)"
            return (command.text, [[first, "", "--flag=" + second]])
        }
        // Only $'…' keeps a final newline, and fish and older versions of dash lack it.
        let supported = samples.filter { sample in
            ["bash", "zsh"].contains(shell) || !sample.calls[0].contains { $0.utf8.last == 0x0A }
        }
        #expect(supported.count > 100)
        try await expectRoundTrip(supported, shell: shell)
    }

    @Test func `a shell reads every copied command back unchanged`() async throws {
        var text = AwkwardText(seed: 2)
        let samples = try (0..<30).flatMap { _ in try dialogs(name: text.next(), text.next()) }
        try await expectRoundTrip(samples)
    }

    /// The commands of the dialogs, in a cluster where every object is called `name`.
    private func dialogs(name: String, _ value: String) throws -> [Sample] {
        var builder = ClusterBuilder()
        builder.node("leader", role: .manager, leader: true)
        let node = builder.node(name, labels: ["k" + value: "1"])
        let secret = builder.secret(name, stack: value)
        let service = builder.service(name) {
            $0.task.container.secrets = [
                SecretReference(id: secret, name: name, file: FileTarget(name: value))
            ]
        }
        let driver = ConsoleDriver(builder)
        let cluster = try #require(driver.model.cluster)
        func sample(_ change: Change, _ input: String? = nil, _ calls: [String]...) -> Sample {
            (Dialog([change], input: input, origin: "", cluster: cluster).dockerLine, calls)
        }
        let entry = "K=" + value
        let update = ["service", "update"]
        let rotation = DataRotation(kind: .secret, name: name, newName: "new", path: value)
        return [
            sample(.scale(service), value, ["service", "scale", name + "=" + value]),
            sample(.image(service), value, update + ["--image", value, name]),
            sample(
                .environment(service),
                "K=v" + value,
                update + ["--env-add", "K=v" + value, name]
            ),
            sample(
                .flagged(.serviceLabels(service), [.withRegistryAuth]),
                CommandArguments.quoted(entry),
                update + ["--with-registry-auth", "--label-add", entry, name]
            ),
            sample(.forceUpdate(service), nil, update + ["--force", name]),
            sample(.removeService(service), nil, ["service", "rm", name]),
            sample(.nodeLabels(node), "", ["node", "update", "--label-rm", "k" + value, name]),
            sample(.role(node, .manager), nil, ["node", "promote", name]),
            sample(.removeNode(node), nil, ["node", "rm", "--force", name]),
            sample(
                .availability(node, .drain),
                nil,
                ["node", "update", "--availability", "drain", name]
            ),
            sample(.createNetwork(name), nil, ["network", "create", "--driver", "overlay", name]),
            sample(
                .createFromFile(.config, name: name, path: value),
                nil,
                ["config", "create", name, value]
            ),
            sample(
                .rotateData(rotation),
                nil,
                ["secret", "create", "--label", StackLabel.namespace + "=" + value, "new", value],
                update + [
                    "--secret-rm", name, "--secret-add",
                    "source=new,target=\(value),uid=0,gid=0,mode=0444", name,
                ]
            ),
        ]
    }

    @Test func `a note is no part of the command`() async throws {
        let name = "$(touch ran)\n"
        let first = ("docker volume rm a" as QuotedCommand).noting("on \(name)")
        let line = QuotedCommand.joining([first, "docker volume rm b"], with: " && ").text
        try await expectRoundTrip([(line, [["volume", "rm", "a"], ["volume", "rm", "b"]])])
    }

    @Test func `the copied command is the displayed one`() {
        var driver = ConsoleDriver()
        driver.command("env shop_web 'A=$(touch ran)'")
        let line = "docker service update --env-add 'A=$(touch ran)' shop_web"
        #expect(driver.details.contains(line))
        driver.type("^y")
        #expect(driver.takeEffects().contains(.copy(line)))
    }
}
