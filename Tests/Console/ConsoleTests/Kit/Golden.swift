import ScreenKit
import Basics
import Cells
import ClusterSession
import Foundation
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Compares screens with the golden files stored next to the tests.
enum Golden {
    static let sizes = [(40, 12), (80, 24), (120, 40), (200, 50)]

    /// The project's root directory.
    static let root = URL(filePath: #filePath).appending(path: "../../../../..").standardized

    private static let directory = root.appending(path: "Tests/Console/ConsoleTests/Screens")

    /// Screens that have a golden file at every size: one per screen kind, list and object.
    private static let whole: Set<String> = {
        let kinds = ScreenKind.allCases.map { GoldenViewTests.picture(of: $0) }
        return Set(
            kinds + GoldenViewTests.lists + GoldenViewTests.objects + ["tabs", "tabs-split"]
        )
    }()

    /// Returns whether a screen needs a golden file at this size.
    ///
    /// Dialogs need two sizes, and other variants of a screen need one.
    private static func hasPicture(_ name: String, _ columns: Int, _ rows: Int) -> Bool {
        if whole.contains(name) || !sizes.contains(where: { $0 == (columns, rows) }) { return true }
        if name.hasPrefix("incident-") { return true }
        // Overlays cover much of a small screen, so they are also checked at the smallest size.
        let isQuestion = ["dialog-", "forecast-dialog", "prompt", "menu", "marks", "themes"]
            .contains {
                name.hasPrefix($0)
            }
        return columns == 80 || isQuestion && columns == 40
    }

    private static var rewrites: Bool {
        ProcessInfo.processInfo.environment["SKEP_GOLDEN"] == "write"
    }

    /// Returns whether the golden file exists or is about to be written.
    static func exists(_ name: String, _ columns: Int, _ rows: Int) -> Bool {
        let file = directory.appendingPathComponent("\(name)-\(columns)x\(rows).screen")
        return rewrites || FileManager.default.fileExists(atPath: file.path)
    }

    /// Compares a screen with its golden file, or writes the file if SKEP_GOLDEN is `write`.
    ///
    /// At sizes without a golden file, only checks that the screen is complete.
    static func check(
        _ grid: Grid,
        _ name: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        guard hasPicture(name, grid.columns, grid.rows) else {
            let text = grid.text
            #expect(text.hasPrefix("skep"), "\(name):\n\(text)", sourceLocation: sourceLocation)
            let isQuestion = name.hasPrefix("dialog-")
            #expect(!isQuestion || text.contains("[ Cancel ]"), sourceLocation: sourceLocation)
            return
        }
        let path = "\(name)-\(grid.columns)x\(grid.rows).screen"
        try check(text: render(grid) + "\n", path, sourceLocation: sourceLocation)
    }

    static func check(
        text picture: String,
        _ path: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let file = directory.appending(path: path)
        if rewrites {
            try picture.write(to: file, atomically: true, encoding: .utf8)
            return
        }
        let expected = try? String(contentsOf: file, encoding: .utf8)
        #expect(
            picture == expected,
            "\(file.lastPathComponent) looks different:\n\(picture)",
            sourceLocation: sourceLocation
        )
    }
}
