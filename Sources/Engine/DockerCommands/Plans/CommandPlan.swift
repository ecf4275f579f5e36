import ClusterSession
package import SwarmModel

/// The cluster requests for a docker command that makes changes, before they are sent.
package struct CommandPlan: Hashable, Sendable {
    /// How Docker proceeds after an error.
    package enum Persistence: Hashable, Sendable {
        /// No further requests are sent.
        case stops
        /// The remaining steps still run, and errors are reported at the end.
        case continues
        /// The remaining steps still run, and each error is reported immediately.
        case continuesAndReports
    }

    /// The steps, in the order that Docker performs them.
    package var steps: [CommandStep]
    package var persistence: Persistence
    /// The changes to show in a confirmation prompt, omitting unchanged objects.
    package var changes: [PlannedChange]
    /// Whether the plan permanently deletes objects or data.
    package var isDestructive: Bool
    /// Whether Docker then waits for the services to converge (no `--detach`).
    package var awaitsServices: Bool

    package init(
        _ steps: [CommandStep] = [],
        persistence: Persistence = .stops,
        changes: [PlannedChange] = [],
        isDestructive: Bool = false,
        awaitsServices: Bool = false
    ) {
        self.steps = steps
        self.persistence = persistence
        self.changes = changes
        self.isDestructive = isDestructive
        self.awaitsServices = awaitsServices
    }

    /// The requests that the steps send to the cluster, in order.
    package var commands: [ClusterCommand] { steps.compactMap(\.command) }

    /// Skips every request whose index in ``commands`` is not in `indices`.
    package mutating func keep(_ indices: [Int]) {
        var position = 0
        for index in steps.indices where steps[index].command != nil {
            if !indices.contains(position) { steps[index] = .refused("skipped") }
            position += 1
        }
    }
}

/// The step of a plan that applies to one object.
package struct CommandStep: Hashable, Sendable {
    /// The request to send; `nil` for a step that the Docker CLI handles without a request.
    package var command: ClusterCommand?
    package var options = RequestOptions()
    /// The output that Docker prints on success.
    package var reply = CommandReply.nothing
    /// Docker's error if it rejects the step without a request, with no trailing newline.
    package var rejection: String?
    /// The text that Docker prints before an error, such as the service name.
    package var rejectionPrefix = ""
    /// Whether a missing object is reported without failing the command.
    package var toleratesMissing = false

    package init(_ command: ClusterCommand? = nil, reply: CommandReply = .nothing) {
        self.command = command
        self.reply = reply
    }

    /// Returns a step that Docker rejects, or that the engine is known to reject.
    static func refused(_ text: String) -> CommandStep {
        var step = CommandStep()
        step.rejection = text
        return step
    }
}

/// A change to one object, as the confirmation prompt shows it.
package struct PlannedChange: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
        case create, update, rollback, remove, stop, signal, rotate
    }

    package var kind: Kind
    /// The object type, such as `service`, `node` or `join token`.
    package var object: String
    package var name: String
    /// The old and new field values; for a new object, all specified fields.
    package var differences: [SpecDifference]

    package init(
        _ kind: Kind,
        _ object: String,
        _ name: String,
        differences: [SpecDifference] = []
    ) {
        self.kind = kind
        self.object = object
        self.name = name
        self.differences = differences
    }
}
