import Basics
import ClusterSession
import Localization
import Operations

import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let unpinnedVolume = SwarmCheck(
        "unpinned-volume",
        .service,
        .warning,
        "Services that can move away from their local volumes",
        cause:
            "a local volume stays on its node, so a task that an update, a restart or a drain "
            + "moves to another node starts with an empty volume"
    ) { context in
        context.services.compactMap { service in
            guard let pin = service.missingPin(in: context.store, now: context.now),
                context.nodes.count(where: service.spec.allows) > pin.nodes(in: context.store).count
            else { return nil }
            let location = DataLocation(of: service, in: context.store, now: context.now)
            // These services have their own findings, with other nodes.
            guard location.left == nil, location.separatedCompanions.isEmpty else { return nil }
            return context.pinning(location)
        }
    }

    static let leftoverConstraint = SwarmCheck(
        "leftover-constraint",
        .service,
        .warning,
        "Services with data that the next registry credentials restart",
        cause:
            "a task keeps a constraint that its service has lost, so a deployment with new credentials restarts it on any node"
    ) { context in
        context.services.filter(\.spec.hasVolumePerSlot).compactMap { service in
            let tomorrow = WriteEffect(
                of: service,
                sending: service.spec,
                in: context.store,
                now: context.now
            )
            guard service.spec == service.userSpec, !tomorrow.replacedByLogin.isEmpty else {
                return nil
            }
            return context.match(
                service,
                "",
                Fix("replace the tasks", .restart(service: service.name))
            )
        }
    }

    static let pinNotInFile = SwarmCheck(
        "pin-not-in-file",
        .service,
        .note,
        "Services whose stack file does not keep them with their data",
        cause:
            "docker stack deploy removes skep's pin, and with new registry credentials it can restart the service on any node"
    ) { context in
        context.services.compactMap { service in
            guard let pin = service.spec.pin, service.stack != nil, service.spec.marker == nil,
                context.nodes.count(where: service.userSpec.allows)
                    > pin.nodes(in: context.store).count
            else { return nil }
            let fix = Fix(
                "make the pin permanent",
                .change(service, .addConstraint(pin.constraint))
            )
            return context.match(service, LocalizedText(named: pin.nodeNames), fix)
        }
    }

    static let proxyVolume = SwarmCheck(
        "proxy-volume",
        .service,
        .note,
        "Proxies that leave their volumes behind",
        cause:
            "skep does not pin a proxy, so that it can fail over, and it then starts without its certificates"
    ) { context in
        context.services.compactMap { service in
            guard service.spec.mode.replicas == 1, service.spec.hasVolumes,
                service.spec.isReverseProxy,
                context.nodes.count(where: service.spec.allows) > 1
            else { return nil }
            let location = DataLocation(of: service, in: context.store, now: context.now)
            return location.staysWithData || location.left != nil ? nil : context.pinning(location)
        }
    }

    static let rejoinedHome = SwarmCheck(
        "rejoined-home",
        .service,
        .warning,
        "Services whose pinned node has joined again",
        cause: "the node has another ID now, and a machine that was rebuilt no longer has the data"
    ) { context in
        context.services.compactMap { service in
            guard let pin = service.spec.pin, case let nodes = pin.rejoinedNodes(in: context.store),
                !nodes.allSatisfy(service.spec.declaresData)
            else { return nil }
            let keep = LeftData.keeping(
                service,
                on: pin.nodes(in: context.store),
                in: context.store
            )
            let fix = Fix("if the node still has the data, declare that", keep).needingInput()
            return context.match(
                service,
                LocalizedText(named: Amount.list(nodes.map(\.displayName))),
                fix
            )
        }
    }

    static let splitVolume = SwarmCheck(
        "split-volume",
        .service,
        .warning,
        "Services that share a volume and run on different nodes",
        cause: "each node has its own copy of a local volume, so these services see different files"
    ) { context in
        context.services.filter(\.spec.hasVolumes).compactMap { service in
            let location = DataLocation(of: service, in: context.store, now: context.now)
            let others = location.separatedCompanions.map(\.service.name)
            if others.isEmpty { return nil }
            let detail: LocalizedText =
                "\(Amount.list(location.volumes)) on \(context.store.names(of: location.usedNodes)), apart from \(Amount.list(others))"
            let fix = Fix(
                "merge the copies on one node and add a constraint for it to each service, or use shared storage"
            )
            return context.match(service, detail, fix)
        }
    }

    static let anonymousDatabase = SwarmCheck(
        "anonymous-volume",
        .service,
        .warning,
        "Databases in an anonymous volume",
        cause: "an anonymous volume starts empty in every new task, even on the same node"
    ) { context in
        context.services.compactMap { service in
            let location = DataLocation(
                of: service,
                inventories: context.cluster.inventories,
                in: context.store,
                now: context.now
            )
            guard let path = location.anonymousDatabase else { return nil }
            let fix = Fix(
                "save the data with the database's own tool first, because any update discards it, and then mount a named volume at that path"
            )
            return context.match(service, LocalizedText(named: path), fix)
        }
    }

    static let twoWriters = SwarmCheck(
        "start-first-with-volume",
        .service,
        .warning,
        "Updates that run two tasks on one volume",
        cause:
            "with start-first, the new task can open a local volume while the old task still writes to it"
    ) { context in
        context.services.compactMap { service in
            let spec = service.userSpec
            guard DataUse.overlapWarning(for: spec) != nil else { return nil }
            return context.match(
                service,
                LocalizedText(named: Amount.list(DataUse.exclusiveVolumes(of: spec))),
                Fix("stop the old task first", .change(service, .updateOrder(.stopFirst)))
            )
        }
    }
}

extension CheckContext {
    fileprivate func pinning(_ location: DataLocation) -> SwarmCheck.Match? {
        let used = Set(location.nodes ?? [])
        let homes = nodes.filter { used.contains($0.id) }
        if homes.isEmpty || location.localData.isEmpty { return nil }
        return match(
            location.service,
            "\(Amount.list(location.localData)) on \(Amount.list(homes.map(\.displayName)))",
            Fix(
                "pin the service to the nodes that have its data",
                .pinning(location.service, to: homes, in: store)
            )
        )
    }
}
