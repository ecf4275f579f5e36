import Operations
import Basics
import ClusterSession
import GoTemplate
@testable import Lessons
import PureCalls
import SwarmModel
import SwarmStore

@testable import Cells
@testable import Classroom
@testable import Compose
@testable import ConfigFile
@testable import Console
@testable import ContainerShell
@testable import Curses
@testable import DockerCommands
@testable import EngineClient
@testable import Recording
@testable import Reports
@testable import Theming

/// A group of parsers that read the same kind of input.
///
/// A parser may reject any input. It must not crash, hang or run out of memory.
enum FuzzedParser: String, CaseIterable {
    case stack, env, template, json, lesson, theme, recording, docker, shell, regex, keys, logs
    case classroom, record, backup

    /// Parses the bytes, and evaluates the result where a command would.
    ///
    /// - Returns: whether the input was valid.
    @discardableResult func read(_ bytes: [UInt8]) -> Bool {
        let text = String(decoding: bytes, as: UTF8.self)
        switch self {
        case .stack: return Self.loadStack(bytes, env: Array("A=1\n".utf8))
        case .env:
            let stack = "services: {web: {image: 'a:${A:-1}', env_file: [a.env]}}"
            return Self.loadStack(Array(stack.utf8), env: bytes)
        case .template: return Self.expandTemplate(text)
        case .json: return Self.readJSON(bytes)
        case .lesson:
            _ = ConfigReader.read(bytes: bytes, file: "config.yml")
            return LessonFile.read(text.utf8, file: "a.yml") { _ in "" }.problems.isEmpty
        case .theme:
            let theme = try? ThemeLibrary().theme(text: text, file: "a.toml")
            return theme.map { ThemeCheck.problems(of: $0, file: "a.toml") } != nil
        case .recording: return (try? Self.replay(Self.withValidChecksums(bytes))) != nil
        case .docker: return Self.planDockerLine(text)
        case .shell: return Self.runShell(text)
        case .regex: return Self.search(text)
        case .keys: return Self.decodeKeys(bytes)
        case .logs: return Self.readLogs(bytes)
        case .record: return Self.readRecord(text)
        case .backup: return (try? Self.restore(bytes)) != nil
        case .classroom:
            let fields = text.split(separator: " ").map(String.init)
            return ClassLine.Location(fields)?.fields != nil || ClassCode(text) != nil
        }
    }

    static let epoch = WallTime(nanoseconds: 1_800_000_000_000_000_000)

    private static func loadStack(_ stack: [UInt8], env: [UInt8]) -> Bool {
        [StackRules.stack, .compose].count { rules in
            let input = ComposeInput(
                files: [SourceFile(path: "/a/stack.yml", bytes: stack)],
                rules: rules,
                environment: ["B": "2"],
                dotEnv: SourceFile(path: "/a/.env", bytes: env)
            )
            _ = try? ComposeLoader.config(input)
            return (try? ComposeLoader.load(input) { _ in env }) != nil
        } > 0
    }

    private static func expandTemplate(_ text: String) -> Bool {
        let fields: [(String, TemplateValue)] = [
            ("Name", .string("web")), ("Slot", .int(1)), ("Labels", .map(["a": "b"])),
        ]
        _ = try? GoTemplate(text).expand(.record(.init("Context", fields)))
        let object: JSONValue = ["Name": "web", "Slot": 1, "Labels": ["a": "b"], "Env": ["A=1"]]
        return (try? DockerTemplate(text).text(of: .data(object, .any))) != nil
    }

    private static func readJSON(_ bytes: [UInt8]) -> Bool {
        let spec = Shared(TaskSpec())
        _ = try? TaskListReader.tasks(in: bytes) { _ in
            nil
        } lookup: { _, _ in
            ("web", spec)
        }
        guard let value = try? JSONParser.parse(bytes) else { return false }
        _ = try? OrderedJSON.compact(value)
        _ = try? JSONValueDecoder.decode(EngineService.self, from: value).service(epoch: epoch)
        _ = try? JSONValueDecoder.decode(EngineNode.self, from: value).node(epoch: epoch)
        _ = try? JSONValueDecoder.decode(EngineTask.self, from: value)
            .task(epoch: epoch, serviceName: "web", spec: spec)
        return true
    }

    /// Recomputes each record's checksum, which would otherwise hide the decoders from a fuzzer.
    private static func withValidChecksums(_ bytes: [UInt8]) -> [UInt8] {
        var result = Array(bytes.prefix(RecordingFormat.magic.count))
        var rest = Array(bytes.dropFirst(result.count))
        while rest.count >= RecordingFormat.headSize, let kind = RecordKind(rawValue: rest[0]) {
            let time = Duration.nanoseconds(Int64(truncatingIfNeeded: rest[1..<9].number))
            let payload = rest.dropFirst(RecordingFormat.headSize).prefix(Int(rest[9..<13].number))
            result += RecordingFormat.record(kind, at: time, Array(payload))
            rest = Array(rest[payload.endIndex...])
        }
        return result + rest
    }

