import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests several clusters in one console.
struct TabTests {
    /// Drives tabs on fake clusters and collects their effects.
    struct TabsDriver {
        var tabs: ConsoleTabs
        private(set) var effects: [TabEffect] = []
        private(set) var ids: [TabID] = []

        init(size: Size = Size(columns: 120, rows: 40)) {
            tabs = ConsoleTabs(size: size, theme: "dark")
        }

        /// Opens a tab on a cluster.
        @discardableResult
        mutating func open(
            _ cluster: ClusterBuilder,
            theme: String = "dark"
        ) -> TabID {
            let settings = ConsoleSettings(themeNames: ["dark", "nord"], themeName: theme)
            let (id, effects) = tabs.open(settings)
            self.effects += effects
            ids.append(id)
            show(cluster, in: id)
            return id
        }

        mutating func show(_ cluster: ClusterBuilder, in id: TabID) {
            effects += tabs.update(.time(cluster.wall))
            effects += tabs.update(.snapshot(cluster.snapshot), of: id)
        }

        mutating func ask(_ request: TabRequest, in id: TabID) {
            effects += tabs.execute(request, client: id)
        }

        mutating func type(_ keys: String) {
            for key in Key.sequence(keys) ?? [] { effects += tabs.update(.input(.key(key))) }
        }

        mutating func send(_ message: ConsoleMessage, to id: TabID? = nil) {
            effects += tabs.update(message, of: id)
        }

        /// Returns the effects since the last call, except for log streams.
        mutating func take() -> [TabEffect] {
            defer { effects = [] }
            return effects.filter {
                switch $0 {
                case .console(.openLogs, _), .console(.closeLogs, _): false
                default: true
                }
            }
        }

        func grid(_ columns: Int, _ rows: Int) -> Grid {
            view(tabs, size: Size(columns: columns, rows: rows))
        }

        var text: String { view(tabs, size: tabs.size).text }
        var bar: String { String(text.prefix { $0 != "\n" }) }
    }

    private static func live(_ name: String) -> DemoCluster {
        var demo = DemoCluster()
        demo.builder.source = .live(context: name)
        return demo
    }

    /// Opens a simulated cluster and a live cluster, with the live cluster shown.
    private func two(size: Size = Size(columns: 120, rows: 40)) -> TabsDriver {
        var driver = TabsDriver(size: size)
        driver.open(DemoCluster().builder)
        driver.open(Self.live("production").builder, theme: "nord")
        return driver
    }

    @Test func `a single cluster shows no tab bar`() {
        var driver = TabsDriver()
        driver.open(DemoCluster().builder)
        let alone = ConsoleDriver(
            settings: ConsoleSettings(themeNames: ["dark", "nord"], themeName: "dark")
        )
        #expect(driver.text == alone.text)
    }

    @Test func `moving a stack plans it on the other tab's cluster`() throws {
        var driver = two()
        driver.type("<f6>")
        _ = driver.take()
        driver.type(":move shop demo<enter>")
        #expect(driver.text.contains("no other tab is named demo"))
        driver.type(":move shop prod<enter>")
        #expect(driver.text.contains("skep  LIVE  production"))
        let calls = driver.take().compactMap { effect -> StackCall? in
            guard case .console(.planStack(let call, _), driver.ids[1]) = effect else { return nil }
            return call
        }
        #expect(calls.map(\.files) == [["shop-stack/stack.yml"]])
        let services = try #require(calls.first?.moved?.services)
        #expect(services.map(\.name) == ["shop_api", "shop_db", "shop_proxy", "shop_web"])
    }

    @Test func `each tab has a badge, and keys go to the active tab`() {
        var driver = two()
        #expect(driver.bar.contains("1 demo  SIM"))
        #expect(driver.bar.contains("2 production  LIVE"))
        #expect(driver.text.contains("skep  LIVE  production"))
        driver.type(":services<enter>")
        #expect(driver.text.contains("services"))
        driver.type("<f6>")
        #expect(driver.text.contains("skep  SIMULATED  demo"))
        #expect(driver.tabs.tabs[0].model.pages.path.count == 1)
        #expect(driver.tabs.tabs[1].model.pages.path.count == 2)
    }

    @Test(arguments: [
        ("<f6>", 0), ("<f7>", 0), ("<alt-1>", 0), ("<alt-2>", 1), (":tab 1<enter>", 0),
        (":tab demo<enter>", 0), (":tab<enter>", 0), (":tab prod<enter>", 1),
        (":tab previous<enter>", 0), ("<alt-9>", 1), (":tab nosuch<enter>", 1), ("<f6><f6>", 1),
    ])
    func `selects tabs by key, number and name`(keys: String, shown: Int) {
        var driver = two()
        driver.type(keys)
        #expect(driver.tabs.shown == shown)
    }

    @Test func `each tab uses its cluster's theme`() {
        var driver = two()
        #expect(driver.take().contains(.wear(theme: "nord")))
        driver.type("<alt-1>")
        #expect(driver.take() == [.wear(theme: "dark")])
        driver.type(":theme nord<enter>")
        driver.send(.themeChanged(name: "nord", error: nil), to: driver.ids[0])
        _ = driver.take()
        driver.type("<alt-2>")
        #expect(driver.take() == [])
    }

