import Basics
import ClusterSession
package import Localization
import Operations
import SwarmModel
import SwarmStore

// Findings about the managers and the connection.
extension Finding {
    static func aboutSwarm(_ cluster: ClusterState) -> [Finding] {
        let snapshot = cluster.snapshot
        let contact = snapshot.lostContact.map { lost in
            let since = Age.date(nanoseconds: lost.since.nanoseconds)
            return unreachable("the cluster has been unreachable since \(since) UTC", lost.reason)
        }
        return [contact, aboutManagers(cluster)].compactMap(\.self) + cautions(snapshot)
    }

    package static func unreachable(_ text: LocalizedText, _ error: String) -> Finding {
        let fix = Fix("start the engine, or restore the connection to it")
        return Finding(.contact, .failure, .cluster, text, cause: .init(named: error), fixes: [fix])
    }

    private static func aboutManagers(_ cluster: ClusterState) -> Finding? {
        if cluster.isWithoutSwarm {
            let fix = Fix("create one", .docker("docker swarm init"))
            return Finding(.quorum, .failure, .cluster, "there is no swarm yet", fixes: [fix])
        }
        let managers = cluster.snapshot.managers
        var cause: LocalizedText {
            "\(managers.reachable) of \(managers.total) managers reachable, \(managers.quorum) required"
        }
        if !managers.hasQuorum, managers.total > 0 || cluster.snapshot.lostContact == nil {
            return Finding(
                .quorum,
                .failure,
                .cluster,
                "the swarm has no quorum and cannot apply changes or replace tasks",
                cause: cause,
                fixes: [
                    Fix("bring the unreachable managers back"),
                    Fix(
                        "if they are permanently lost, list the ways to recover",
                        .shell("skep recover")
                    ),
                ]
            )
        }
        guard managers.tolerance == 0, managers.total > 1 else { return nil }
        return Finding(
            .managers,
            .warning,
            .cluster,
            "the swarm loses its quorum if any manager fails",
            cause: cause,
            fixes: ManagerAdvice(cluster.store).moreTolerance
        )
    }

    private static func cautions(_ snapshot: ClusterSnapshot) -> [Finding] {
        var found: [Finding] = []
        func add(_ severity: Severity, _ subject: Subject, _ text: LocalizedText, _ cause: String) {
            found.append(Finding(.caution, severity, subject, text, cause: .init(named: cause)))
        }
        if let caution = snapshot.caution { add(.warning, .cluster, .init(named: caution), "") }
        if !snapshot.deniedKinds.isEmpty {
            let kinds = Amount.list(snapshot.deniedKinds, limit: 9)
            add(
                .note,
                Subject(nil, "access"),
                "this connection does not allow listing these objects: \(kinds)",
                snapshot.hiddenRecordsWarning?.english
                    ?? "skep works without them; to see them, allow them in the socket proxy"
            )
        }
        if let failure = snapshot.storageFailure {
            add(.failure, Subject(nil, "storage"), "skep cannot save the cluster", failure)
        }
        for object in snapshot.unreadable {
            add(
                .warning,
                Subject(object.reference, object.name),
                "skep cannot read this \(word: object.kind) and will not change it",
                object.reason
            )
        }
        return found
    }
}
