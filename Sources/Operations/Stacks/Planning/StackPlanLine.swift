import Operations
import Basics
import SwarmModel

/// A user-facing plan line for one object, with its template and values kept separate.
///
/// The English template is the key for translations.
package struct StackPlanLine: Hashable, Sendable {
    /// The English template, with `%@` for the object's kind (if any) and then for each value.
    package let message: String
    package let kind: StackPlan.Kind?
    /// Names and values, which are not translated.
    package let values: [String]

    package var text: String {
        var rest = [kind?.rawValue].compactMap(\.self) + values
        return message.split(separator: "%@", omittingEmptySubsequences: false)
            .enumerated()
            .map { index, part in index == 0 ? String(part) : rest.removeFirst() + part }
            .joined()
    }
}

extension SpecDifference {
    /// The difference as text, such as `image: web:1 → web:2`.
    fileprivate var text: String {
        "\(field): \(old.isEmpty ? "–" : old.string) → \(new.isEmpty ? "–" : new.string)"
    }
}

extension StackNote {
    /// The warning as a line of the deployment plan.
    package var line: StackPlanLine {
        switch self {
        case .moved(let image):
            StackPlanLine(
                message: "%@: the tag now points to a different image",
                kind: nil,
                values: [image]
            )
        case .risk(let risk): StackPlanLine(message: "%@", kind: nil, values: [risk.message])
        case .unknown(let warning):
            StackPlanLine(message: "%@", kind: nil, values: [warning])
        case .keptSettings(let kind, let name, let fields):
            StackPlanLine(
                message: kind == .network
                    ? "%@ %@ keeps its old settings (%@), because Docker cannot update a network. To apply the new settings, remove the stack and deploy it again, or give the network a new name and an unused subnet in the file."
                    : "%@ %@ keeps its old settings (%@), because Docker cannot update them. To apply the new settings, give it a new name in the file.",
                kind: kind,
                values: [name, fields.joined(separator: ", ")]
            )
        case .keptVolume(let name, let fields):
            StackPlanLine(
                message:
                    "volume %@ keeps its old settings (%@) on every node that already has it. To apply the new settings, give the volume a new name in the file. Docker does not copy data to the new volume.",
                kind: nil,
                values: [name, fields.joined(separator: ", ")]
            )
        case .pin(let text, _): StackPlanLine(message: "%@", kind: nil, values: [text])
        case .wave(let number, let services):
            StackPlanLine(
                message: "Wave %@: %@",
                kind: nil,
                values: ["\(number)", services.joined(separator: ", ")]
            )
        case .canary(let service, let steps):
            StackPlanLine(
                message: "%@: released as a canary, in the steps %@",
                kind: nil,
                values: [service, steps]
            )
        case .lastStep(let service, let isGlobal):
            StackPlanLine(
                message: isGlobal
                    ? "%@: updated only at the last step, because Swarm cannot hold the update of a global service"
                    : "%@: changed only at the last step of the canary",
                kind: nil,
                values: [service]
            )
        case .endsCanary(let service):
            StackPlanLine(
                message: "%@: its canary ends, and all tasks get the new release",
                kind: nil,
                values: [service]
            )
        }
    }
}

extension StackPlan.Item {
    /// The change as a line of the deployment plan.
    package var line: StackPlanLine {
        func line(_ message: String, _ values: String...) -> StackPlanLine {
            StackPlanLine(message: message, kind: kind, values: [name] + values)
        }
        switch change {
        case .add: return line("%@ %@")
        case .succeed(let old): return line("%@ %@ replaces %@", old)
        case .credentials where isJob:
            return line("%@ %@ gets new registry credentials (reruns the job)")
        case .credentials: return line("%@ %@ gets new registry credentials")
        case .resume(isRolledBack: true):
            return line("%@ %@ is unchanged; its rollback status is cleared")
        case .resume: return line("%@ %@ resumes its paused update")
        case .unchanged: return line("%@ %@ is unchanged")
        case .fixed(let fields):
            return line(
                "%@ %@ is kept although the file differs: %@",
                fields.joined(separator: ", ")
            )
        case .unreadable: return line("%@ %@ is kept; its contents cannot be compared")
        case .leftOver(isPruned: true):
            return line("%@ %@ is removed because it is no longer in the file")
        case .leftOver: return line("%@ %@ is kept although it is no longer in the file")
        case .refused(.dataChanged(_, _, let next)):
            return line(
                "%@ %@ has changed, and Docker cannot update it. Use --renew to create %@ as its replacement.",
                next
            )
        // Show Docker's error message unchanged.
        case .refused(let error):
            return StackPlanLine(message: "%@", kind: nil, values: [error.message])
        case .change(let fields, let effect):
            let list = fields.map(\.text).joined(separator: "; ")
            if isJob, effect == .replaced { return line("%@ %@: %@ (reruns the job)", list) }
            switch effect {
            case .none where fields.contains(where: \.isScalingDown):
                return line("%@ %@: %@ (stops the extra tasks)", list)
            case .none where kind == .service: return line("%@ %@: %@ (tasks keep running)", list)
            case .none: return line("%@ %@: %@", list)
            case .misplaced: return line("%@ %@: %@ (moves tasks that no longer match)", list)
            case .replaced:
                let reasons = fields.filter { $0.effect == .replaced }.map(\.field)
                guard !reasons.isEmpty, reasons.count < fields.count else {
                    return line("%@ %@: %@ (replaces all tasks)", list)
                }
                return line(
                    "%@ %@: %@ (replaces all tasks because of %@)",
                    list,
                    reasons.joined(separator: ", ")
                )
            }
        }
    }

    /// The plan line in English, without translation.
    package var text: String { line.text }
}

extension SpecDifference {
    fileprivate var isScalingDown: Bool {
        guard field == "replicas", let old = UInt64(old.string), let new = UInt64(new.string) else {
            return false
        }
        return new < old
    }
}
