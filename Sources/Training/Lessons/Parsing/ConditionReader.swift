import Basics
import DockerCommands
import SwarmModel
import YAMLText

/// Parses lesson conditions, which are YAML mappings whose first key names what to test, such as
/// `service`.
struct ConditionReader {
    private static let kinds = ObjectPattern.Kind.allCases
    private static let groups = ["all", "any", "not", "once", "never"]
    private static let others = ["name", "page", "passed", "refused"]
    private static let subjects =
        kinds.flatMap { $0 == .swarm ? [$0.rawValue] : [$0.rawValue, $0.plural] } + others + groups

    static func conditions(_ field: LessonField?) -> [LessonCondition] {
        field?.items.compactMap(condition) ?? []
    }

    private static func condition(_ field: LessonField) -> LessonCondition? {
        let members = field.members()
        guard let summary = members.first(where: { $0.key == "say" })?.field else {
            return condition(field, members)
        }
        let text = summary.localized(in: field.problems.languages)
        return condition(field, members.filter { $0.key != "say" }).map { .worded(text, $0) }
    }

    private static func condition(
        _ field: LessonField,
        _ members: [(key: String, field: LessonField)]
    ) -> LessonCondition? {
        guard let (subject, value) = members.first else {
            field.complain(
                "empty condition: start with a subject, such as service: NAME or nodes: 3"
            )
            return nil
        }
        let rest = Array(members.dropFirst())
        if groups.contains(subject) {
            refuse(rest, "\(subject) cannot be combined with other keys")
            return group(subject, conditions(value))
        }
        if others.contains(subject) { return other(subject, value, rest, in: field) }
        for kind in kinds {
            if subject == kind.rawValue { return named(kind, value, rest) }
            if subject == kind.plural { return counted(kind, value, rest) }
        }
        let nearest = NearestWord.nearest(to: subject, among: subjects)
        let hint =
            nearest.map { "did you mean \"\($0)\"?" }
            ?? "valid conditions are \(subjects.joined(separator: ", "))"
        field.complain("unknown condition \"\(subject)\"; \(hint)")
        return nil
    }

    private static func refuse(_ members: [(key: String, field: LessonField)], _ message: String) {
        for member in members { member.field.complain(message) }
    }

    private static func group(_ word: String, _ parts: [LessonCondition]) -> LessonCondition {
        switch word {
        case "any": .any(parts)
        case "not": .not(parts)
        case "once": .once(parts)
        case "never": .never(parts)
        default: .all(parts)
        }
    }

    private static func other(
        _ word: String,
        _ value: LessonField,
        _ rest: [(key: String, field: LessonField)],
        in field: LessonField
    ) -> LessonCondition? {
        func table(_ keys: [String]) -> [String: LessonField] {
            for member in rest where !keys.contains(member.key) {
                member.field.complain(
                    "unknown key; \(word) accepts \(keys.joined(separator: ", "))"
                )
            }
            return Dictionary(rest.map { ($0.key, $0.field) }, uniquingKeysWith: { one, _ in one })
        }
        switch word {
        case "passed":
            refuse(rest, "passed cannot be combined with other keys")
            return .passed(value.duration())
        case "refused":
            refuse(rest, "refused cannot be combined with other keys")
            return .refused(value.text)
        case "name":
            let keys = table(["from", "known"])
            guard let from = keys["from"] else {
                field.complain("from is missing: specify the service that looks up the name")
                return nil
            }
            return .name(value.text, from: from.text, isKnown: keys["known"]?.flag ?? true)
        default:
            let keys = table(["answers"])
            let parts = value.text.split(separator: ":")
            guard parts.count == 2, let port = UInt32(parts[1]), (1...65_535).contains(port) else {
                value.complain("must be NODE:PORT, such as node1:8080")
                return nil
            }
            return .page(
                node: String(parts[0]),
                port: port,
                responds: keys["answers"]?.flag ?? true
            )
        }
    }

    private static func named(
        _ kind: ObjectPattern.Kind,
        _ value: LessonField,
        _ rest: [(key: String, field: LessonField)]
    ) -> LessonCondition {
        let properties = properties(of: kind, rest)
        guard kind == .swarm else {
            return .object(ObjectPattern(kind, .named(value.text), properties))
        }
        let pattern = LessonCondition.object(ObjectPattern(.swarm, .named("*"), properties))
        return value.flag ? pattern : .not([pattern])
    }

    private static func counted(
        _ kind: ObjectPattern.Kind,
        _ value: LessonField,
        _ rest: [(key: String, field: LessonField)]
    ) -> LessonCondition {
        .object(ObjectPattern(kind, .count(number(value)), properties(of: kind, rest)))
    }

    private static func number(_ field: LessonField) -> LessonNumber {
        if let number = LessonNumber(field.text) { return number }
        field.complain(
            "invalid number \"\(field.text)\": use a form such as 3, \">= 2\", 2..4 or all"
        )
        return .all
    }

    private static func properties(
        of kind: ObjectPattern.Kind,
        _ members: [(key: String, field: LessonField)]
    ) -> [LessonProperty] {
        let forms = PropertyForm.forms(of: kind)
        return members.compactMap { key, field in
            guard let form = forms.first(where: { $0.name == key }) else {
                let known = forms.map(\.name)
                let nearest = NearestWord.nearest(to: key, among: known)
                let hint =
                    nearest.map { "did you mean \"\($0)\"?" }
                    ?? "valid properties are \(known.joined(separator: ", "))"
                field.complain("unknown \(kind.rawValue) property \"\(key)\"; \(hint)")
                return nil
            }
            return LessonProperty(key, desired(form, field))
        }
    }

    private static func desired(
        _ form: PropertyForm,
        _ field: LessonField
    ) -> LessonProperty.Desired {
        switch form.shape {
        case .number: return .number(number(field))
        case .text: return .text(field.text)
        case .word(let known): return .text(field.word(known))
        case .image: return .text(ImageReference(field.text)?.tagged ?? field.text)
        case .duration: return .text(GoDuration.format(field.duration()))
        case .time: return .lasting(field.duration())
        case .memory:
            let bytes = try? ByteSize.parse(field.text)
            if bytes == nil { field.complain("must be an amount of memory, such as 100M") }
            return .text(LessonAmount.memory(bytes ?? 0))
        case .cpus:
            let nano = try? CPUShare.nanoCPUs(field.text)
            if nano == nil { field.complain("must be a number of CPUs, such as 0.5") }
            return .text(LessonAmount.cpus(nano ?? 0))
        case .texts:
            // Spaces in constraints are not significant.
            let isPlain = form.name != "constraints"
            return .texts(field.items.map { isPlain ? $0.text : $0.text.filter { $0 != " " } })
        case .pairs:
            let pairs = field.members().map { ($0.key, $0.field.node.isNull ? "" : $0.field.text) }
            return .pairs(Dictionary(pairs, uniquingKeysWith: { one, _ in one }))
        case .flag: return .flag(field.flag)
        }
    }
}
