import Basics
import Cells
import Testing

@testable import Console

/// Tests which files the console writes and which it does not overwrite.
struct SavingTests {
    private func driver() -> ConsoleDriver {
        var driver = ConsoleDriver()
        driver.command("services")
        return driver
    }

    private func destination(after line: String) -> SaveDestination? {
        var driver = driver()
        driver.command(line)
        guard case .save(_, let destination)? = driver.takeEffects().last else { return nil }
        return destination
    }

    @Test func `overwrites a file only if it is named explicitly and forced`() {
        #expect(destination(after: "export csv") == .named("skep-services.csv"))
        #expect(destination(after: "save") == .named("skep-services.txt"))
        #expect(
            destination(after: "export csv a.csv")
                == .chosen("a.csv", forcedBy: "export! csv a.csv")
        )
        #expect(
            destination(after: "exp json a.json") == .chosen("a.json", forcedBy: "exp! json a.json")
        )
        #expect(destination(after: "export! csv a.csv") == .chosen("a.csv", forcedBy: nil))
        #expect(destination(after: "save a.txt") == .chosen("a.txt", forcedBy: "save! a.txt"))
        #expect(destination(after: "save! a.txt") == .chosen("a.txt", forcedBy: nil))
    }

    @Test func `reports an existing file and the command that overwrites it`() {
        var driver = driver()
        driver.send(.saved(.exists(path: "/home/ann/a.csv", forcedBy: "export! csv a.csv")))
        #expect(
            driver.text.contains(
                "/home/ann/a.csv already exists; use :export! csv a.csv to overwrite it"
            )
        )
        driver.send(.saved(.failed("cannot write /x: Permission denied")))
        #expect(driver.text.contains("✗ cannot write /x: Permission denied"))
        driver.send(.saved(.written("/home/ann/b.csv")))
        #expect(driver.text.contains("saved to /home/ann/b.csv"))
    }

    @Test func `rejects ! on commands that cannot be forced`() {
        var driver = driver()
        driver.command("nodes!")
        #expect(driver.prompt?.error == "nodes does not support !")
        driver.type("<esc>")
        driver.command("!")
        #expect(driver.prompt?.error != nil)
    }
}
