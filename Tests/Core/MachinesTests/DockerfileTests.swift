import Basics
import ContainerShell
import Foundation
import Machines
import SwarmModel
import Testing

/// Tests Dockerfile parsing.
@Suite struct DockerfileTests {
    @Test func `joins continuation lines, skips comments and separates flags`() throws {
        let reader = try DockerfileReader(
            """
            # escape=`
            FROM --platform=linux/amd64 alpine AS base
            run echo a && `
              # in between
              echo b

            CMD ["sh", "-c", "x"]
            """
        )
        #expect(reader.escape == "`")
        #expect(reader.lines.map(\.name) == ["FROM", "RUN", "CMD"])
        #expect(reader.lines[0].flags == ["platform": "linux/amd64"])
        #expect(reader.lines[0].text == "alpine AS base")
        #expect(reader.lines[1].text == "echo a &&   echo b")
        #expect(reader.lines[2].list == ["sh", "-c", "x"])
    }

    @Test func `reports an unknown instruction with its line number`() {
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try DockerfileReader("FROM alpine\n\nRUNX exit 3\n")
        }
        #expect(rejection?.message == "dockerfile parse error line 3: unknown instruction: RUNX")
    }

    @Test(arguments: [
        ("$A/b", ["1/b"]), ("${A}b", ["1b"]), ("'$A' x", ["$A", "x"]),
        ("\"$A x\" y", ["1 x", "y"]),
        ("${NO:-$A}", ["1"]), ("${A:+yes}", ["yes"]), ("${NO:+yes}|", ["|"]), ("a\\ b", ["a b"]),
        ("\\$A", ["$A"]), ("", []),
    ])
    func `expands variables and quotes as a shell does`(text: String, fields: [String]) {
        #expect(DockerfileWords(["A": "1"]).arguments(text) == fields)
    }

    @Test func `applies instructions to the image configuration`() throws {
        let config = try ImageSettings.applying(
            [
                "EXPOSE 80 53/udp 7000-7001", "VOLUME /a /b", "WORKDIR /x", "WORKDIR y",
                "ENV OLD way of it",
                "HEALTHCHECK --interval=3s --retries=2 CMD true", "STOPSIGNAL SIGINT",
            ],
            to: ContainerForms.config
        )
        #expect(
            config["ExposedPorts"]?.members.map(\.key) == [
                "80/tcp", "53/udp", "7000/tcp", "7001/tcp",
            ]
        )
        #expect(config["Volumes"]?.members.map(\.key) == ["/a", "/b"])
        #expect(config["WorkingDir"] == "/x/y")
        #expect(config["Env"] == ["OLD=way of it"])
        #expect(
            config["Healthcheck"]
                == ["Test": ["CMD-SHELL", "true"], "Interval": 3_000_000_000, "Retries": 2]
        )
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try ImageSettings.applying(["RUN x"], to: config)
        }
        #expect(rejection?.message == "RUN is not a valid change command")
    }

    @Test func `copies files from the build context to the right paths`() throws {
        let now = WallTime(nanoseconds: 0)
        var files = FileTree.empty
        for path in ["/Dockerfile", "/a.txt", "/b.txt", "/sub/c.txt"] {
            try files.makeDirectory(ContainerPath.parent(of: path), withParents: true, at: now)
            try files.write(Array("FROM scratch".utf8), to: path, at: now)
        }
        try files.write(Array("Dockerfile\n.dockerignore\n".utf8), to: "/.dockerignore", at: now)
        let context = try BuildContext(files.archive(of: "/"), dockerfile: "", at: now)
        #expect(context.files.names(in: "/") == ["a.txt", "b.txt", "sub"])
        func copied(_ sources: [String], _ target: String) throws(EngineError) -> [String] {
            var tree = FileTree.empty
            try BuildContext.Copy(sources: sources, target: target)
                .execute(from: context.files, into: &tree, at: now)
            return tree.changes(since: .empty).filter {
                tree.entry(at: $0.path)?.isDirectory == false
            }
            .map(\.path)
        }
        #expect(try copied(["a.txt"], "/x") == ["/x"])
        #expect(try copied(["a.txt"], "/x/") == ["/x/a.txt"])
        #expect(try copied(["*.txt"], "/x/") == ["/x/a.txt", "/x/b.txt"])
        #expect(try copied(["."], "/x") == ["/x/a.txt", "/x/b.txt", "/x/sub/c.txt"])
        #expect(
            MachineKit.rejection { () throws(EngineError) in try copied(["none"], "/x") } != nil
        )
    }

    /// The inputs were compressed with `gzip -n`: a short repetitive text, and the numbers up to
    /// 100.
    @Test func `decompresses gzip archives`() throws {
        let packed = try #require(Base64.decode("H4sIAAAAAAAAA8tIzcnJV8hAJ7kAAIhZCxgAAAA="))
        #expect(try Gunzip.unpacked(packed) == Array("hello hello hello hello\n".utf8))
        let numbers = try #require(
            Base64.decode(
                "H4sIAAAAAAACAxWQSQEAQQyD/qhpete/sZ01kADCCZKiGZZDhoQcBUpUqNGgRYcbLtzxwBMvvPHBFz/C"
                    + "CBFvMogkimhiiCWONFKkk+8xySKbHHLJo4wS5VRQD6iopoZa6mijRTsddNKPt+mhlz7GGDHOBJNMMU9n"
                    + "mGWONVass8EmW2yzz3bZ44wT51xwyRXX3HAvxl/D+ADc8YtnJAEAAA=="
            )
        )
        let lines = (1...100).map { "\($0)\n" }.joined()
        #expect(try Gunzip.unpacked(numbers) == Array(lines.utf8))
        #expect(try Gunzip.unpacked([1, 2, 3]) == [1, 2, 3])
        #expect(
            MachineKit.rejection { () throws(EngineError) in
                try Gunzip.unpacked(Array(packed.prefix(16)))
            } != nil
        )
        #expect(try Gunzip.unpacked(numbers + numbers + [0, 0]) == Array((lines + lines).utf8))
        var wrongChecksum = packed
        wrongChecksum[packed.count - 8] ^= 1
        #expect(throws: EngineError.self) {
            try Gunzip.unpacked(wrongChecksum)
        }
    }
}
