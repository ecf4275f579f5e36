import Basics
import SwarmModel

/// Implements `config inspect --pretty` and `secret inspect --pretty`.
struct PrettyData {
    private let engine: TargetEngineState

    init(_ engine: TargetEngineState) { self.engine = engine }

    /// Returns the title and the labels, or no lines if there are no labels.
    static func labels(_ labels: [String: String], title: String) -> [String] {
        if labels.isEmpty { return [] }
        return [title]
            + labels.sorted { $0.key < $1.key }.map { key, value in
                value.isEmpty ? " - \(key)" : " - \(key)=\(value)"
            }
    }

    private func time(_ moment: Moment) -> String { engine.timeText(moment).lowercased() }

    func text(of config: Config) -> String {
        var lines = ["ID:\t\t\t\(config.id)", "Name:\t\t\t\(config.name)"]
        lines += Self.labels(config.spec.labels, title: "Labels:")
        lines += [
            "Created at:            \t\(time(config.meta.createdAt))",
            "Updated at:            \t\(time(config.meta.updatedAt))",
            "Data:",
            String(decoding: config.spec.data, as: UTF8.self),
        ]
        return lines.joined(separator: "\n")
    }

    func text(of secret: Secret) -> String {
        var lines = ["ID:              \(secret.id)", "Name:              \(secret.name)"]
        lines += Self.labels(secret.spec.labels, title: "Labels:")
        lines += [
            "Driver:            \(secret.spec.driver?.name ?? "")",
            "Created at:        \(time(secret.meta.createdAt))",
            "Updated at:        \(time(secret.meta.updatedAt))",
        ]
        return lines.joined(separator: "\n")
    }
}