    private static func replay(_ bytes: [UInt8]) throws {
        var playback = try RecordingPlayback(BytesInMemory(bytes))
        for time in playback.index.times {
            for service in try playback.snapshot(at: time).store.services.prefix(1) {
                _ = try playback.lines(of: .init(target: .service(service.id)), to: time, last: 9)
            }
        }
    }

    /// A swarm with one service, `s`.
    private static let store: Store = {
        var random = SeededGenerator(seed: 1)
        var store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        store.beginTransaction()
        store.put(Service(id: ServiceID(using: &random), spec: ServiceSpec(name: "s")))
        return store
    }()

    private static func planDockerLine(_ line: String) -> Bool {
        _ = DockerCompletion(of: line) { _, _ in [.init("s")] }
        guard let script = try? ShellScript.read(line) else { return false }
        var shell = ShellRun(script)
        while true {
            switch shell.next() {
            case .finished: return true
            case .write: break
            case .run(let call):
                if case .call(let line)? = try? DockerGrammar.read(call.arguments),
                    CommandPlan.isFor(line)
                {
                    _ = try? CommandPlan(line, in: CallerEnvironment(store: store))
                }
            }
            shell.respond(ShellRun.Outcome(output: "ID NAME\nab s\n"))
        }
    }

    private static let containerFiles = FileTree.base(of: "busybox:latest")

    /// Runs a script for a limited number of steps, because an endless loop is a valid script.
    private static func runShell(_ script: String) -> Bool {
        var files = containerFiles
        var setting = ProcessSetting(hostname: "h", isFirst: false)
        setting.patience = 200
        var process = ShellProcess(arguments: ["sh", "-c", script], setting: setting)
        var (event, now) = (ShellProcess.Event.begin, epoch)
        for _ in 0..<20 {
            let step = process.step(event, &files, now: now)
            event = .woke
            switch step {
            case .ended(let code): return code == 0
            case .asks: event = .answered(ShellOutput(code: 1))
            case .reads: event = .inputEnded
            case .sleeps(let time): now = now + min(time, .seconds(3_600))
            case .wrote, .notFound: break
            }
        }
        return false
    }

    /// Searches the text after the first line for the pattern on the first line.
    private static func search(_ text: String) -> Bool {
        let pattern = String(text.prefix { $0 != "\n" })
        let subject = String(text.dropFirst(pattern.count))
        for isExtended in [false, true] {
            _ = try? TextPattern(pattern, isExtended: isExtended, ignoresCase: isExtended)?
                .isFound(in: Array(subject.utf8), stepLimit: 100_000)
        }
        _ = LogFilter(pattern)
        return (try? RegularExpression(pattern))?.isFound(in: subject) != nil
    }

    /// Decodes terminal input.
    ///
    /// Bytes that never occur in UTF-8 stand for the keys that ncurses recognizes, and for a pause.
    private static func decodeKeys(_ bytes: [UInt8]) -> Bool {
        let special: [UInt8: RawInput] = [
            0xF8: .pasteBegin, 0xF9: .pasteEnd, 0xFA: .mouseBegin, 0xFB: .otherKey, 0xFC: .key(.up),
        ]
        var decoder = KeyDecoder()
        return bytes.split(separator: 0xFD).count { burst in
            !(decoder.decode(burst.map { special[$0] ?? .byte($0) }) + decoder.pause()).isEmpty
        } > 0
    }

    private static func readLogs(_ bytes: [UInt8]) -> Bool {
        var stream = LogBytes()
        let half = bytes.count / 2
        let frames = stream.feed(Array(bytes[..<half])) + stream.feed(Array(bytes[half...]))
        var prefix = LogLinePrefix(epoch: epoch)
        let lines = frames.flatMap { prefix.parts($0.payload, of: nil) }.map(\.line.text)
        for line in lines + [String(decoding: bytes, as: UTF8.self)] {
            _ = StyledText(sanitizing: line)
            _ = JSONValue(logLine: line)?.lines()
            _ = MaskedText.lines([line], of: nil)
            _ = JSONLine.line(line)
        }
        let texts = bytes.split(separator: 10, omittingEmptySubsequences: false)
        for reading in LogClassifier.readings(of: texts.map { String(decoding: $0, as: UTF8.self) })
        {
            _ = (reading.parsed.formatted, reading.parsed.summary)
        }
        return !lines.isEmpty
    }
}
