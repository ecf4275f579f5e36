import Localization
import Operations

extension [Fix] {
    /// One line for each alternative, which ends with its command, and one for its stack file.
    package func lines(after lead: String) -> [String] {
        let indent = lead.prefix { $0 == " " } + "  "
        return enumerated().flatMap { index, fix in
            let line = (index == 0 ? lead : indent + "or") + ": " + fix.text.english
            return [line] + (fix.stackFileLines.map { ["\(indent)in the stack file: \($0)"] } ?? [])
        }
    }
}
