import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct LabelDialogTests {
    let demo = DemoCluster()

    private func cluster(labels: [String: String]) -> ClusterBuilder {
        var builder = demo.builder
        builder.change(demo.nodes[0]) { $0.spec.labels = labels }
        return builder
    }

    /// Opens the labels dialog of the first node.
    private func open(_ builder: ClusterBuilder) -> ConsoleDriver {
        var driver = ConsoleDriver(builder)
        driver.command("nodes")
        driver.type("L")
        return driver
    }

    private func savedLabels(_ driver: inout ConsoleDriver) -> [[String: String]] {
        // The first Enter only acknowledges a change by another client.
        if driver.dialog?.isUnread == true { driver.type("<enter>") }
        driver.type("<enter>")
        return driver.takeCommands().compactMap {
            if case .updateNode(_, _, let spec) = $0 { spec.labels } else { nil }
        }
    }

    @Test(arguments: [
        ["cfg": #"{"a":"b"}"#, "owner": "O'Brien", "path": "/x"],
        ["a=b": "c", "a": "", "": "no key"],
        ["long": String(repeating: "x", count: 5_000)],
    ])
    func `adding a label keeps the others`(labels: [String: String]) {
        var driver = open(cluster(labels: labels))
        driver.type(" team=web")
        #expect(savedLabels(&driver) == [labels.merging(["team": "web"]) { $1 }])
    }

    @Test func `an edit changes exactly the edited labels`() {
        var text = AwkwardText(seed: 1)
        for _ in 0..<500 {
            let labels = ["1" + text.next(): text.next(), "2" + text.next(): text.next(), "3": ""]
            let keys = labels.keys.sorted()
            var edited = labels
            edited[keys[0]] = nil
            edited[keys[1]] = text.next()
            edited["new"] = text.next()
            let (before, after) = (LabelText.write(labels), LabelText.write(edited))
            #expect(LabelText.applying(after, from: before, to: labels) == edited, "\(after)")
        }
    }

    @Test func `another client's label changes are kept`() {
        var builder = cluster(labels: ["a": "1", "b": "1"])
        var driver = open(builder)
        driver.type(" team=web")
        builder.change(demo.nodes[0]) { $0.spec.labels = ["a": "2", "c": "1"] }
        driver.show(builder)
        #expect(savedLabels(&driver) == [["a": "2", "c": "1", "team": "web"]])
    }

    @Test func `a retry after a version conflict repeats only the user's edit`() throws {
        var builder = cluster(labels: ["a": "1"])
        var driver = open(builder)
        driver.type(" team=web")
        _ = savedLabels(&driver)
        builder.change(demo.nodes[0]) { $0.spec.labels = ["a": "2", "c": "1"] }
        driver.show(builder)
        let id = try #require(driver.model.operations.operations.last?.id)
        driver.send(.outcome(id, .failure(.outOfSequence)))
        driver.pass(.seconds(5))
        #expect(savedLabels(&driver) == [["a": "2", "c": "1", "team": "web"]])
    }

    @Test func `an unclosed quote is rejected`() {
        var driver = open(cluster(labels: ["a": "1"]))
        driver.type("^aowner=O'Brien ")
        #expect(driver.text.contains("unclosed quote"))
        #expect(savedLabels(&driver) == [])
    }

    @Test func `the label command keeps the other labels`() {
        var driver = ConsoleDriver(cluster(labels: ["owner": "O'Brien", "path": "/x", "z": "1"]))
        driver.command("label node1 team=web z-")
        #expect(savedLabels(&driver) == [["owner": "O'Brien", "path": "/x", "team": "web"]])
    }

    @Test func `an unedited field does not undo another client's change`() {
        var builder = demo.builder
        var driver = ConsoleDriver(builder)
        driver.command("image shop_web")
        builder.change(demo.web) { $0.spec.task.container.image = "shop/web:5" }
        driver.show(builder)
        #expect(driver.dialog?.field.text == "shop/web:5")
        #expect(driver.dialog?.isReady == false)
    }
}
