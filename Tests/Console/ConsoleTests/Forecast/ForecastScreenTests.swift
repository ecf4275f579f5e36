import Operations
import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests forecasts in dialogs and on pages, and explanations of task placement.
struct ForecastScreenTests {
    private func driver(_ demo: ForecastDemo, _ columns: Int = 120, _ rows: Int = 40)
        -> ConsoleDriver
    {
        ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
    }

    private func asked(_ driver: inout ConsoleDriver) -> [(ForecastRequest, ForecastID)] {
        driver.takeEffects().compactMap {
            if case .forecast(let request, let id) = $0 { return (request, id) }
            return nil
        }
    }

    // MARK: - Dialogs

    @Test func `a dialog opens immediately and shows its forecast when it arrives`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("drain node4 --now")
        let (request, id) = try #require(asked(&driver).first)
        #expect(request.commands.count == 1)
        #expect(driver.details.contains("Expected result: calculating …"))
        driver.send(.forecast(id, .success(demo.drain())))
        #expect(driver.details.contains("Expected result"))
        #expect(driver.details.contains("node4 → node5  after 1.9s"))
        #expect(driver.details.contains("✗ pending:"))
        #expect(driver.details.contains("Converges in about 2.3s"))
        #expect(driver.details.contains("shop_web: 6 running → at least 5 for 1.9s → 6"))
    }

    @Test func `a stalled forecast names the updates that never finish`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("drain node4 --now")
        let (_, id) = try #require(asked(&driver).first)
        var forecast = demo.drain()
        (forecast.isSettled, forecast.isStuck) = (false, true)
        forecast.end = forecast.start + .seconds(655)
        forecast.lastMove = .seconds(18)
        driver.send(.forecast(id, .success(forecast)))
        #expect(
            driver.details.contains("Stalls after 18.0s without converging")
        )
        forecast.services[0].update = .updating
        driver.send(.forecast(id, .success(forecast)))
        #expect(driver.details.contains("with unfinished updates: \(forecast.services[0].name)"))
    }

    @Test func `typing replaces the pending forecast request and esc cancels it`() throws {
        var driver = driver(ForecastDemo())
        driver.command("scale shop_web 7")
        let first = try #require(asked(&driver).first)
        driver.type("0")
        let effects = driver.takeEffects()
        guard case .forecast(let request, let second)? = effects.first else {
            Issue.record("\(effects)")
            return
        }
        #expect(effects.last == .cancelForecast(first.1))
        #expect(request != first.0)
        driver.type("<esc>")
        #expect(driver.takeEffects() == [.cancelForecast(second)])
        #expect(driver.dialog == nil)
    }

    @Test func `keeps the old forecast until a refresh, at most every three seconds`()
        throws
    {
        var demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("drain node4 --now")
        let first = try #require(asked(&driver).first?.1)
        driver.send(.forecast(first, .success(demo.drain())))
        demo.shop.builder.task(demo.shop.worker, slot: 9, on: demo.shop.nodes[0])
        driver.show(demo.builder)
        #expect(asked(&driver).isEmpty)
        driver.pass(.seconds(4))
        let second = try #require(asked(&driver).first?.1)
        #expect(driver.details.contains("Converges in about 2.3s"))
        #expect(driver.details.contains("Expected result · refreshing …"))
        driver.send(.forecast(second, .failure(EngineError(status: 500, message: "too far"))))
        #expect(driver.text.contains("✗ too far"))
    }

    @Test func `the forecast and the Docker command follow the focused button`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("drain node4")
        #expect(driver.takeEffects().count { if case .rehearse = $0 { true } else { false } } == 1)
        #expect(driver.details.contains("$ docker node update --availability pause node4"))
        driver.type("<tab><tab>")
        #expect(driver.dialog?.focus == .alternative && asked(&driver).count == 1)
        #expect(
            driver.model.forecasts.dialog?.changes == [.availability(demo.shop.nodes[3], .drain)]
        )
        #expect(driver.details.contains("$ docker node update --availability drain node4"))
    }

    @Test func `refreshes an expensive forecast less often`() throws {
        var demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("drain node4 --now")
        let first = try #require(asked(&driver).first?.1)
        driver.pass(.seconds(5))
        driver.send(.forecast(first, .success(demo.drain())))
        demo.shop.builder.task(demo.shop.worker, slot: 9, on: demo.shop.nodes[0])
        driver.send(.snapshot(demo.builder.snapshot))
        driver.pass(.seconds(9))
        #expect(asked(&driver).isEmpty)
        driver.pass(.seconds(1))
        #expect(asked(&driver).count == 1)
    }

    @Test func `the whatif page reports when no task moves`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("whatif pause node4")
        let id = try #require(asked(&driver).first?.1)
        let managers = demo.builder.snapshot.managers
        let calm = Forecast(basis: .exact, start: demo.builder.now, managers: managers)
        driver.send(.forecast(id, .success(calm)))
        #expect(driver.text.contains("No tasks move."))
        #expect(driver.text.contains("Converges in about 0.0s"))
    }

    @Test func `requests no forecast from a cluster that does not support forecasts`() {
        var driver = ConsoleDriver()
        driver.command("drain node4 --now")
        #expect(driver.takeEffects() == [])
        #expect(driver.text.contains("Expected result: unknown"))
        driver.type("<esc>")
        driver.command("whatif drain node4")
        #expect(driver.prompt?.error == "this cluster does not support forecasts")
    }

    @Test(arguments: [
        "scale shop_web 7", "image shop_web shop/web:9", "env shop_web A=1", "restart shop_web",
        "label service shop_web a=b", "rm service shop_web", "rollback worker", "hold worker",
        "resume worker", "kill shop_web.1", "drain node4", "safe-drain node4", "pause node4",
        "promote node4", "demote node2", "label node node4 a=b", "rm node node4", "join worker",
        "join manager m", "leave node4", "force-new-cluster node2", "unlock node2 KEY", "lock on",
        "rotate worker", "rotate manager", "rotate unlock-key", "fault kill node4",
        "fault start node4", "fault isolate node3", "fault partition node1 node2",
        "fault latency node1 node2 400ms", "fault loss node1 node2 20%", "heal",
        "rm network shop_default", "rm config shop_nginx", "rm secret shop_password",
        "rm volume shop_data", "create network x", "create config x /x", "create secret x /x",
        "rotate config shop_nginx /x", "rotate secret shop_password /x", "stack rm shop",
        "rm stack shop",
    ])
    func `every dialog that changes the cluster shows a forecast or why there is none`(
        line: String
    )
        throws
    {
        var demo = ForecastDemo()
        demo.shop.builder.update(demo.shop.worker) { $0.task.container.image = "acme/worker:10" }
        var driver = driver(demo)
        driver.command(line)
        _ = try #require(driver.dialog, "\(driver.prompt?.error ?? "no dialog")")
        let isAsked = driver.takeEffects().contains {
            switch $0 {
            case .forecast, .rehearse: true
            default: false
            }
        }
        #expect(driver.details.contains("Expected result: calculating") == isAsked)
        // A rejected change does not run, so it has no result.
        let isRejected = driver.text.contains("✗ rejected: ")
        #expect(driver.text.contains("No forecast: ") == (!isAsked && !isRejected))
        #expect(!(isAsked && isRejected))
    }

    @Test func `the dialogs for stack plans and edited specs include a forecast section`() throws {
        var driver = driver(ForecastDemo())
        driver.command("whatif deploy shop.yml shop")
        let plan = try #require(
            driver.takeEffects().compactMap { effect -> OperationID? in
                if case .planStack(_, let id) = effect { return id }
                return nil
            }.first
        )
        let line = StackPlanText.Line(.added, LocalizedText(named: "service shop_new"))
        driver.send(.stackPlan(plan, .success(StackPlanText(lines: [line]))))
        driver.type("<enter>")
        #expect(driver.takeEffects() == [.rehearseDeployment(plan, ForecastID(number: 1))])
        driver.type("<esc>")
        let web = ForecastDemo().shop.web
        let edit = SpecEdit(
            before: #"{"Mode": {"Replicated": {"Replicas": 6}}}"#,
            after: #"{"Mode": {"Replicated": {"Replicas": 9}}}"#
        )
        driver.send(.editedSpec(.service(web), .success(edit)))
        let (request, _) = try #require(asked(&driver).first)
        guard case .updateService(web, _, let spec)? = request.commands.first else {
            Issue.record("\(request.commands)")
            return
        }
        #expect(spec.mode == .replicated(replicas: 9))
        #expect(spec.name == "shop_web")
        driver.type("<esc>")
        driver.send(
            .editedSpec(
                .service(web),
                .success(SpecEdit(before: edit.before, after: #"{"Mode": 7}"#))
            )
        )
        #expect(driver.text.contains("No forecast: skep cannot parse the edited spec"))
    }

    @Test
    func `forecasts a node failure on a live cluster but does not inject it`()
        throws
    {
        var demo = ForecastDemo(.estimate)
        demo.shop.builder.source = .live(context: "m1")
        var driver = driver(demo)
        driver.command("fault kill node4")
        #expect(driver.prompt?.error == "available only in a simulated cluster")
        driver.type("<esc>")
        driver.command("whatif kill node4,node5")
        #expect(asked(&driver).first?.0.commands.count == 2)
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("available only in a simulated cluster"))
    }

    @Test func `the whatif page shows a rejection and where a dry run would prompt`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("whatif rm node node1")
        #expect(driver.text.contains("demote the node first: a manager cannot be removed"))
        driver.command("whatif safe-drain node4")
        guard case .rehearse(let rehearsal)? = driver.takeEffects().last else {
            Issue.record("no rehearsal")
            return
        }
        #expect(rehearsal.script is JointDryRun)
        let id = rehearsal.id
        var forecast = demo.drain(.rehearsal)
        forecast.obstacles = [Obstacle("no suitable node", service: "shop_db")]
        driver.send(.forecast(id, .success(forecast)))
        #expect(driver.text.contains("dry run: skep ran each of its steps"))
        #expect(driver.text.contains("✗ stops and needs your decision: shop_db: no suitable node"))
    }

    // MARK: - What if

    @Test(arguments: [
        ("whatif drain node2 --now", "Drain node node2"),
        ("whatif scale shop_web 10", "Scale service"),
        ("whatif kill node3", "node3"),
        ("whatif image shop_web shop/web:9", "Change the image of service"),
        ("whatif node rm node5", "Remove node node5"), ("whatif demote node2", "Demote node node2"),
        ("whatif rollback worker", ""), ("whatif stack rm shop", "Remove stack shop"),
    ])
    func `whatif opens a forecast page and changes nothing`(line: String, title: String)
        throws
    {
        var demo = ForecastDemo()
        demo.shop.builder.update(demo.shop.worker) { $0.task.container.image = "acme/worker:10" }
        var driver = driver(demo)
        driver.command(line)
        let (request, id) = try #require(asked(&driver).first)
        #expect(!request.commands.isEmpty)
        #expect(driver.dialog == nil)
        #expect(driver.text.contains(title), "\(driver.text)")
        driver.send(.forecast(id, .success(demo.drain())))
        #expect(driver.text.contains("exact: simulated on a copy of this cluster"))
        #expect(driver.takeCommands() == [])
    }

    @Test(arguments: [
        ("whatif", "usage: what-if COMMAND"),
        ("whatif nodes", "what-if needs a command that makes a change"),
        ("whatif drain node9", "node node9 not found"),
        ("whatif scale shop_web", "nothing to forecast"),
        ("whatif lock on", "No forecast: this change does not affect tasks or managers."),
        ("whatif edit service shop_web", "use edit without whatif"),
        ("whatif whatif drain node2", "what-if needs a command that makes a change"),
        ("whatif kill node2,node9", "task node2,node9 not found"),
        ("why nobody", "task nobody not found"),
    ])
    func `rejects commands that cannot be forecast inline`(line: String, message: String) {
        var driver = driver(ForecastDemo())
        driver.command(line)
        #expect(driver.prompt?.error?.contains(message) == true, "\(driver.prompt?.error ?? "-")")
        #expect(driver.takeEffects() == [])
    }

    @Test func `enter on the whatif page opens the confirmation dialog`() {
        var driver = driver(ForecastDemo())
        driver.command("whatif drain node2")
        driver.type("<enter>")
        #expect(driver.dialog?.contents.title == "Drain node node2")
    }

    @Test func `a read-only console can forecast a change but not apply it`() {
        let demo = ForecastDemo()
        var driver = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: true))
        driver.command("whatif drain node2 --now")
        #expect(asked(&driver).count == 1)
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("this console is read-only"))
    }

    // MARK: - Why

    @Test func `w explains a pending task if there is one, or else the next replica's placement`()
        throws
    {
        var demo = ForecastDemo()
        let task = demo.shop.builder.task(
            demo.shop.db,
            slot: 2,
            on: nil,
            .pending,
            error: "no suitable node"
        )
        var driver = driver(demo)
        driver.command("why shop_db")
        #expect(driver.takeEffects() == [.askPlacement(.task(task))])
        driver.send(.placement(.task(task), .success(demo.placement(of: task))))
        #expect(driver.text.contains("✗ No suitable node: "))
        #expect(driver.text.contains("availability is drain"))
        driver.type("<esc>")
        driver.command("why shop_web")
        #expect(driver.takeEffects() == [.askPlacement(.next(demo.shop.web))])
        driver.send(.placement(.next(demo.shop.web), .success(demo.nextOfWeb())))
        #expect(
            driver.text.contains("The task would run on node3: fewest tasks of the service (1)")
        )
    }

    @Test func `w fits long hostnames and reports that scheduling needs quorum`() {
        var demo = ForecastDemo()
        for index in [0, 1] {
            demo.shop.builder.change(demo.shop.nodes[index]) {
                $0.manager?.reachability = .unreachable
            }
        }
        demo.shop.builder.change(demo.shop.nodes[4]) {
            $0.description.hostname = "ip-10-0-12-101.internal"
        }
        var driver = driver(demo)
        driver.command("why shop_web")
        driver.send(.placement(.next(demo.shop.web), .success(demo.nextOfWeb())))
        #expect(driver.text.contains("no quorum and cannot schedule tasks until it is restored"))
        #expect(driver.text.contains("ip-10-0-12-101.internal "))
    }

    @Test func `w on a task in the new state shows what it is waiting for and names no node`()
        throws
    {
        var demo = ForecastDemo()
        let network = try #require(demo.builder.store.network(named: "shop_default")).id
        demo.shop.builder.change(demo.shop.web) {
            let address = Endpoint.VirtualIP(network: network, address: "10.0.1.9/24")
            $0.endpoint = Endpoint(virtualIPs: [address])
        }
        let task = demo.shop.builder.task(demo.shop.web, slot: 9, on: nil, .new)
        var driver = driver(demo)
        driver.command("why shop_web.9")
        driver.send(.placement(.task(task), .success(demo.nextOfWeb())))
        #expect(
            driver.text.contains(
                "▲ The task cannot be scheduled until its network addresses are allocated"
            )
        )
        #expect(!driver.text.contains("The task would run on"))
        #expect(driver.text.contains("shop_default: 1 of 253 addresses are in use"))
    }

    @Test func `w on a global service reports on every node and selects none`() throws {
        let demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("why shop_proxy")
        let question = PlacementQuestion.next(demo.shop.proxy)
        #expect(driver.takeEffects() == [.askPlacement(question)])
        var rows = demo.shop.nodes.map {
            PlacementReport.Row(node: $0, rejection: nil, serviceTasks: 1, activeTasks: 3)
        }
        func response() -> PlacementReport {
            PlacementReport(question: question, service: demo.shop.proxy, node: nil, rows: rows)
        }
        driver.send(.placement(question, .success(response())))
        #expect(driver.text.contains("Every node is eligible"))
        #expect(!driver.text.contains("would be chosen"))
        rows[4].rejection = .ready
        rows[4].reason = "the node is down"
        driver.send(.placement(question, .success(response())))
        #expect(
            driver.text.contains("4 of 5 nodes are eligible; not ready or not active on 1 node")
        )
        #expect(driver.text.contains("the node is down"))
    }

    @Test func `w on a task reloads its placement when the cluster changes`() throws {
        var demo = ForecastDemo()
        var driver = driver(demo)
        driver.command("tasks shop_db")
        driver.type("w")
        let task = try #require(demo.builder.store.tasks(of: demo.shop.db).first?.id)
        #expect(driver.takeEffects() == [.askPlacement(.task(task))])
        demo.shop.builder.task(demo.shop.worker, slot: 9, on: demo.shop.nodes[0])
        driver.show(demo.builder)
        #expect(driver.takeEffects() == [])
        driver.send(.placement(.task(task), .success(demo.placement(of: task, isEstimate: true))))
        #expect(driver.text.contains("Nodes (estimate)"))
        demo.shop.builder.task(demo.shop.worker, slot: 10, on: demo.shop.nodes[0])
        driver.show(demo.builder)
        #expect(driver.takeEffects() == [.askPlacement(.task(task))])
    }

    // MARK: - Golden files

    private func play(_ name: String, _ scenario: (inout ConsoleDriver, ForecastDemo) -> Void)
        throws
    {
        for (columns, rows) in Golden.sizes + [(100, 30)] {
            var demo = ForecastDemo()
            demo.shop.builder.task(
                demo.shop.db,
                slot: 2,
                on: nil,
                .pending,
                error: "no suitable node"
            )
            var driver = driver(demo, columns, rows)
            scenario(&driver, demo)
            try Golden.check(driver.grid(), name)
        }
    }

    @Test func `renders the drain dialog with its forecast`() throws {
        try play("forecast-dialog") { driver, demo in
            driver.command("drain node4 --now")
            driver.send(.forecast(ForecastID(number: 1), .success(demo.drain())))
        }
    }

    @Test func `renders the forecast page`() throws {
        try play("whatif") { driver, demo in
            driver.command("whatif drain node4")
            driver.send(.forecast(ForecastID(number: 1), .success(demo.drain())))
        }
    }

    @Test func `renders why a task is pending`() throws {
        try play("why-task") { driver, demo in
            driver.command("why shop_db")
            guard case .askPlacement(.task(let id))? = driver.takeEffects().first else {
                Issue.record("nobody is asked where the task could go")
                return
            }
            driver.send(.placement(.task(id), .success(demo.placement(of: id))))
        }
    }

    @Test func `renders the next replica's placement`() throws {
        try play("why-next") { driver, demo in
            driver.command("why shop_web")
            driver.send(.placement(.next(demo.shop.web), .success(demo.nextOfWeb())))
        }
    }
}
