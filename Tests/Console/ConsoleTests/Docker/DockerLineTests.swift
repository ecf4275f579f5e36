import Basics
import Cells
import DockerCommands
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the output and confirmation dialogs of Docker commands typed at the prompt.
struct DockerLineTests {
    private static let id = OperationID(number: 1)

    /// Returns a console in which `line` was entered.
    private static func typed(_ line: String) -> ConsoleDriver {
        var driver = ConsoleDriver()
        driver.command(line)
        return driver
    }

    private static func plan(_ line: String, in driver: ConsoleDriver) throws -> CommandPlan {
        let store = try #require(driver.model.cluster?.store)
        let arguments = line.split(separator: " ").map(String.init)
        guard case .call(let call) = try DockerGrammar.read(arguments) else {
            throw DockerCommandError("it is no call")
        }
        return try CommandPlan(call, in: CallerEnvironment(store: store))
    }

    @Test func `shows a command's output and the equivalent console key`() {
        var driver = Self.typed("docker service ls | grep web")
        let call = DockerCall(line: "docker service ls | grep web", width: 118, version: "0.1")
        #expect(driver.takeEffects() == [.runDocker(call, Self.id)])
        let piece = ShellRun.Piece(text: "abc web\nand ", isError: false)
        driver.send(.dockerOutput(Self.id, [piece], status: nil))
        #expect(driver.text.contains("abc web"))
        let end = ShellRun.Piece(text: "more\n", isError: false)
        driver.send(.dockerOutput(Self.id, [end], status: 0))
        #expect(driver.text.contains("│and more "))
        driver.command("docker service scale shop_web=3")
        driver.send(.dockerOutput(OperationID(number: 2), [end], status: 0))
        #expect(driver.text.contains("console key: s (Scale"))
        driver.command("docker swarm join-token --rotate manager")
        driver.send(.dockerOutput(OperationID(number: 3), [end], status: 0))
        #expect(driver.text.contains("console key: M (Rotate"))
    }

    @Test func `confirms a change with the same dialog as its key and replies once`() throws {
        let line = "docker service rm shop_web"
        var driver = Self.typed(line)
        driver.send(.dockerAsks(Self.id, .changes(try Self.plan(line, in: driver))))
        #expect(driver.dialog?.contents.confirmName == "shop_web")
        #expect(driver.text.contains("this cannot be undone"))
        _ = driver.takeEffects()
        driver.type("<esc>")
        #expect(driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [])))
        driver.type("j")
        #expect(!driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [])))
        driver.command(line)
        let second = OperationID(number: 2)
        driver.send(.dockerAsks(second, .changes(try Self.plan(line, in: driver))))
        driver.type("shop_web<enter>")
        #expect(driver.takeEffects().contains(.confirmDocker(second, agreed: [0])))
    }

    @Test func `lists the fields of a change that has no equivalent key`() throws {
        let line = "docker service create --name new --replicas 2 nginx:1.27"
        var driver = Self.typed(line)
        driver.send(.dockerAsks(Self.id, .changes(try Self.plan(line, in: driver))))
        #expect(driver.text.contains("Create service new"))
        #expect(driver.text.contains("replicas: 2"))
        #expect(driver.koreanGrid().text.contains("서비스 new 생성"))
        _ = driver.takeEffects()
        driver.type("<enter>")
        #expect(driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [0])))
    }

    @Test func `a read-only console rejects changes and shows why below the command`() throws {
        let settings = ConsoleSettings(readOnly: true, themeNames: ["dark"], version: "0.1")
        var driver = ConsoleDriver(settings: settings)
        let line = "docker service rm shop_web"
        driver.command(line)
        driver.send(.dockerAsks(Self.id, .changes(try Self.plan(line, in: driver))))
        #expect(driver.dialog == nil)
        #expect(driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [])))
        #expect(driver.text.contains("read-only"))
    }

    @Test func `stops a streaming command when its page closes`() {
        var driver = Self.typed("docker service logs -f shop_web")
        let piece = ShellRun.Piece(text: "line\n", isError: false)
        driver.send(.dockerOutput(Self.id, [piece], status: nil))
        #expect(!driver.takeEffects().contains(.stopDocker(Self.id)))
        driver.type("<esc>")
        #expect(driver.takeEffects().contains(.stopDocker(Self.id)))
    }

