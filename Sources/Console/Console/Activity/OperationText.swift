import Basics
import Cells
import Localization
import Reports
import SwarmModel

/// Formats the operation log: each request, its origin and its result.
enum OperationText {
    private static let indent: SafeText = "         "

    static func lines(
        _ operations: [Operation],
        ofRecording isRecording: Bool = false,
        width: Int
    ) -> [Line] {
        guard !operations.isEmpty else {
            guard !isRecording else {
                return [
                    Line("Recordings do not include the operation log.", .dim),
                    Line("See :events for the results. Typed commands appear at the bottom.", .dim),
                ]
            }
            return [
                Line("No operations have been started from this console yet.", .dim),
                Line("See :history for the changes of other clients.", .dim),
            ]
        }
        return operations.flatMap { lines($0, width: width) }
    }

    private static func lines(_ operation: Operation, width: Int) -> [Line] {
        let time = Age.timeOfDay(nanoseconds: operation.at.nanoseconds)
        let spent = operation.finishedAt.map { Age.tenths($0 - operation.at) + " s" } ?? ""
        var head = Line(time + " ", .dim)
        var message = SafeText()
        switch operation.state {
        case .pending where operation.isStopped:
            head += Span(WorkText.stopping, .progress)
            head += Span("  ", .progress)
        case .pending: head += Span("… in progress  ", .progress)
        case .done(let text) where operation.isOnlyAccepted:
            head += Span("i accepted in \(spent)  ", .accent)
            message = text
        case .done(let text):
            head += Span("✓ done in \(spent)  ", .ok)
            message = text
        case .failed(let text) where operation.isStopped:
            head += Span("▲ stopped after \(spent)  ", .warn)
            message = text
        case .failed(let text):
            head += Span("✗ failed after \(spent)  ", .bad)
            message = text
        }
        head += Span(operation.title, .text, .bold)
        head += Span("  by ", .dim)
        head += Span(operation.origin, .key)
        let room = max(20, width)
        var lines = head.wrapped(toWidth: room, indent: indent.width)
        if !operation.docker.isEmpty {
            let docker: Line = [Span(indent + "$ ", .dim), Span(operation.docker, .accent)]
            lines += docker.wrapped(toWidth: room, indent: indent.width + 2)
        }
        if !operation.subject.isEmpty {
            lines.append([Span(indent, .dim), Span(operation.subject, .dim)])
        }
        if operation.state != .done("") {
            let steps = operation.steps.map { Line(indent + "· " + $0) }
            let left = operation.left.map {
                Line(indent + localized("skipped: \($0)").safe, .warn)
            }
            lines += (steps + left).flatMap { $0.wrapped(toWidth: room, indent: indent.width + 2) }
        }
        guard !message.isEmpty else { return lines }
        let isRefused = if case .failed = operation.state { true } else { false }
        return lines
            + message.wrapped(toWidth: max(20, width - indent.width)).map {
                Line(indent + $0, isRefused && !operation.isStopped ? .bad : .warn)
            }
    }
}

/// Text for a multi-step operation that was stopped.
enum WorkText {
    static let stopping: LocalizedText = "… stopping after this step; press ^k again to stop now"

    /// Lists the skipped steps, and the step whose result is unknown.
    static func rest(_ left: [SafeText], _ unanswered: SafeText?) -> [Line] {
        var lines: [Line] = []
        if let unanswered {
            lines += [
                Line(),
                Line(
                    "Stopped without waiting for a response. This step may have been applied:",
                    .heading
                ),
            ]
            lines.append(Line(unanswered, .warn))
        }
        if !left.isEmpty {
            lines += [Line(), Line("Skipped:", .heading)] + left.map { Line($0, .dim) }
        }
        return lines
    }
}
