import Operations
import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The object that a row shows.
enum RowSubject: Sendable {
    indirect case node(Node)
    indirect case service(Service)
    case task(SwarmTask)
    case stack(StackSummary)
    indirect case network(Network)
    case config(Config)
    case secret(Secret)
    case volume(Volume)
    case image(ImageSummary)
    case container(StandaloneContainerInfo)
}

extension ClusterState {
    /// Returns the current object, or `nil` if it no longer exists.
    func subject(_ reference: ObjectReference) -> RowSubject? {
        switch reference {
        case .node(let id): store.node(id).map(RowSubject.node)
        case .service(let id): store.service(id).map(RowSubject.service)
        case .task(let id): store.task(id).map(RowSubject.task)
        case .network(let id): store.network(id).map(RowSubject.network)
        case .config(let id): store.config(id).map(RowSubject.config)
        case .secret(let id): store.secret(id).map(RowSubject.secret)
        case .volume(let name, let node): volume(named: name, on: node).map(RowSubject.volume)
        case .stack(let name): stack(named: name).map(RowSubject.stack)
        case .image(let name): image(named: name).map(RowSubject.image)
        case .container(let id, _): singleContainer(id).map(RowSubject.container)
        }
    }

    /// Returns the object's version, 0 for an unversioned object, or `nil` if it no longer exists.
    func version(of reference: ObjectReference) -> UInt64? {
        switch reference {
        case .node(let id): store.node(id)?.meta.version
        case .service(let id): store.service(id)?.meta.version
        case .task(let id): store.task(id)?.meta.version
        case .network(let id): store.network(id)?.meta.version
        case .config(let id): store.config(id)?.meta.version
        case .secret(let id): store.secret(id)?.meta.version
        case .volume(let name, let node): volume(named: name, on: node).map { _ in 0 }
        case .stack(let name): stacks.members[name].map { _ in 0 }
        case .image(let name): usage.users(of: .image(name)).isEmpty ? nil : 0
        case .container(let id, _): singleContainer(id).map { _ in 0 }
        }
    }

    func exists(_ reference: ObjectReference) -> Bool { version(of: reference) != nil }

    /// Describes how an object changed, so that the user can review an open confirmation dialog.
    func differences(from old: RowSubject?, to new: RowSubject) -> [String] {
        switch (old, new) {
        case (.service(let old)?, .service(let new)):
            // An update that merely proceeds or ends changes no decision, and neither do its temporary settings.
            let fields = differences(from: old.spec.withoutMarker, to: new.spec.withoutMarker).map(
                \.summary
            )
            guard let state = new.updateStatus?.state, state.isPaused || state == .rollbackStarted
            else { return fields }
            return fields + Self.changed("update", old.updateStatus?.state.rawValue, state.rawValue)
        case (.node(let old)?, .node(let new)):
            return SpecDifference.between(old.spec, new.spec).filter { !$0.isInternal }.map(
                \.summary
            )
                + Self.changed("status", old.status.state.rawValue, new.status.state.rawValue)
                + Self.changed("observed role", old.role.rawValue, new.role.rawValue)
        case (.task(let old)?, .task(let new)):
            return Self.changed("state", old.state.word, new.state.word)
        default: return []
        }
    }

    private static func changed(_ field: String, _ old: String?, _ new: String?) -> [String] {
        old == new ? [] : ["\(field) \(old ?? localized("none")) → \(new ?? localized("none"))"]
    }
}