    @Test func `ctrl-c stops a running command first, then closes its page, and then quits`() {
        var driver = Self.typed("docker service logs -f shop_web")
        let piece = ShellRun.Piece(text: "line\n", isError: false)
        driver.send(.dockerOutput(Self.id, [piece], status: nil))
        #expect(driver.text.contains("press ^c to stop"))
        _ = driver.takeEffects()
        driver.type("^c")
        #expect(driver.takeEffects() == [.stopDocker(Self.id)])
        driver.type("^c")
        #expect(!driver.takeEffects().contains(.quit))
        driver.type("^c")
        #expect(driver.takeEffects().contains(.quit))
    }

    @Test func `shows long output from the top`() {
        var driver = Self.typed("docker service inspect --pretty shop_web")
        let text = (1...200).map { "row \($0)\n" }.joined()
        driver.send(.dockerOutput(Self.id, [ShellRun.Piece(text: text, isError: false)], status: 0))
        #expect(driver.text.contains("$ docker service inspect"))
        #expect(driver.text.contains("row 1 "))
        #expect(!driver.text.contains("row 200"))
    }

    @Test func `wraps sentences at word boundaries and scrolls tables horizontally`() {
        var driver = Self.typed("docker service ps shop_web")
        let message = String(repeating: "many words ", count: 20) + "end\n"
        let row = "ID" + String(repeating: "   COLUMN", count: 20) + "   LAST\n"
        driver.send(
            .dockerOutput(Self.id, [ShellRun.Piece(text: message, isError: true)], status: nil)
        )
        #expect(driver.text.contains("words end"))
        #expect(!driver.text.contains("left or right"))
        driver.send(.dockerOutput(Self.id, [ShellRun.Piece(text: row, isError: false)], status: 0))
        #expect(!driver.text.contains("LAST"))
        #expect(driver.text.contains("press left or right to see more columns"))
    }

    @Test(arguments: [
        ("docker service update --rollback shop_web", nil),
        ("docker service update --image a:1 shop_web", "i (Change the image"),
        ("docker service update --image a:1 --env-add A=1 shop_web", nil),
        ("docker service update --limit-cpu 1 shop_web", nil),
        ("docker node update --availability drain node1", "Drain"),
        ("docker node update --availability active node1", "Activate"),
    ])
    func `suggests a key only if it performs the entire change`(line: String, key: String?) {
        var driver = Self.typed(line)
        driver.send(.dockerOutput(Self.id, [], status: 0))
        #expect(driver.text.contains("console key:") == (key != nil))
        if let key { #expect(driver.text.contains(key)) }
    }

    @Test func `confirms a stack deploy in a compound command with its plan`() {
        var driver = Self.typed("docker stack deploy -c a.yml shop && docker stack ls")
        let plan = StackPlanText(lines: [.init(.added, LocalizedText(named: "service shop_new"))])
        let call = StackCall(files: ["a.yml"], name: "shop")
        driver.send(.dockerAsks(Self.id, .deployStack(call, plan)))
        #expect(driver.text.contains("Deploy stack shop"))
        #expect(driver.text.contains("+ service shop_new"))
        _ = driver.takeEffects()
        driver.type("<enter>")
        #expect(driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [0])))
    }

    @Test func `a stack deploy with a risk needs the button that accepts it`() {
        var driver = Self.typed("docker stack deploy -c a.yml shop && docker stack ls")
        let plan = StackPlanText(lines: [], risks: [LocalizedText(named: "web is still updating")])
        driver.send(
            .dockerAsks(Self.id, .deployStack(StackCall(files: ["a.yml"], name: "shop"), plan))
        )
        #expect(driver.text.contains("web is still updating"))
        #expect(driver.text.contains("[ Deploy anyway ]"))
        driver.type("<enter>")
        #expect(!driver.takeEffects().contains(.confirmDocker(Self.id, agreed: [0])))
    }

    @Test func `copies an action as a Docker command and lists it in the operations once run`() {
        var driver = ConsoleDriver()
        driver.command("scale shop_web 4")
        #expect(driver.text.contains("^y copy docker command"))
        _ = driver.takeEffects()
        driver.type("^y")
        #expect(driver.takeEffects() == [.copy("docker service scale shop_web=4")])
        driver.type("<enter>")
        driver.command("operations")
        #expect(driver.text.contains("$ docker service scale shop_web=4"))
    }

    @Test func `completes flags, subcommands and names`() {
        let model = ConsoleDriver().model
        func found(_ line: String) -> [String] { Completion(line: line, model: model).candidates }
        #expect(found("docker service sc") == ["scale"])
        #expect(found("docker service update --update-or") == ["--update-order"])
        #expect(
            found("docker service update --update-order=st").contains("--update-order=stop-first")
        )
        #expect(found("docker service scale shop_w") == ["shop_web="])
        #expect(!Completion(line: "docker service scale shop_w", model: model).endsWord)
    }
}
