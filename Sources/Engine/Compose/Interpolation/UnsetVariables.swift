package import SwarmModel

/// Shows which fields of a stack's services have a variable that is unset and has no default.
///
/// It loads the files again with a number for each such variable, which is valid in most fields.
package struct UnsetVariables: Hashable, Sendable {
    private let marks: [String: String]
    private let file: StackFile

    /// Returns `nil` if every variable has a value.
    init?(
        in stack: ComposeStack,
        of input: ComposeInput,
        load: (ComposeInput) throws -> ComposeStack
    ) {
        var marks: [String: String] = [:]
        for warning in stack.warnings {
            switch warning {
            case .unsetVariable(let name), .valuelessName(let name):
                marks[name] = marks[name] ?? "\(48_613 + marks.count)"
            default: break
            }
        }
        var marked = input
        marked.environment.merge(marks) { _, mark in mark }
        guard !marks.isEmpty, let file = try? load(marked).file else { return nil }
        self.marks = marks
        self.file = file
    }

    /// The specs to pass to ``variables(emptying:in:)``, by name.
    package func markedSpecs(of name: StackName, resolver: StackResolver) -> [String: ServiceSpec] {
        let specs = try? ComposeStack(file: file, warnings: []).serviceSpecs(
            of: name,
            resolver: resolver
        )
        return Dictionary((specs ?? []).map { ($0.name, $0) }) { first, _ in first }
    }

    /// Returns each variable at whose place the current spec has a value, with its field.
    package func variables(emptying current: ServiceSpec, in marked: ServiceSpec) -> [(
        variable: String, field: String
    )] {
        SpecDifference.between(current, marked).flatMap { difference in
            let (old, new) = (difference.before.unmasked, difference.after.unmasked)
            let used = marks.filter { new.contains($0.value) && !old.isEmpty }
            return used.keys.sorted().filter { variable in
                var text = "\n\(new)\n"
                for (other, mark) in used where other != variable { text.replace(mark, with: "") }
                // The characters around the variable are neighbors if it was empty before too.
                let parts = text.split(separator: used[variable] ?? "")
                return zip(parts, parts.dropFirst()).contains {
                    !"\n\(old)\n".contains($0.suffix(2) + $1.prefix(2))
                }
            }
            .map { ($0, difference.field) }
        }
    }
}
