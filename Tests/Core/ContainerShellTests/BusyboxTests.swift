import Foundation
import Testing

@testable import ContainerShell

/// Compares the shell with BusyBox, whose output is recorded in `Cases/busybox.txt`.
@Suite struct BusyboxTests {
    struct Case: CustomTestStringConvertible, Sendable {
        var line: String
        var out = ""
        var error = ""
        var code: Int32 = 0

        var testDescription: String { line }
    }

    static let cases: [Case] = {
        let path = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "Cases/busybox.txt")
        var cases: [Case] = []
        for line in ((try? String(contentsOf: path, encoding: .utf8)) ?? "").split(separator: "\n")
        {
            let rest = String(line.dropFirst(2))
            let last = cases.count - 1
            switch line.prefix(2) {
            case "$ ": cases.append(Case(line: rest))
            case "> ": cases[last].line += "\n" + rest
            case "  ":
                cases[last].out += rest.hasSuffix("\\") ? String(rest.dropLast()) : rest + "\n"
            case "! ": cases[last].error += rest + "\n"
            case "= ": cases[last].code = Int32(rest) ?? -1
            default: continue
            }
        }
        return cases
    }()

    @Test func `loads the recorded cases`() { #expect(Self.cases.count > 70) }

    @Test(arguments: cases) func `a command line behaves as it does in BusyBox`(_ example: Case) {
        var kit = ShellKit()
        let result = kit.sh(example.line)
        #expect(result.out == example.out)
        // The simulated container appends a note to errors, which BusyBox does not print.
        let note = " (this container is simulated: run help to list its commands)"
        #expect(result.error.replacing(note, with: "") == example.error)
        #expect(result.code == example.code)
    }
}
