/// The purpose of a cell's text, such as a heading or a warning, which a theme maps to colors and
/// attributes.
package enum StyleRole: UInt8, CaseIterable, Hashable, Sendable {
    case text, dim, heading, border, borderFocus, title, key, keyText, accent
    case cursor, mark, match, input, prompt
    case ok, progress, warn, bad, off, unknown, added, removed
    case manager, leader
    case logA, logB, logC, logD, logE, logF, logG, logH
    case bannerTraining, bannerProduction

    /// The name used in theme files, such as `border.focus`, `log.a` or `text`.
    package var name: String {
        switch self {
        case .borderFocus: "border.focus"
        case .keyText: "key.text"
        case .logA: "log.a"
        case .logB: "log.b"
        case .logC: "log.c"
        case .logD: "log.d"
        case .logE: "log.e"
        case .logF: "log.f"
        case .logG: "log.g"
        case .logH: "log.h"
        case .bannerTraining: "banner.training"
        case .bannerProduction: "banner.production"
        default: "\(self)"
        }
    }

    package init?(name: String) {
        guard let role = StyleRole.allCases.first(where: { $0.name == name }) else { return nil }
        self = role
    }

    /// The eight colors that distinguish tasks in a log.
    package static let logHues: [StyleRole] = [
        .logA, .logB, .logC, .logD, .logE, .logF, .logG, .logH,
    ]
}

/// Text attributes that a view can add to the style of a role.
package struct CellAttributes: OptionSet, Hashable, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// Replaces the standard library's array literal initializer, which would be looked up at run
    /// time for every cell drawn.
    package init(arrayLiteral elements: CellAttributes...) {
        rawValue = elements.reduce(0) { $0 | $1.rawValue }
    }

    package static let bold = CellAttributes(rawValue: 1)
    package static let underline = CellAttributes(rawValue: 2)
    package static let reverse = CellAttributes(rawValue: 4)
    package static let dim = CellAttributes(rawValue: 8)
}
