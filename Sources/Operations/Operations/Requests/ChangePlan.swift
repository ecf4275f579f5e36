package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
package import SwarmStore

/// A command that has passed ``Admission``, which is the only kind that a session sends.
package struct AdmittedCommand: Hashable, Sendable {
    package let command: ClusterCommand
    /// Whether a rollback in this command is skep's own response to a failure.
    package let isAutomatic: Bool

    /// The writes that must precede the command, each with the version that its object has now.
    package let preparations: [ClusterCommand]

    /// Explains the pin that the command adds.
    package fileprivate(set) var newPin: LocalizedText?

    /// Whether the user has typed the command, as after `:docker`.
    package fileprivate(set) var isVerbatim = false

    /// The user's request, as the history shows it.
    package fileprivate(set) var title: String?

    /// Whether an operation has sent the command as one of its steps.
    package fileprivate(set) var isStep = false

    /// The writes for a forecast, which can write each version of a service only once.
    package var simulatedWrites: [ClusterCommand] {
        preparations.uniqued().filter { $0.service == nil || $0.service != command.service } + [
            command
        ]
    }

    fileprivate init(
        _ command: ClusterCommand,
        after preparations: [ClusterCommand] = [],
        isAutomatic: Bool
    ) {
        self.preparations = preparations
        self.command = command
        self.isAutomatic = isAutomatic
    }
}

/// The origin of a change, and the risks that the user has accepted.
package struct Requester: Sendable {
    /// The kind of operation that asks, or `nil` for a single change by the user.
    let operation: Claim.Kind?
    var accepted: [RiskAcceptance]
    /// Whether the write is a step of an operation, whose plan has been admitted as a whole.
    var isPlanned = false
    /// The services that the same change removes first.
    package var removed: [ServiceID] = []
    /// Whether the user has asked for an earlier release.
    var rollsBack = false
    private(set) var isVerbatim = false
    package var inventories = NodeInventories()

    package init(
        _ operation: Claim.Kind? = nil,
        accepting accepted: [RiskAcceptance] = []
    ) {
        self.operation = operation
        self.accepted = accepted
    }

    /// The requester of a command that is sent as the user wrote it.
    package static var verbatim: Requester {
        var requester = Requester()
        requester.isVerbatim = true
        return requester
    }
}

/// The commands of a change with their risks, which a dry run and a dialog show and a real run sends.
package struct ChangePlan: Sendable {
    package let draft: ChangeDraft
    /// The commands to send if the user accepts all ``refusals``.
    package var commands: [ClusterCommand] { steps.map(\.command) }
    package var simulatedWrites: [ClusterCommand] { steps.flatMap(\.simulatedWrites) }
    private var steps: [AdmittedCommand] = []
    package private(set) var refusals: [Refusal] = []
    package private(set) var warnings: [Risk]
    /// One sentence for each service that the commands keep with its data.
    package private(set) var pins: [LocalizedText] = []
    /// What the commands do to the tasks of each service that they update.
    package private(set) var effects: [WriteEffect] = []
    /// Whether the draft's own commands would be unsafe without skep's pins, preparations and waits.
    package private(set) var needsPreparation = false

    package init(
        _ commands: [ClusterCommand] = [],
        using resources: [ClaimedResource] = [],
        by requester: Requester = Requester(),
        in store: Store,
        now: Moment
    ) {
        self.init(
            ChangeDraft(commands: commands, resources: resources),
            by: requester,
            in: store,
            now: now
        )
    }

    package init(
        _ commands: [ClusterCommand] = [],
        using resources: [ClaimedResource] = [],
        by requester: Requester = Requester(),
        in snapshot: ClusterSnapshot
    ) {
        self.init(commands, using: resources, by: requester, in: snapshot.store, now: snapshot.now)
    }

    init(_ draft: ChangeDraft, by requester: Requester, in store: Store, now: Moment) {
        self.draft = draft
        warnings = draft.warnings
        let admission = Admission(store: store, now: now, requester: requester)
        refusals = draft.resources.compactMap(admission.refusal(of:))
        for command in draft.commands { add(command, admission) }
        for index in steps.indices {
            steps[index].title = draft.title
            steps[index].isStep = requester.operation != nil
        }
    }

    private mutating func add(_ command: ClusterCommand, _ admission: Admission) {
        do {
            let decision = try admission.decide(command)
            var step = AdmittedCommand(
                decision.command,
                after: decision.preparations,
                isAutomatic: draft.isAutomatic
            )
            if decision.isPinNew { step.newPin = decision.pin }
            step.isVerbatim = admission.requester.isVerbatim
            steps.append(step)
            if let effect = decision.effect { effects.append(effect) }
            let gainsPin =
                decision.command.spec?.pin != nil
                && command.resultingSpec(in: admission.store)?.pin == nil
            let startsTasks = decision.effect.map { $0.replacesTasks || $0.addedSlots > 0 } ?? true
            let waits = admission.store.exitingWriter(before: command, now: admission.now) != nil
            if waits || startsTasks && (gainsPin || !decision.preparations.isEmpty) {
                needsPreparation = true
            }
            // A warning about the release says more than one about the update that it interrupts.
            if decision.warnings.contains(where: { $0.cause == .release }) {
                warnings.removeAll {
                    $0.cause == .update && $0.subject == decision.effect?.service.name
                }
            }
            warnings += decision.warnings
            pins += [decision.pin].compactMap(\.self)
        } catch {
            guard !admission.requester.accepted.contains(error.override) else {
                return steps.append(AdmittedCommand(command, isAutomatic: draft.isAutomatic))
            }
            refusals.append(error)
            // A dialog shows all the risks at once.
            var lenient = admission
            lenient.requester.accepted.append(error.override)
            add(command, lenient)
        }
    }

    package func admitted() throws(Refusal) -> [AdmittedCommand] {
        if let refusal = refusals.first { throw refusal }
        return acceptingRefusals()
    }

    /// Returns the commands for a dialog in which the user has accepted the ``refusals``.
    package func acceptingRefusals() -> [AdmittedCommand] {
        draft.rejection == nil ? steps : []
    }
}
