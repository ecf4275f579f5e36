import Cells
import SwarmModel

extension DialogContent {
    /// Reads the labels that were typed and says what becomes different.
    ///
    /// - Parameters:
    ///   - input: what was typed.
    ///   - original: the field's text before the user edited it.
    ///   - current: the object's labels now.
    ///   - changes: what is different in the object with those labels.
    /// - Returns: the labels; `nil` when there is nothing to send, which the box then says.
    mutating func readLabels(
        _ input: String,
        from original: String,
        onto current: [String: String],
        changes: ([String: String]) -> [SpecDifference]
    ) -> [String: String]? {
        fieldLabel = "labels (key=value …)"
        guard !CommandWords.hasUnclosedQuote(input) else {
            fieldError = "unclosed quote: put the whole label in quotes"
            return nil
        }
        guard let labels = LabelText.applying(input, from: original, to: current) else {
            fieldError = "a label needs a key: key=value"
            return nil
        }
        guard labels != current else {
            say("No label is different.", .dim)
            return nil
        }
        for change in changes(labels) {
            say(change.words, change.new.isEmpty ? .removed : .added)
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
            tellNextRun(of: service, &contents)
        } else {
            contents.say(
                "They are the service's own, not its containers': no task is replaced.",
                .dim
            )
        }
        if let name = service.stack, labels[StackLabel.namespace] != name {
            contents.warn("it is no part of stack \(name) any more")
        }
        contents.docker = LabelText.docker(
            "service",
            service.name,
            service.spec.labels,
            to: labels
        )
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        return contents
    }
}
