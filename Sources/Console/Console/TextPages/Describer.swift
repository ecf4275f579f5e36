import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Renders the description of an object in sections.
struct Describer {
    let cluster: ClusterState
    let rollouts: RolloutTrackers
    let now: Moment
    var store: Store { cluster.store }

    func lines(about reference: ObjectReference) -> [Line] {
        switch reference {
        case .node(let id): store.node(id).map(lines) ?? Self.gone
        case .service(let id): store.service(id).map(lines) ?? Self.gone
        case .task(let id): store.task(id).map(lines) ?? Self.gone
        case .network(let id): store.network(id).map(lines) ?? Self.gone
        case .config(let id): store.config(id).map(lines) ?? Self.gone
        case .secret(let id): store.secret(id).map(lines) ?? Self.gone
        case .volume(let name, let node):
            cluster.volume(named: name, on: node).map(lines) ?? Self.gone
        case .stack(let name): cluster.stack(named: name).map(lines) ?? Self.gone
        case .image(let name): cluster.image(named: name).map(lines) ?? Self.gone
        case .container(let id, _): cluster.singleContainer(id).map(lines) ?? Self.gone
        }
    }

    private static var gone: [Line] { [Line("The object no longer exists.", .bad)] }

    /// Formats a date and time, including seconds.
    func date(_ moment: Moment) -> String {
        Age.date(nanoseconds: cluster.snapshot.wallTime(of: moment).nanoseconds)
    }
}

extension Describer {
    /// Adds the object's metadata.
    ///
    /// The section comes last because it is mainly useful for commands and other tools.
    func meta(_ meta: ObjectMeta, id: String, into text: inout Description) {
        text.section("Metadata")
        text.field("ID", id)
        text.field("Version", "\(meta.version)")
        text.field("Created", date(meta.createdAt))
        text.field("Updated", date(meta.updatedAt))
    }

    func users(of reference: ObjectReference, into text: inout Description) {
        let names = cluster.usage.users(of: reference).compactMap { store.service($0)?.name }
        text.section("Used by")
        if names.isEmpty {
            text.line(Line("  no services", .dim))
        } else {
            text.list("services", names)
        }
        text.list("rollbacks", ObjectNeeds(of: reference, in: cluster).services)
    }
}
