import Glibc

/// `skep-bench [--quick] PATH_TO_SKEP [FILTER]` prints a `name value unit` line for each figure.
///
/// `--quick` only checks on small clusters that each measurement runs. Its figures are meaningless.
///
/// CPU seconds come first, because wall time depends on the machine's load. Each measurement runs
/// in new processes to isolate its peak memory. A failed measurement is reported on stderr and sets
/// the exit code to 1, unless it was skipped because this machine lacks a prerequisite.
@main
enum BenchProgram {
    private static let childFlag = "--measure"

    static func main() {
        let arguments = Array(CommandLine.arguments.dropFirst(1 + Extent.arguments.count))
        if arguments.first == childFlag, arguments.count == 3 {
            measure(arguments[1], BenchSubject(program: absolute(arguments[2])))
        } else if let program = arguments.first, !program.hasPrefix("-"), arguments.count <= 2 {
            runAll(program: program, filter: arguments.dropFirst().first ?? "")
        } else {
            complain("usage: skep-bench [--quick] PATH_TO_SKEP [FILTER]\n" + list())
            exit(2)
        }
    }

    private static func list() -> String {
        "measurements: " + Measurement.all.map(\.name).joined(separator: ", ")
    }

    /// Returns the absolute path, because measured programs start in their own directories.
    private static func absolute(_ path: String) -> String {
        guard let resolved = realpath(path, nil) else { return path }
        defer { free(resolved) }
        return String(cString: resolved)
    }

    /// Runs a single measurement once, in the child process.
    private static func measure(_ name: String, _ subject: BenchSubject) {
        guard let measurement = Measurement.all.first(where: { $0.name == name }) else {
            complain("\(name): no such measurement")
            exit(2)
        }
        do {
            for figure in try measurement.body(subject) {
                guard figure.value.isFinite else {
                    throw Unmeasurable("no value for \(figure.name)")
                }
                print(figure.line)
            }
        } catch {
            complain("\(name): \(error)")
            exit(1)
        }
    }

    private static func runAll(program: String, filter: String) {
        let chosen = Measurement.all.filter { filter.isEmpty || $0.name.contains(filter) }
        var isComplete = !chosen.isEmpty
        if chosen.isEmpty { complain("no measurement matches \(filter)\n" + list()) }
        if Extent.isQuick {
            print("# quick mode: these figures are not valid measurements")
        }
        for measurement in chosen {
            if let lack = measurement.lack() {
                complain("\(measurement.name): SKIPPED: \(lack)")
            } else if measurement.needsProgram, access(program, X_OK) != 0 {
                complain("\(measurement.name): FAILED: \(program) is not executable")
                isComplete = false
            } else {
                isComplete = run(measurement, program: program) && isComplete
            }
        }
        exit(isComplete ? 0 : 1)
    }

    private static func run(_ measurement: Measurement, program: String) -> Bool {
        var runs: [[Figure]] = []
        do throws(Unmeasurable) {
            for _ in 0..<Extent.runs(measurement.runs) {
                let text = try FreshProcess.output(
                    of: Extent.arguments + [childFlag, measurement.name, program]
                )
                let lines = text.split(separator: "\n")
                let figures = lines.compactMap { Figure(line: $0) }
                guard !figures.isEmpty, figures.count == lines.count else {
                    throw Unmeasurable("cannot parse the output as figures: \"\(text)\"")
                }
                runs.append(figures)
            }
        } catch {
            complain("\(measurement.name): FAILED: \(error)")
            return false
        }
        for figure in runs.first ?? [] {
            let values = runs.compactMap { run in run.first { $0.name == figure.name }?.value }
            print(Figure(figure.name, values.median, figure.unit).line)
        }
        fflush(nil)
        return true
    }

    static func complain(_ message: String) {
        let bytes = Array("skep-bench: \(message)\n".utf8)
        write(STDERR_FILENO, bytes, bytes.count)
    }
}
