import Operations
import Basics
package import Cells
import ClusterSession
package import Localization
import SwarmModel
import SwarmStore

/// Builds the lines of a text page from section headings and name-value pairs.
package struct Description {
    package private(set) var lines: [Line] = []

    private static let nameWidth = 18

    package init() {}

    /// Adds a one-sentence summary at the top of the page, followed by optional advice.
    package mutating func respond(
        _ message: LocalizedText,
        _ role: StyleRole,
        help: LocalizedText = ""
    ) {
        let symbol: SafeText =
            switch role {
            case .ok: "✓ "
            case .warn: "▲ "
            case .bad: "✗ "
            default: ""
            }
        lines.append(Line(symbol + message.safe, role))
        if !help.safe.isEmpty { lines.append(Line(help, .accent)) }
    }

    package mutating func section(_ title: LocalizedText) {
        if !lines.isEmpty { lines.append(Line()) }
        lines.append(Line(title, .heading))
    }

    package mutating func field(
        _ name: LocalizedText,
        _ value: LocalizedText,
        _ role: StyleRole = .text
    ) {
        field(name, localized(value), role)
    }

    @_disfavoredOverload
    package mutating func field(
        _ name: LocalizedText,
        _ value: some StringProtocol,
        _ role: StyleRole = .text
    ) {
        guard !value.isEmpty else { return }
        lines.append([Self.name(name), Span(String(value), role)])
    }

    static func name(_ name: LocalizedText) -> Span {
        Span("  " + name.safe.padded(toWidth: nameWidth), .dim)
    }

    package mutating func list(_ name: LocalizedText, _ values: [String]) {
        for (index, value) in values.enumerated() { field(index == 0 ? name : "", value) }
    }

    /// Adds a list whose name is not translated.
    ///
    /// A name that is too long for its column gets its own line.
    package mutating func list(named name: String, _ values: [String]) {
        let isLong = name.count >= Self.nameWidth
        if isLong { lines.append(Line("  " + name, .dim)) }
        for (index, value) in values.enumerated() {
            let label = index == 0 && !isLong ? name : ""
            lines.append([
                Span("  " + label.safe.padded(toWidth: Self.nameWidth), .dim), Span(value),
            ])
        }
    }

    package mutating func labels(_ name: LocalizedText, _ labels: [String: String]) {
        list(
            name,
            labels.withoutInternalLabels.keys.sorted().map {
                MaskedText(entry: "\($0)=\(labels[$0] ?? "")").string
            }
        )
    }

    package mutating func line(_ line: Line) { lines.append(line) }

    /// Returns the lines wrapped to `width`.
    ///
    /// Wrapped values stay aligned with their column.
    package func lines(width: Int) -> [Line] {
        lines.flatMap { Self.wrapped($0, toWidth: width) }
    }

    static func wrapped(_ line: Line, toWidth width: Int) -> [Line] {
        line.wrapped(toWidth: width, indent: isField(line) ? nameWidth + 2 : nil)
    }

    /// Wraps fields and sentences to `width`, and leaves table rows unchanged.
    package static func fitting(_ lines: [Line], width: Int) -> [Line] {
        lines.flatMap { (line: Line) -> [Line] in
            if isField(line) { return line.wrapped(toWidth: width, indent: nameWidth + 2) }
            let isSentence = line.spans.count == 1 && !line.text.string.hasPrefix(" ")
            return isSentence || line.spans.last?.isCommand == true
                ? line.wrapped(toWidth: width, indent: nil) : [line]
        }
    }

    private static func isField(_ line: Line) -> Bool {
        line.spans.count(where: { !$0.isCommand }) == 2 && line.spans[0].text.width == nameWidth + 2
    }
}
