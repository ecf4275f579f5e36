import Basics
import Cells
import Localization
import Operations
import Procedures
import Reports

extension SubcommandRun {
    /// The page of a subcommand, which ends with its status, as a terminal does.
    func page(width: Int) -> [Line] {
        let output = [Line("$ " + call.commandLine.safe, .dim)] + lines
        return (output + [Line()] + progress + footer(width: width)).flatMap {
            $0.wrapped(toWidth: width, indent: 2)
        }
    }

    private var progress: [Line] {
        guard isRunning else { return [] }
        let width = services.map(\.name.count).max() ?? 0
        return services.map { service in
            Line(service.name.safe.spaced(toWidth: width + 2), .accent)
                + Line(progress: Double(service.up) / Double(max(1, service.desired)), width: 12)
                + Line(" \(service.state.message)".safe, service.hasFailed ? .bad : .text)
        }
    }

    private func footer(width: Int) -> [Line] {
        switch exitCode {
        case .done: return [Line("✓ \(call.title): done", .ok)]
        case .changes: return [Line("✓ \(call.title): no changes were made", .ok)]
        case .interrupted: return [Line("▲ \(call.title): interrupted", .warn)]
        case let code?:
            return [
                Line("✗ \(call.title): failed with exit code \(exitStatus ?? code.rawValue)", .bad)
            ]
        case nil where isStopping: return [Line("stopping …", .warn)]
        case nil where question != nil: return [Line("waiting for your confirmation", .accent)]
        case nil:
            let bar = fraction.map {
                Line(progress: $0, width: max(8, min(40, width - 8)))
                    + Line(" \(Int($0 * 100))%".safe)
            }
            return [status.isEmpty ? Line("running …", .progress) : Line(status, .progress)]
                + [bar].compactMap(\.self)
        }
    }
}

extension Line {
    /// A progress bar for a fraction from 0 to 1.
    init(progress fraction: Double, width: Int) {
        let filled = Int(Double(width) * Swift.min(1, Swift.max(0, fraction)))
        self.init(SafeText("█").repeated(filled) + SafeText("░").repeated(width - filled), .ok)
    }
}
