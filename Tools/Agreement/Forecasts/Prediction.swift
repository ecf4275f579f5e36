import Foundation
import ProgramKit
import SwarmModel

/// What a dialog or a dry run predicts about an action.
struct Prediction {
    /// The expected number of running replicas of a service.
    struct Replicas {
        let before: Int
        let lowest: Int
        let after: Int
        /// The final state of the update, as the Engine API names it.
        let update: String?
    }

    /// The subcommand that made the prediction, or `dialog`.
    let name: String
    let source: Disagreement.Source
    /// The full output, for the report and to search for the names of volumes.
    let text: String
    var isRejected: Bool
    /// Whether a dialog's main button asks for the consent that the shell gets from `--accept`.
    var needsConsent = false
    /// The kind of risk that overrides the rejection, if `--accept` can override it.
    var refusedRisk: String?
    /// Whether the output contains a warning, or `nil` if it has no verdict.
    var warns: Bool?
    /// The services that change, or `nil` if the output has no replica counts.
    var services: [String: Replicas]?
    var managers: Int?
    /// Whether some task is expected to stay pending or to keep failing.
    var expectsStall = false
}

extension Prediction {
    /// Reads the JSON output of `what-if`, `plan` or `--dry-run`.
    init(dryRun result: Command.Output, command: String) {
        (name, source) = (command, .dryRun)
        text = result.output + result.errors
        isRejected = ![0, 2].contains(result.code)
        let json = (try? JSONValue(bytes: Array(result.output.utf8))) ?? .null
        let forecast = json["Expected"] ?? json
        guard let severity = forecast[path: "Severity"].text else { return }
        warns = severity != "well"
        if let reason = forecast[path: "Refusal"].text, !isRejected {
            isRejected = true
            refusedRisk = reason.firstMatch(of: #/--accept (\w+)/#).map { String($0.1) }
        }
        managers = forecast[path: "Managers.After.Total"].int
        services = forecast[path: "Services"].elements.reduce(into: [:]) { services, service in
            services[service[path: "Name"].text ?? ""] = Replicas(
                before: service[path: "Before"].int ?? 0,
                lowest: service[path: "Lowest"].int ?? 0,
                after: service[path: "After"].int ?? 0,
                update: service[path: "Update"].text
            )
        }
        expectsStall = forecast[path: "Tasks"].elements.contains {
            ["waiting", "failing"].contains($0[path: "Outcome"].text)
        }
    }

    /// Reads the lines of a dialog as a user sees them.
    init(dialog lines: [String]) {
        (name, source) = ("dialog", .dialog)
        text = lines.joined(separator: "\n")
        let flat = lines.map { $0.trimmingCharacters(in: .whitespaces) }.joined(separator: " ")
        isRejected = flat.contains(#/✗ (The change is )?rejected/#)
        needsConsent = flat.contains(#/\[ Cancel \].*\[ [^\]]+ anyway \]/#)
        warns = flat.contains("✗") || flat.contains("▲") || flat.contains("→ none")
        expectsStall = flat.contains(#/✗ (pending|fails repeatedly)/#)
        guard flat.contains("Expected result") else { return }
        managers = flat.matches(of: #/\d+ of (\d+) manager/#).last.flatMap { Int($0.1) }
        let line =
            #/
            (?<name>\S+):\ (?<before>\d+)\ running
            (?:\ →\ (?:(?<none>none)|at\ least\ (?<lowest>\d+))\ for\ [^→]+?(?=\ →))?
            (?:\ →\ (?<after>\d+))?
            (?:\ ·\ update\ (?<update>completes|pauses|is\ in|is\ rolled|starts|rolls))?
            /#
        let states = [
            "completes": "completed", "pauses": "paused", "is in": "updating",
            "is rolled": "rollback_completed", "starts": "rollback_started",
            "rolls": "rollback_paused",
        ]
        services = flat.matches(of: line).reduce(into: [:]) { services, match in
            let before = Int(match.before) ?? 0
            let after = match.after.flatMap { Int($0) } ?? before
            services[String(match.name)] = Replicas(
                before: before,
                lowest: match.none != nil
                    ? 0 : match.lowest.flatMap { Int($0) } ?? min(before, after),
                after: after,
                update: match.update.flatMap { states[String($0)] }
            )
        }
    }
}