    @Test func `a background tab receives its cluster's snapshots`() {
        var driver = two()
        var demo = DemoCluster()
        demo.beginUpdate()
        demo.builder.now = demo.builder.now + .seconds(1)
        driver.show(demo.builder, in: driver.ids[0])
        driver.type("<alt-1>")
        #expect(driver.text.contains("updating"))
    }

    @Test func `a background tab does not query nodes for usage`() {
        var driver = two()
        let isAsking = { (tabs: ConsoleTabs) in tabs.tabs[1].model.usage.watch.asked != nil }
        driver.type(":services<enter>U")
        #expect(isAsking(driver.tabs))
        _ = driver.take()
        driver.type("<alt-1>")
        #expect(!isAsking(driver.tabs))
        let isCalledOff = driver.take().contains {
            if case .console(.stopAsking, _) = $0 { true } else { false }
        }
        #expect(isCalledOff)
        driver.type("<alt-2>")
        #expect(isAsking(driver.tabs))
    }

    @Test func `the tab bar shows problems in background tabs`() throws {
        var driver = two()
        #expect(!driver.bar.contains("✗"))
        var demo = DemoCluster()
        let first = try #require(demo.builder.store.node(demo.nodes[3]))
        demo.builder.now = demo.builder.now + .seconds(1)
        demo.builder.change(first.id) { $0.status.state = .down }
        driver.show(demo.builder, in: driver.ids[0])
        #expect(driver.bar.contains("▲ 1 node not ready"))
        var snapshot = demo.builder.snapshot
        snapshot.managers = ManagersSummary(total: 3, reachable: 1, leader: nil)
        driver.send(.snapshot(snapshot), to: driver.ids[0])
        #expect(driver.bar.contains("✗ NO QUORUM"))
        snapshot.lostContact = LostContact(since: demo.builder.wall, reason: "refused")
        driver.send(.time(demo.builder.wall + .seconds(12)))
        driver.send(.snapshot(snapshot), to: driver.ids[0])
        #expect(driver.bar.contains("✗ lost 12s"))
        #expect(driver.grid(16, 12).text.prefix { $0 != "\n" }.contains("✗"))
    }

    @Test func `the tab bar labels a socket by its file name`() {
        var driver = two()
        driver.open(Self.live("unix:///run/user/1000/skep/east.sock").builder)
        #expect(driver.bar.contains("3 east.sock  LIVE"))
        var served = Self.live("unix:///run/user/1000/skep/east.sock").builder
        served.source = .served(context: "unix:///run/user/1000/skep/west.sock")
        driver.open(served)
        #expect(driver.bar.contains("4 west.sock  SIM"))
        driver.type("<alt-1>:tab east<enter>")
        #expect(driver.tabs.shown == 2)
    }

    @Test func `reports a background tab's failure in the active tab`() {
        var driver = two()
        driver.send(.notice("cannot write it", .failure), to: driver.ids[0])
        #expect(driver.text.contains("demo: cannot write it"))
        driver.send(.notice("nothing much", .success), to: driver.ids[0])
        #expect(!driver.text.contains("nothing much"))
    }

    @Test func `attach requests another cluster by name and shows that it is opening`() {
        var driver = two()
        _ = driver.take()
        driver.type(":attach tcp://10.0.0.9:2375<enter>")
        #expect(driver.take() == [.open("tcp://10.0.0.9:2375")])
        #expect(driver.text.contains("Open tcp://10.0.0.9:2375"))
    }

    @Test(arguments: ["rehearse", "attach other"])
    func `no key reaches the old tab while another one opens, or after that has failed`(
        line: String
    ) {
        var driver = two()
        driver.type(":\(line)<enter>")
        _ = driver.take()
        driver.type("<esc>:scale shop_web=0<enter><enter>")
        driver.send(.input(.paste("skep scale shop_web=0")))
        driver.tabs.failOpening("no route")
        driver.type("<enter>:scale shop_web=0<enter><enter>")
        #expect(driver.take() == [] && driver.text.contains("no route"))
        driver.type("<esc>:scale shop_web=0<enter><enter>")
        #expect(driver.take() != [])
    }

    @Test func `a canceled tab is no longer awaited`() {
        var driver = two()
        driver.type(":attach one<enter>")
        let canceled = driver.tabs.awaitedRequest
        driver.type("^c:attach two<enter>")
        #expect(driver.take().contains(.open("two")) && driver.tabs.awaitedRequest != canceled)
    }

