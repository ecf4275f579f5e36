import Cells
import Localization
import Operations
import Reports
import SwarmModel

extension DialogContent {
    /// Parses the labels that the user typed and lists the changes in the dialog.
    ///
    /// - Parameters:
    ///   - input: The text that the user typed.
    ///   - original: The field's text before the user edited it.
    ///   - current: The object's current labels.
    ///   - changes: Returns the differences that the given labels would make to the object.
    /// - Returns: The new labels, or `nil` if there is no change to send. In that case the dialog
    ///   shows the reason.
    mutating func readLabels(
        _ input: String,
        from original: String,
        onto current: [String: String],
        changes: ([String: String]) -> [SpecDifference]
    ) -> [String: String]? {
        fieldLabel = "labels (key=value …)"
        guard !CommandArguments.hasUnclosedQuote(input) else {
            fieldError = "unclosed quote: put the whole label in quotes"
            return nil
        }
        guard let labels = LabelText.applying(input, from: original, to: current) else {
            fieldError = "a label needs a key: key=value"
            return nil
        }
        guard labels != current else {
            addLine("The labels are unchanged.", .dim)
            return nil
        }
        for change in changes(labels) {
            addLine(change.summary, change.new.isEmpty ? .removed : .added)
        }
        return labels
    }
}

extension DialogBuilder {
    func labelContents(_ service: Service, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Labels of service \(service.name)",
            docker: "docker service update --label-add KEY=VALUE \(service.name)",
            verb: "Save"
        )
        var spec = service.spec
        let labels = contents.readLabels(input, from: originalInput, onto: spec.labels) { labels in
            spec.labels = labels
            return cluster.differences(from: service.spec, to: spec)
        }
        guard let labels else { return contents }
        if service.spec.mode.isJob {
            reportNextRun(of: service, &contents)
        } else {
            contents.addLine("Service labels do not apply to containers.", .dim)
        }
        contents.docker = LabelText.docker(
            "service",
            service.name,
            service.spec.labels,
            to: labels
        )
        contents.use(plan(.labels(KeyEdit.all(from: service.spec.labels, to: labels)), of: service))
        return contents
    }
}
