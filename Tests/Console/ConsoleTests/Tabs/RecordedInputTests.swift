import Basics
import Cells
import Testing

@testable import Console

struct RecordedInputTests {
    private var driver = TabTests.TabsDriver()

    init() { driver.open(DemoCluster().builder) }

    private mutating func recorded(_ events: [InputEvent]) -> String {
        events.compactMap { event in
            defer { driver.send(.input(event)) }
            return driver.tabs.recordedText(of: event)
        }.joined()
    }

    @Test(arguments: [
        ("jj<enter>", "jj<enter>"), (":scale web 6<enter>", ":scale web 6<enter>"),
        (":unlock QQ<enter>", ":unlock …<enter>"),
        (":skep unlock node1 QQ<enter>", ":unlock …<enter>"),
        (":unlock QQ<esc>j", "j"), (":env shop_web<enter>A=QQ", ":env shop_web<enter>"),
        (":eho QQ | cat^a<right>c<enter>", ":echo **** | cat<enter>"),
    ])
    mutating func `records keys and entered lines, but no secret`(keys: String, text: String) throws
    {
        let events = try #require(Key.sequence(keys)).map(InputEvent.key)
        #expect(recorded(events) == text)
    }

    @Test(arguments: [
        "docker ps && echo QQ | docker secret create a -", "docker ps && echo QQ > a.txt",
    ])
    mutating func `the page of an entered line omits a secret's value`(line: String) {
        _ = recorded([.key(.character(":")), .paste(SafeText(sanitizing: line)), .key(.enter)])
        #expect(driver.text.contains("echo ****") && !driver.text.contains("QQ"))
    }

    @Test mutating func `records only the length of pasted text`() {
        #expect(
            recorded([.key(.character(":")), .paste("QQ"), .key(.enter)]) == "(pasted 2):…<enter>"
        )
    }

    @Test mutating func `a screen recording hides a value before its command is typed`() {
        driver.type(":docker ps && echo QQ")
        #expect(driver.text.contains("echo QQ"))
        #expect(driver.tabs.pictureWithoutSecrets?.text.contains("echo ****") == true)
    }
}
