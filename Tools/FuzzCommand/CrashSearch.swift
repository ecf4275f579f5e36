import ClusterFuzzer
import Foundation

/// Runs scenarios in a child process, because a scenario that traps terminates its process.
struct CrashSearch {
    let steps: Int
    let machines: Int?
    let flaw: String?
    let isStormy: Bool
    let isShrinking: Bool

    /// Runs the scenarios of all seeds, and continues with the next seed after a trap.
    ///
    /// - Returns: `true` if there was no invariant violation and no trap.
    func run(_ seeds: ClosedRange<UInt64>) throws -> Bool {
        var isClean = true
        var rest: ClosedRange<UInt64>? = seeds
        while let range = rest {
            var arguments = ["--worker", "--steps", "\(steps)"]
            arguments += ["--seeds", "\(range.lowerBound)..\(range.upperBound)"]
            if let machines { arguments += ["--nodes", "\(machines)"] }
            if isStormy { arguments.append("--storms") }
            if !isShrinking { arguments.append("--no-shrink") }
            let end = try Self.run(arguments, flaw)
            if end.code != 0 { isClean = false }
            guard end.code == TrapReport.exitCode, let seed = end.seed else {
                rest = nil
                continue
            }
            print("seed \(seed): the program trapped")
            if isShrinking {
                try show(Scenario(seed: seed, steps: steps, isStormy: isStormy))
            }
            rest = seed < range.upperBound ? seed + 1...range.upperBound : nil
        }
        return isClean
    }

    /// Prints a minimized scenario that also traps.
    private func show(_ scenario: Scenario) throws {
        let file = FileManager.default.temporaryDirectory
            .appending(path: "skep-simulate-\(ProcessInfo.processInfo.processIdentifier).json")
        defer { try? FileManager.default.removeItem(at: file) }
        var shrinker = Shrinker { candidate in
            let text = (try? ScriptFile.text(of: candidate)) ?? ""
            guard (try? text.write(to: file, atomically: true, encoding: .utf8)) != nil else {
                return false
            }
            let end = try? Self.run(["--no-shrink", "--script", file.path], flaw, isQuiet: true)
            return end?.code == TrapReport.exitCode
        }
        print("minimized scenario that also traps (replay it with --script FILE):")
        print(try ScriptFile.text(of: shrinker.shrink(scenario)))
    }

    /// Runs this program in a child process.
    ///
    /// - Returns: The exit code, and the seed that was running if the child trapped.
    private static func run(
        _ arguments: [String],
        _ flaw: String?,
        isQuiet: Bool = false
    ) throws -> (code: Int32, seed: UInt64?) {
        fflush(nil)
        let process = Process()
        process.executableURL = Bundle.main.executableURL
        process.arguments = arguments + (flaw.map { ["--flaw", $0] } ?? [])
        let errors = Pipe()
        process.standardError = errors
        if isQuiet { process.standardOutput = FileHandle.nullDevice }
        try process.run()
        let text = String(
            decoding: errors.fileHandleForReading.readDataToEndOfFile(),
            as: UTF8.self
        )
        process.waitUntilExit()
        if !isQuiet { FileHandle.standardError.write(Data(text.utf8)) }
        return (process.terminationStatus, TrapReport.seed(in: text))
    }
}
