import SwarmModel

/// What becomes of one object, for the user: words, and what stands in them kept apart.
///
/// Whoever shows it in another language finds that language's words by the English ones.
package struct StackPlanLine: Hashable, Sendable {
    /// The English words, with `%@` for the object's kind, if there is one, and then for each value.
    package let words: String
    package let kind: StackPlan.Kind?
    /// Names and values, which are the same in every language.
    package let values: [String]

    /// The line in English.
    package var text: String {
        var rest = [kind?.rawValue].compactMap(\.self) + values
        return words.split(separator: "%@", omittingEmptySubsequences: false)
            .enumerated()
            .map { index, part in index == 0 ? String(part) : rest.removeFirst() + part }
            .joined()
    }
}

extension SpecDifference {
    /// `image: web:1 → web:2`.
    fileprivate var text: String {
        "\(field): \(old.isEmpty ? "–" : old) → \(new.isEmpty ? "–" : new)"
    }
}

extension StackNote {
    /// One line for the user.
    package var line: StackPlanLine {
        switch self {
        case .moved(let image):
            StackPlanLine(
                words: "%@: the tag points to another image now",
                kind: nil,
                values: [image]
            )
        case .unknown(let warning): StackPlanLine(words: "%@", kind: nil, values: [warning])
        }
    }
}

extension StackPlan.Item {
    /// One line for the user.
    package var line: StackPlanLine {
        func line(_ words: String, _ values: String...) -> StackPlanLine {
            StackPlanLine(words: words, kind: kind, values: [name] + values)
        }
        switch change {
        case .add: return line("%@ %@")
        case .succeed(let old): return line("%@ %@ in the place of %@", old)
        case .credentials where isJob:
            return line("%@ %@ gets the registry's credentials anew (the job runs anew)")
        case .credentials: return line("%@ %@ gets the registry's credentials anew")
        case .resume: return line("%@ %@ goes on with the update that is paused")
        case .unchanged: return line("%@ %@ is unchanged")
        case .fixed(let fields):
            return line(
                "%@ %@ stays as it is, though the file differs: %@",
                fields.joined(separator: ", ")
            )
        case .unreadable: return line("%@ %@ stays as it is; what it holds cannot be compared")
        case .leftOver(isPruned: true): return line("%@ %@ is removed: it is no longer in the file")
        case .leftOver: return line("%@ %@ is no longer in the file, and stays")
        // Docker's own words.
        case .refused(let error):
            return StackPlanLine(words: "%@", kind: nil, values: [error.message])
        case .change(let fields, let effect):
            let list = fields.map(\.text).joined(separator: "; ")
            if isJob { return line("%@ %@: %@ (the job runs anew)", list) }
            switch effect {
            case .none where fields.contains(where: \.isScalingDown):
                return line("%@ %@: %@ (spare tasks stop)", list)
            case .none where kind == .service: return line("%@ %@: %@ (its tasks run on)", list)
            case .none: return line("%@ %@: %@", list)
            case .misplaced: return line("%@ %@: %@ (tasks in wrong places move)", list)
            case .replaced:
                let reasons = fields.filter { $0.effect == .replaced }.map(\.field)
                guard !reasons.isEmpty, reasons.count < fields.count else {
                    return line("%@ %@: %@ (all its tasks are replaced)", list)
                }
                return line(
                    "%@ %@: %@ (all its tasks are replaced, for: %@)",
                    list,
                    reasons.joined(separator: ", ")
                )
            }
        }
    }

    /// The line in English.
    package var text: String { line.text }
}

extension SpecDifference {
    fileprivate var isScalingDown: Bool {
        guard field == "replicas", let old = UInt64(old), let new = UInt64(new) else {
            return false
        }
        return new < old
    }
}