    @Test func `replacing a tab keeps the other tabs in place`() {
        var driver = two()
        let client = driver.ids[0]
        driver.type(":tab 1<enter>")
        _ = driver.take()
        driver.ask(.exchange("lesson:ports"), in: client)
        #expect(driver.take() == [.open("lesson:ports")])
        #expect(driver.ids.count == 2)
        driver.open(DemoCluster().builder)
        #expect(driver.take().contains(.end(client)))
        #expect(driver.tabs.tabs.map(\.id) == [driver.ids[2], driver.ids[1]])
        #expect(driver.tabs.focusedID == driver.ids[2])
        // A tab that opens an additional tab stays open.
        driver.type(":attach other<enter>")
        driver.open(DemoCluster().builder)
        #expect(driver.tabs.tabs.count == 3)
    }

    @Test func `attach completes the names of Docker contexts`() {
        var settings = ConsoleSettings()
        settings.contexts = ["production", "staging"]
        var driver = ConsoleDriver(settings: settings)
        driver.type(":attach st<tab>")
        #expect(driver.prompt?.editor.text == "attach staging ")
        driver.type("<esc>:att<tab>d<tab>")
        #expect(driver.prompt?.candidates == ["demo", "default"])
    }

    @Test func `closing a tab ends its session, and closing the last tab quits`() {
        var driver = two()
        _ = driver.take()
        driver.type(":tab close<enter>")
        #expect(driver.take() == [.end(driver.ids[1]), .wear(theme: "dark")])
        #expect(driver.text.contains("SIMULATED"))
        #expect(!driver.bar.contains("LIVE"))
        driver.send(.notice("too late", .failure), to: driver.ids[1])
        #expect(!driver.text.contains("too late"))
        driver.type(":tab close<enter>")
        #expect(driver.take() == [.quit])
    }

    @Test func `closing a tab with an operation in progress takes two attempts`() {
        var driver = two()
        driver.type(":scale worker 2<enter><tab><tab><enter>")
        driver.type(":tab close<enter>")
        #expect(driver.tabs.tabs.count == 2)
        #expect(
            driver.text.contains(
                "1 operation in progress; repeat the command to close the tab anyway"
            )
        )
        driver.type(":tab close<enter>")
        #expect(driver.tabs.tabs.count == 1)
    }

    @Test func `^c warns about operations in other tabs before quitting`() {
        var driver = two()
        driver.type(":scale worker 2<enter><tab><tab><enter>")
        driver.type("<alt-1>")
        _ = driver.take()
        driver.type("^c")
        #expect(driver.take() == [])
        #expect(driver.text.contains("1 operation in progress in other tabs"))
        driver.type("^c")
        #expect(driver.take() == [.quit])
    }

    @Test func `shows two tabs side by side if the screen is wide enough`() {
        var driver = two()
        driver.type(":split<enter>")
        #expect(driver.text.contains("split view needs 160 columns, but the terminal has 120"))
        driver.send(.input(.resize(Size(columns: 200, rows: 50))))
        driver.type(":split<enter>")
        #expect(driver.text.contains("skep  SIMULATED"))
        #expect(driver.text.contains("skep  LIVE"))
        #expect(driver.tabs.tabs.map(\.model.size.columns) == [99, 100])
        driver.type(":nodes<enter>")
        #expect(driver.tabs.tabs[0].model.pages.path.count == 1)
        driver.send(.input(.resize(Size(columns: 120, rows: 40))))
        #expect(
            driver.tabs.tabs.map(\.model.size)
                == Array(repeating: Size(columns: 120, rows: 39), count: 2)
        )
    }

    @Test func `a click selects a tab or acts on the half of a split under the pointer`() {
        var driver = two(size: Size(columns: 200, rows: 50))
        driver.send(.input(.mouse(MouseEvent(.press, at: Position(row: 0, column: 3)))))
        #expect(driver.tabs.shown == 0)
        driver.type(":split<enter>")
        driver.send(.input(.mouse(MouseEvent(.press, at: Position(row: 10, column: 150)))))
        #expect(driver.tabs.shown == 1)
        // In the left half, the services start below the tab bar, header, breadcrumbs and border.
        driver.send(.input(.mouse(MouseEvent(.press, at: Position(row: 8, column: 4)))))
        #expect(driver.tabs.shown == 0)
        #expect(driver.tabs.tabs[0].model.dashboardServiceIndex == 2)
    }

    @Test func `two tabs match their golden files`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = two(size: Size(columns: columns, rows: rows))
            var demo = DemoCluster()
            demo.builder.now = demo.builder.now + .seconds(1)
            var snapshot = demo.builder.snapshot
            snapshot.managers = ManagersSummary(total: 3, reachable: 1, leader: nil)
            driver.send(.snapshot(snapshot), to: driver.ids[0])
            try Golden.check(driver.grid(columns, rows), "tabs")
        }
    }

    @Test func `a split view matches its golden files`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = two(size: Size(columns: columns, rows: rows))
            driver.type("<alt-1>:nodes<enter><alt-2>:services<enter>:split<enter>")
            try Golden.check(driver.grid(columns, rows), "tabs-split")
        }
    }
}

extension ConsoleModel {
    /// The selected row in the dashboard's service list.
    fileprivate var dashboardServiceIndex: Int? {
        guard case .dashboard(let dashboard) = pages.top.body else { return nil }
        return dashboard.services.index
    }
}
