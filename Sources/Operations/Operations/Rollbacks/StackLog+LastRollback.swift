import Basics
import Localization
import SwarmModel
import SwarmStore

// Keeps an undo from going past a rollback that is running, or that no user asked for.
extension StackLog {
    func lastRollback(of service: Service) -> LastRollback? {
        histories[service.name].flatMap { LastRollback(of: service, $0, in: store, now: now) }
    }

    var servicesRollingBack: [Service] { services.filter { lastRollback(of: $0) == .running } }

    func runningUndoHasRestored(_ service: Service) -> Bool {
        guard let last = entries.last(where: { !$0.changesNothing }), last.restores != nil,
            last.specs?[service.name]?.isSameRelease(as: service.userSpec) == true
        else { return false }
        let restored = Set(last.changes.filter(\.isRelease).map(\.name))
        return restored.contains(service.name)
            && servicesRollingBack.contains { restored.contains($0.name) }
    }

    /// The undo that changes no release, and waits for the running rollbacks.
    var join: StackRollback {
        StackRollback(
            scope: RollbackScope(stack: stack),
            destination: .unchanged,
            restores: lastNumber
        )
    }

    /// Makes an undo wait for the running rollbacks too, and speed them up if it is asked to.
    func joiningRollbacks(_ undo: StackRollback) -> StackRollback {
        if undo.takesLock { return undo }
        var undo = undo
        let covered = Set(undo.scope.baselines.map(\.name) + undo.scope.kept.keys)
        for service in servicesRollingBack {
            undo.joined.append(service.name)
            if covered.contains(service.name) { continue }
            undo.scope.baselines.append(ServiceBaseline(returning: service, to: service.userSpec))
        }
        return undo
    }

    /// Returns ``join`` if the newest change is an undo that is still running.
    ///
    /// Returns `nil` if that change is a deployment, or an undo that a person has finished.
    func joinOfLastUndo() throws(Rejection) -> StackRollback? {
        guard let last = entries.last(where: { $0.restores != nil || !$0.changesNothing }),
            let restored = last.restores,
            services.allSatisfy({ last.specs?[$0.name]?.isSameRelease(as: $0.userSpec) == true })
        else { return nil }
        if let failing = services.first(where: { lastRollback(of: $0) == .failing }) {
            throw .impossible(
                "the release that the last rollback restored is failing too. Run skep why \(failing.name). \(advice(goingPast: restored))"
            )
        }
        guard last.isAutomatic || !servicesRollingBack.isEmpty else { return nil }
        return try joinOfRollback(to: restored)
    }

    /// Returns ``join`` for a deployment that needs no other rollback, and throws if that has finished.
    func joinOfRollback(to number: Int) throws(Rejection) -> StackRollback {
        guard servicesRollingBack.isEmpty else { return join }
        throw .impossible(
            "its last deployment is already rolled back. \(advice(goingPast: number))"
        )
    }

    /// Whether the services that some reverted entries have changed are already back on working releases.
    func isRolledBack(to state: StackState) -> Bool {
        let servers = state.changed.filter { name in
            store.service(named: name).map { Workload(of: $0, in: store, now: now).exits } != true
        }
        return !servers.isEmpty
            && servers.allSatisfy { name in
                guard let service = store.service(named: name) else {
                    return state.specs[name] == nil
                }
                return state.specs[name]?.isSameSpec(as: service.userSpec) == true
                    && !isFailing(service)
            }
    }

    /// Names the newest good deployment up to a number that would change a release.
    func advice(goingPast number: Int) -> LocalizedText {
        let earlier = inEffect.last { entry in
            entry.number <= number && !hasFailed(entry)
                && entry.services.contains { spec in
                    store.service(named: spec.name)?.userSpec.isSameRelease(as: spec) != true
                        && !Workload(of: spec, in: store, now: now).exits
                }
        }
        return LocalizedText(undoing: stack, furtherTo: earlier?.number)
    }
}
