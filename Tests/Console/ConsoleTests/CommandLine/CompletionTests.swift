import Basics
import Cells
import Testing

@testable import Console

/// Tests tab completion of each command's arguments.
struct CompletionTests {
    @Test(arguments: [
        ("tasks node", "node1"), ("tasks shop_w", "shop_web"), ("logs node", "node1"),
        ("describe node n", "node1"), ("describe config shop", "shop_nginx"),
        ("describe shop_w", "shop_web"),
        ("edit node n", "node1"), ("edit service w", "worker"),
        ("rm secret s", "shop_password"), ("rotate secret s", "shop_password"),
        ("rotate config s", "shop_nginx"), ("volumes n", "node1"),
        ("whatif drain n", "node1"), ("columns st", "status"),
    ])
    func `offers names of the expected kind`(line: String, name: String) {
        var driver = ConsoleDriver()
        driver.command("services")
        let found = Completion(line: line, model: driver.model).candidates
        #expect(found.contains(name), "\(line): \(found)")
    }

    @Test func `does not offer existing names for a new object`() {
        let model = ConsoleDriver().model
        #expect(Completion(line: "create config s", model: model).candidates.isEmpty)
    }

    @Test func `completes a file name from the directory's entries`() {
        var driver = ConsoleDriver()
        driver.type(":restore sw<tab>")
        #expect(driver.takeEffects() == [.listPaths("sw")])
        driver.send(.paths("sw", ["swarm.tar"]))
        #expect(driver.text.contains(":restore swarm.tar"))
    }
}
