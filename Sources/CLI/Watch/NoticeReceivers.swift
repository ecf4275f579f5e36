import Basics
import DockerCommands
import EngineClient
import GoTemplate
import Procedures
import SwarmModel

/// The webhook and command that receive the notifications of a watch.
struct NoticeReceivers: Sendable {
    let webhook: Webhook?
    /// The command to run with `/bin/sh -c`.
    let command: String?
    /// The template for the webhook body, or `nil` to send the notification as JSON.
    let template: OutputTemplate?
    /// The cluster's name in notifications.
    let cluster: String

    private static let webhookName = "webhook"
    private static let commandName = "command"
    /// The command's timeout.
    ///
    /// The cluster is not monitored while the command runs.
    private static let timeout = Duration.seconds(60)

    var names: [String] {
        (webhook == nil ? [] : [Self.webhookName]) + (command == nil ? [] : [Self.commandName])
    }

    /// Sends a notification to one receiver, and returns `nil` if it was accepted.
    ///
    /// Chat services limit the length of a message, so a rejected one is sent again in short form.
    func send(_ notice: HealthNotice, to receiver: String) async throws -> NoticeFailure? {
        let failure = try await attempt(notice, receiver)
        guard failure?.kind == .rejected, let short = notice.shortened else { return failure }
        return try await attempt(short, receiver)
    }

    private func attempt(_ notice: HealthNotice, _ receiver: String) async throws
        -> NoticeFailure?
    {
        do {
            try await report(notice, receiver)
            return nil
        } catch is CancellationError {
            throw CancellationError()
        } catch {
            return NoticeFailure(error)
        }
    }

    private func report(_ notice: HealthNotice, _ receiver: String) async throws {
        let json = notice.json(cluster: cluster)
        let text = try OrderedJSON.compact(json)
        if receiver == Self.webhookName, let webhook {
            let body = try template?.texts(of: [json]).first ?? text
            let isData = (try? JSONValue(bytes: Array(body.utf8))) != nil
            return try await webhook.post(
                Array(body.utf8),
                type: isData ? "application/json" : "text/plain; charset=utf-8"
            )
        }
        guard let command else { return }
        let status = try await ChildCommand(
            arguments: ["/bin/sh", "-c", command],
            variables: [
                "SKEP_CLUSTER": cluster, "SKEP_STATUS": notice.status,
                "SKEP_TEXT": notice.lines.joined(separator: "\n"),
            ],
            input: Array((text + "\n").utf8),
            limit: Self.timeout
        ).run()
        guard status == 0 else { throw RunError("the command exited with code \(status)") }
    }
}
