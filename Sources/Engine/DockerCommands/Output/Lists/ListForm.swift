import Basics
import GoTemplate
import SwarmModel

/// The output format that the Docker CLI uses to list one type of object.
struct ListForm {
    /// The column titles of the fields that templates can use.
    var titles: [String: String]
    /// The table's columns, as field names or templates.
    var columns: [String]
    /// The field that `--quiet` prints for each object.
    var quiet = "ID"
    /// The lines of `--format raw`, as pairs of a label and a field.
    var raw: [(String, String)] = []

    /// The `--format` and `--quiet` flags of a list command.
    struct Request {
        /// The value of `--format`; empty selects the table.
        var format: String
        var isQuiet = false
        /// Whether `--quiet` overrides the format, as it does for containers.
        var prefersQuiet = false

        init(_ line: Invocation, prefersQuiet: Bool = false) {
            format = line.value("format") ?? ""
            isQuiet = line.isOn("quiet")
            self.prefersQuiet = prefersQuiet
        }

        /// Whether the output is a table, the only format in which task history is indented.
        var isTable: Bool {
            format.isEmpty || format == "table" ? !isQuiet : format.hasPrefix("table")
        }
    }

    /// Returns the template for the options.
    ///
    /// A table template starts with `table`.
    private func template(for request: Request) -> String {
        switch request.format {
        case "", "table":
            if request.isQuiet { return "{{.\(quiet)}}" }
            return "table "
                + columns.map { $0.contains("{") ? $0 : "{{.\($0)}}" }.joined(separator: "\t")
        case "raw" where !raw.isEmpty:
            // An entry is either a plain field name or a complete template.
            let lines = raw.map { $0.0 + ($0.1.contains("{") ? $0.1 : " {{.\($0.1)}}") }
            let mark = raw.firstIndex { $0.1 == quiet } ?? 0
            return request.isQuiet ? lines[mark] : lines.joined(separator: "\n") + "\n"
        case _ where request.isQuiet && request.prefersQuiet: return "{{.\(quiet)}}"
        case "json": return "{{json .}}"
        default: return request.format
        }
    }

    /// Returns the list as newline-terminated text.
    ///
    /// - Throws: A template error.
    func text(_ rows: [TemplateRow], _ request: Request) throws(DockerCommandError) -> String {
        var source = template(for: request)
        let isTable = source.hasPrefix("table")
        if isTable { source.removeFirst("table".count) }
        source = source.withoutEnds { $0 == " " }.replacing(#"\t"#, with: "\t")
            .replacing(#"\n"#, with: "\n")
        var output = ""
        do throws(TemplateError) {
            let template = try DockerTemplate(source)
            for row in rows { output += try template.text(of: .row(row)) + "\n" }
            guard isTable else { return output }
            return Tabulated.text(template.attempt(.titles(titles)).text + "\n" + output)
        } catch {
            throw DockerCommandError("template parsing error: \(error)")
        }
    }
}

extension String {
    /// The string with only its first letter capitalized, as Docker displays API values.
    var asDockerWord: String { prefix(1).uppercased() + dropFirst().lowercased() }

    /// The image in its familiar short form, without the digest if it has a tag.
    var asShownImage: String {
        guard let image = ImageReference(ImageMessages.short(self)), image.tag != nil else {
            return self
        }
        return image.familiar
    }

    /// Truncates the string to `width` characters, ending with an ellipsis if it was shortened.
    func ellipsis(_ width: Int) -> String {
        guard unicodeScalars.count > width else { return self }
        return String(String.UnicodeScalarView(unicodeScalars.prefix(width - 1))) + "…"
    }
}
