import Basics
import Cells
import Reports
import Testing
@testable import Console

struct ShortTextTests {
    @Test(arguments: [(20, "shop/redis:7.2"), (10, "redis:7.2"), (7, "re…:7.2")])
    func `an image loses its registry first and keeps its tag`(width: Int, expected: String) {
        #expect(
            "registry.invalid:5000/shop/redis:7.2".safe.shortenedImage(toWidth: width).string
                == expected
        )
    }

    @Test(arguments: [(16, "gal…_accesslog.3"), (9, "galler….3")])
    func `a name loses its stack first and keeps its slot`(width: Int, expected: String) {
        #expect("gallery_accesslog.3".safe.shortenedName(toWidth: width).string == expected)
    }

    @Test(arguments: [("ошибка", "Ошибка"), ("ÉCHEC (2)", "échec (2)"), ("ΛΆΘΟΣ", "λάθος")])
    func `a search ignores case in every alphabet`(typed: String, text: String) {
        #expect(TextSearch(text: typed).ranges(in: "x " + text) == [2..<2 + text.utf8.count])
        #expect(!TextSearch(text: typed).isFound(in: String(text.dropLast())))
    }

    @Test func `a recorded dialog has no password`() throws {
        var driver = ConsoleDriver()
        driver.command("set env shop_web DB_PASSWORD=opensesame")
        driver.type("^o")
        driver.model.layer = .dialog(try #require(driver.dialog).withoutCredentials)
        #expect(driver.text.contains("DB_PASSWORD") && !driver.text.contains("opensesame"))
    }
}
