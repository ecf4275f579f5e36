package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

// A task keeps the constraints of a pin, a backup or a drain after the service has lost them, so
// that the next registry credentials replace it.
extension WriteEffect {
    /// The effect of sending a service's own spec again, as tomorrow's deployment does.
    package init(resending service: Service, in store: Store, now: Moment) {
        self.init(of: service, sending: service.userSpec, in: store, now: now)
    }

    /// Whether new credentials would restart a task that the write keeps, away from its data.
    package var loginMovesData: Bool {
        let own = spec.withoutMarker
        // A task that is not running may need the credentials for its pull.
        guard !replacedByLogin.isEmpty, !replacesTasks, own.writesData || own.hasVolumes,
            !own.hasDisposableData,
            Readiness(of: service, in: store) >= .running
        else { return false }
        do {
            return try VolumePin(
                for: own,
                replacing: service,
                inventories: [:],
                in: store,
                now: now
            ) != nil
        } catch {
            return true
        }
    }

    var reasonToKeepLogin: LocalizedText? {
        guard loginMovesData else { return nil }
        return
            "\(service.name) keeps its registry credentials until its next release, because new ones could restart it on another node with an empty volume. To renew them on its node, \(pinAdvice), and deploy again."
    }

    /// The warning for docker's next deployment, which has no such check.
    package var leftoverWarning: LocalizedText? {
        guard loginMovesData else {
            guard spec.hasVolumePerSlot, !replacedByLogin.isEmpty else { return nil }
            return
                "\(service.name): its tasks keep skep's temporary constraints, so the next deployment with new registry credentials restarts them."
        }
        return
            "\(service.name): its task keeps skep's temporary constraint, so docker stack deploy with new registry credentials restarts it, possibly on another node with an empty volume. To prevent that move, \(pinAdvice)."
    }

    /// The steps that keep the service on the nodes where it runs.
    package var pinning: [Fix.Step] {
        let nodes = store.tasks(of: service.id).filter(\.isServing).compactMap(\.nodeID).uniqued()
        return .pinning(service, to: nodes.compactMap { store.node($0) }, in: store)
    }

    private var pinAdvice: LocalizedText {
        let steps = pinning
        let fix = Fix("", steps)
        let command = fix.command?.text ?? ""
        guard let lines = fix.stackFileLines else { return "run \(command)" }
        // Several nodes need a label first.
        return steps.count == 1
            ? "add \(lines) to its stack file"
            : "run \(command), and add \(lines) to its stack file"
    }
}
