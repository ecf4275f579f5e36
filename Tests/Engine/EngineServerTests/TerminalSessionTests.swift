import Basics
import ClusterSession
import ServerAPI
import Hosting
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests an interactive shell in a container, without a real terminal.
@Suite(.optIn(.system), .serialized) struct TerminalSessionTests {
    /// Collects a session's output so that a test can wait for it.
    private actor Screen {
        private(set) var text = ""
        private var waiter: (text: String, continuation: CheckedContinuation<Void, Never>)?

        func print(_ bytes: [UInt8]) {
            text += String(decoding: bytes, as: UTF8.self)
            guard let waiter, text.contains(waiter.text) else { return }
            self.waiter = nil
            waiter.continuation.resume()
        }

        /// Waits until the screen contains the text.
        ///
        /// Only one caller can wait at a time.
        func see(_ desired: String) async {
            if text.contains(desired) { return }
            await withCheckedContinuation { waiter = (desired, $0) }
        }
    }

    private struct TestTerminal {
        let kit: ServerKit
        let container: String
        let exec: String
        let screen = Screen()
        let keys: AsyncStream<[UInt8]>.Continuation
        let running: Task<Void, Never>

        init(_ image: String = "web:1.0") async throws {
            kit = try await ServerKit()
            container = try await kit.container(of: image)
            let options: JSONValue = ["Cmd": ["sh"], "Tty": true, "AttachStdin": true]
            let made = try await kit.send("POST", "/containers/\(container)/exec", options)
            exec = try #require(made.json["Id"]?.text)
            let request = APIRequest(
                method: "POST",
                target: try APITarget("/exec/\(exec)/start"),
                body: Array("{}".utf8),
                wantsUpgrade: true
            )
            guard case .hijack(let hijack) = await kit.engine().response(request) else {
                throw EngineError.pageNotFound
            }
            let (input, keys) = AsyncStream.makeStream(of: [UInt8].self)
            self.keys = keys
            running = Task { [screen] in
                await hijack.run(
                    RawConnection(
                        input: input,
                        write: {
                            await screen.print($0)
                            return true
                        }
                    )
                )
            }
            await screen.see("/ # ")
        }

        func type(_ text: String) { keys.yield(Array(text.utf8)) }

        /// Waits for the session to end and returns its exit code.
        func end() async throws -> JSONValue? {
            await running.value
            return try await kit.send("GET", "/exec/\(exec)/json").json["ExitCode"]
        }
    }

    @Test func `API-9 the shell continues after a command is interrupted`() async throws {
        let terminal = try await TestTerminal()
        terminal.type("sleep 86400\r")
        terminal.type("\u{3}")
        await terminal.screen.see("^C\r\n/ # ")
        terminal.type("echo it is $?\r")
        await terminal.screen.see("it is 130\r\n/ # ")
        terminal.type("exit 4\r")
        #expect(try await terminal.end() == 4)
    }

    @Test func `API-9 a command reads typed input until Ctrl-D`() async throws {
        let terminal = try await TestTerminal()
        terminal.type("cat\r")
        terminal.type("mirror\r")
        await terminal.screen.see("mirror\r\nmirror\r\n")
        terminal.type("\u{4}")
        await terminal.screen.see("mirror\r\n/ # ")
        terminal.type("\u{4}")
        #expect(try await terminal.end() == 0)
        #expect(await terminal.screen.text.hasSuffix("/ # \r\n"))
    }

    @Test func `API-9 runs lines that were typed ahead`() async throws {
        let terminal = try await TestTerminal()
        terminal.type("sleep 0.01\recho first\recho second\r")
        await terminal.screen.see("second\r\n/ # ")
        terminal.keys.finish()
        #expect(try await terminal.end() == 0)
    }

    @Test(arguments: ["kill 1", "kill -s TERM 1"])
    func `API-9 the shell exits with its container`(line: String) async throws {
        let terminal = try await TestTerminal()
        terminal.type("kill -9 1; echo futile\r")
        await terminal.screen.see("futile\r\n/ # ")
        terminal.type(line + "\r")
        #expect(try await terminal.end() == 137)
        let shown = try await terminal.kit.send("GET", "/containers/\(terminal.container)/json")
        #expect(shown.json["State"]?["ExitCode"] == 143)
    }

    @Test func `API-9 a container's files contain its hostname and addresses`() async throws {
        let terminal = try await TestTerminal()
        terminal.type("cat /etc/hostname\r")
        await terminal.screen.see("\r\n\(terminal.container.prefix(12))\r\n")
        terminal.type("cat /etc/resolv.conf\r")
        await terminal.screen.see("nameserver 127.0.0.11\r\n")
        terminal.keys.finish()
        _ = try await terminal.end()
    }
}
