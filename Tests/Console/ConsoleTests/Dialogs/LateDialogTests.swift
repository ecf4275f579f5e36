import Basics
import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests dialogs that become ready to open while the user is typing.
struct LateDialogTests {
    let demo = DemoCluster()

    /// Returns a console whose scale command hit a version conflict after `keys` were typed.
    private func refused(after keys: String) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder)
        driver.command("scale worker 6")
        driver.type("<enter><enter>")
        driver.pass(.milliseconds(100))
        driver.type(keys)
        driver.send(.outcome(OperationID(number: 1), .failure(.outOfSequence)))
        return driver
    }

    @Test func `defers a dialog until the prompt is closed and typing has stopped`() {
        var driver = refused(after: ":serv")
        #expect(driver.prompt?.editor.text == "serv")
        #expect(driver.text.contains("confirmation pending: Scale service worker"))
        driver.type("ices<enter>")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("services"))
        driver.pass(.milliseconds(900))
        #expect(driver.dialog == nil)
        #expect(driver.model.nextWake.map { $0 <= driver.model.now + .milliseconds(100) } == true)
        driver.pass(.milliseconds(100))
        #expect(driver.dialog?.field.text == "6")
        #expect(driver.text.contains("another client changed this object"))
    }

    @Test func `defers a dialog while another dialog is open or the user is navigating a list`() {
        var driver = refused(after: ":scale shop_web 7<enter>")
        #expect(driver.dialog?.field.text == "7")
        driver.type("<esc>")
        driver.pass(.seconds(1))
        #expect(driver.dialog?.field.text == "6")
        driver = refused(after: "j")
        #expect(driver.dialog == nil)
        driver.pass(.seconds(1))
        #expect(driver.dialog != nil)
    }

    @Test func `defers the dialog for an edited spec while a filter is being typed`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("/web")
        let edit = SpecEdit(before: "{\"Name\":\"a\"}", after: "{\"Name\":\"b\"}")
        driver.send(.editedSpec(.service(demo.worker), .success(edit)))
        #expect(driver.dialog == nil)
        #expect(driver.prompt?.editor.text == "web")
        driver.type("<enter>")
        driver.pass(.seconds(1))
        #expect(driver.text.contains("Update the spec of service worker"))
    }
}
