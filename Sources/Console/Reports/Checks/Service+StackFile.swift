import Localization
import SwarmModel

extension Service {
    /// The Compose syntax of the options that skep suggests, with `@` for the value.
    private static let composeKeys: [Substring: String] = [
        "--constraint-add": #"deploy: {placement: {constraints: ["@"]}}"#,
        "--constraint-rm": #"remove the constraint "@""#,
        "--health-cmd": "healthcheck: {test: @}",
        "--health-start-period": "healthcheck: {start_period: @}",
        "--image": "image: @", "--label-add": #"deploy: {labels: ["@"]}"#,
        "--limit-memory": "deploy: {resources: {limits: {memory: @}}}",
        "--network-add": "networks: [@]",
        "--restart-condition": "deploy: {restart_policy: {condition: @}}",
        "--restart-window": "deploy: {restart_policy: {window: @}}",
        "--update-order": "deploy: {update_config: {order: @}}",
    ]

    /// Translates the `docker service update` in a fix, because the next deployment would revert it.
    func stackFileLines(for fix: String) -> String? {
        guard stack != nil, let command = fix.firstRange(of: "docker service update ") else {
            return nil
        }
        let lines = fix[command.upperBound...].matches(of: #/(--[a-z-]+) (?:'([^']*)'|(\S+))/#)
            .compactMap {
                Self.composeKeys[$0.1]?.replacing("@", with: $0.2 ?? $0.3 ?? "")
            }
        return lines.isEmpty ? nil : lines.joined(separator: "; ")
    }

    /// Adds those lines to a fix that ends with its command.
    func addingStackFile(to fix: LocalizedText) -> LocalizedText {
        stackFileLines(for: fix.english).map { "\(fix) # and in the stack file: \($0)" } ?? fix
    }
}
