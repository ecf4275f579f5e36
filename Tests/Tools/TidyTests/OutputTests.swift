import Foundation
import Testing

/// Checks that all text leaves the program through `StandardOutput`, which escapes it.
@Suite struct OutputTests {
    private static let writers = [
        "STDOUT_FILENO", "STDERR_FILENO", "Swift.print", "debugPrint(", "FileHandle.standard",
        "exit(withError", "OrExit(", "/dev/tty", "/dev/stdout", "/dev/stderr", "fputs(", "fputc(",
        " puts(", "putchar(", "perror(", " dump(", "vprintf(", "vfprintf(", "vdprintf(",
        " write(1,", " write(2,", "Glibc.write(1,", "Glibc.write(2,", "DetachableTerminal.write(",
    ]

    /// The escaping writer, and the files that relay the raw streams of a container's command.
    private static let exceptions = [
        "CLI/StandardOutput.swift", "CLI/ExecRun.swift", "CLI/DetachableTerminal.swift",
        "CLI/TerminalRelay.swift",
    ]

    /// Uses of a stream that do not write to it, and a method that is named like a writer.
    private static let harmless = [
        "isatty(", "OutputTerminal(", "func ",
    ]

    private static func bypasses(_ line: Substring, in target: String) -> Bool {
        if line.drop(while: { $0 == " " }).hasPrefix("//") { return false }
        // The simulated shell has its own device files.
        if target == "ContainerShell", line.contains("\"/dev/") { return false }
        if writers.contains(where: { line.contains($0) }) {
            return !harmless.contains {
                line.contains($0) && !($0 == "func " && line.hasSuffix("}"))
            }
        }
        // Only CLI replaces `print`. A method of that name is awaited or can throw.
        return target != "CLI" && line.contains(" print(")
            && !["func print(", "await print(", "try print("].contains { line.contains($0) }
    }

    @Test func `no code writes to stdout or stderr directly`() throws {
        let tools = TidyTests.root.appending(path: "Tools")
        for target in try TidyTests.targets()
        where !FileManager.default.fileExists(atPath: tools.appending(path: target).path) {
            for (file, text) in try TidyTests.sources(of: target)
            where !Self.exceptions.contains(file) {
                for line in text.split(separator: "\n") where Self.bypasses(line, in: target) {
                    Issue.record("\(file) must use StandardOutput: \(line)")
                }
            }
        }
    }

    @Test(arguments: [
        "    print(key)", "    _ = write(2, key, 1)", "    func a() { fputs(key, f) }",
    ])
    func `detects a direct write`(line: Substring) { #expect(Self.bypasses(line, in: "Compose")) }
}
