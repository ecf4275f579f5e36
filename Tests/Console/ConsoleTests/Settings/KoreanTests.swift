import Operations
import Basics
import Cells
import ClusterSession
import Foundation
import Localization
import SwarmModel
import Testing

@testable import Console
@testable import Reports

/// Tests the console in Korean.
///
/// ``ConsoleDriver`` checks that every text has a Korean translation.
struct KoreanTests {
    static let screens = [
        "dashboard", "dashboard-map", "nodes", "services", "tasks-of-service", "swarm", "rollout",
        "describe-service", "help", "menu", "dialog-drain", "dialog-scale", "dialog-rollback",
        "dialog-remove-stack", "training", "marks",
    ]

    @Test(arguments: screens)
    func `Korean screens match their golden files`(name: String) throws {
        let route = try #require(GoldenScreenTests.routes.first { $0.name == name }?.way)
        for (columns, rows) in [(80, 24), (120, 40)] {
            let driver = route.driver(columns, rows)
            try Golden.check(driver.koreanGrid(), "ko-\(name)")
        }
    }

    @Test func `every help page is translated into Korean`() {
        let gaps = MissingTranslations()
        Wording.$language.withValue(.korean) {
            Wording.$gaps.withValue(gaps) {
                for surface in ScreenKind.allCases {
                    _ = HelpText.lines(for: surface, commandsFirst: true, version: "0.1")
                }
            }
        }
        #expect(gaps.all == [])
    }

    @Test func `changing the language updates the current screen`() {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("describe node node1")
        #expect(driver.text.contains("Availability"))
        driver.command("language ko")
        #expect(driver.text.contains("가용성"))
        #expect(!driver.text.contains("Availability"))
        driver.type("?")
        #expect(driver.text.contains("이 화면의 키: 상세"))
        driver.command("language en")
        #expect(driver.text.contains("Keys on this screen: describe"))
        driver.command("language fr")
        #expect(driver.prompt?.error == "usage: language en|ko")
    }

    @Test func `translates the note on an unpinned image`() {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("language ko")
        driver.command("describe image postgres:16")
        #expect(driver.text.contains("다이제스트"))
        #expect(!driver.text.contains("not pinned"))
    }

    @Test func `highlights a match at the right position in Korean text`() throws {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("language ko")
        driver.command("describe node node1")
        driver.type("/active<enter>")
        let grid = driver.grid()
        let row = try #require(
            driver.text.split(separator: "\n").firstIndex { $0.contains("가용성") }
        )
        #expect(grid.row(row).filter { $0.role == .match }.count == "active".count)
    }

    @Test func `shows the sort order with the translated column title`() {
        var driver = ConsoleDriver(size: Size(columns: 120, rows: 40))
        driver.command("language ko")
        driver.command("services")
        driver.type("N")
        #expect(driver.text.contains("서비스 [5] 이름 ↑"))
        driver.type("<shift-right>O")
        #expect(driver.text.contains("레플리카 ↑"))
    }

    @Test func `does not translate a value that looks like a catalog key`() {
        var builder = ClusterBuilder()
        builder.node("nodes", role: .manager, leader: true)
        builder.service("services %@ {을}")
        var driver = ConsoleDriver(builder, size: Size(columns: 120, rows: 40))
        driver.command("language ko")
        driver.command("services")
        #expect(driver.text.contains("services %@ {을}"))
        driver.type("s")
        #expect(driver.text.contains("서비스 services %@ {을} 스케일"))
    }

    @Test func `a dialog uses the selected language and behaves the same`() throws {
        var driver = ConsoleDriver()
        driver.command("language ko")
        driver.command("drain node5")
        #expect(driver.text.contains("노드 node5 드레인"))
        #expect(driver.text.contains("[ 취소 ]  [ 드레인 ]"))
        driver.type("<enter>")
        #expect(driver.takeProcedures().count == 1)
    }

    /// Returns the source's string literals as keys, with `%@` for each value.
    ///
    /// Literals joined by `+` are also returned concatenated.
    private static func keys(in source: String) -> Set<String> {
        var keys: Set<String> = []
        var before: (key: String, end: String.Index)?
        var rest = source.startIndex
        while let start = source[rest...].firstIndex(where: { $0 == "\"" || $0 == "/" }) {
            if source[start...].hasPrefix("//") {
                rest = source[start...].firstIndex(of: "\n") ?? source.endIndex
                continue
            }
            guard source[start] == "\"" else {
                rest = source.index(after: start)
                continue
            }
            let (key, end) = literal(in: source, at: start, into: &keys)
            keys.insert(key)
            if let last = before {
                let between = source[last.end..<start].filter { !$0.isWhitespace }
                if between == "+" {
                    keys.insert(last.key + key)
                    before = (last.key + key, end)
                } else {
                    before = (key, end)
                }
            } else {
                before = (key, end)
            }
            rest = end
        }
        return keys
    }

    /// Returns one literal and its end index, and adds the literals in its interpolations to
    /// `keys`.
    private static func literal(
        in source: String,
        at start: String.Index,
        into keys: inout Set<String>
    ) -> (key: String, end: String.Index) {
        var key = ""
        var index = source.index(after: start)
        while index < source.endIndex, source[index] != "\"" {
            guard source[index] == "\\" else {
                key.append(source[index])
                index = source.index(after: index)
                continue
            }
            index = source.index(after: index)
            guard source[index] == "(" else {
                key.append(source[index])
                index = source.index(after: index)
                continue
            }
            key += "%@"
            var depth = 0
            repeat {
                if source[index] == "(" { depth += 1 }
                if source[index] == ")" { depth -= 1 }
                if source[index] == "\"" {
                    let inner = literal(in: source, at: index, into: &keys)
                    keys.insert(inner.key)
                    index = inner.end
                } else {
                    index = source.index(after: index)
                }
            } while depth > 0 && index < source.endIndex
        }
        return (key, index < source.endIndex ? source.index(after: index) : index)
    }

    @Test func `the catalog has no unused entries`() throws {
        var used = Set(KnownTaskError.all.flatMap(\.translationKeys))
        for layer in ["CLI", "Console", "Operations", "Procedures", "Reports", "Training/Lessons"] {
            let directory = Golden.root.appending(path: "Sources/\(layer)")
            let walk = FileManager.default.enumerator(
                at: directory,
                includingPropertiesForKeys: nil
            )
            for case let file as URL in try #require(walk) where file.pathExtension == "swift" {
                let source = try String(contentsOf: file, encoding: .utf8)
                used.formUnion(Self.keys(in: source).map { $0.trimming(" ") })
            }
        }
        let unused = TranslationCatalog.korean.keys.filter { key in
            // The source names a count by its noun alone, so "task" uses the key `%@ task`.
            !used.contains(key)
                && !(key.hasPrefix("%@ ") && used.contains(String(key.dropFirst(3))))
        }
        #expect(unused == [])
    }
}

extension String {
    fileprivate func trimming(_ character: Character) -> String {
        var rest = self[...]
        while rest.first == character { rest.removeFirst() }
        while rest.last == character { rest.removeLast() }
        return String(rest)
    }
}
