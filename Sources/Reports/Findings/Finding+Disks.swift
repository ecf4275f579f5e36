package import Basics
package import Cells
import ClusterSession
package import Localization
package import NodeCalls
package import Operations
package import SwarmModel
import SwarmStore

extension Finding {
    package static func aboutDisk(of node: Node, in cluster: ClusterState) -> Finding? {
        guard let disk = cluster.disks[node.id], let space = disk.space, space.isScarce else {
            return nil
        }
        var finding = Finding(
            .disk,
            space.isFull ? .failure : .warning,
            .of(node),
            space.isFull ? "disk is full" : "disk is nearly full",
            cause: space.text
        )
        // A log that skep could not measure in time may be any size.
        if space.inodes?.isScarce != true, let log = disk.logs?.first,
            log.bytes >= (log.isComplete ? space.total / 20 : 10 << 20)
        {
            let name = cluster.name(of: log)
            finding.cause = "\(space.text); the largest log is that of \(name) (\(log.sizeText))"
            finding.fixes = cluster.fixes(for: log, on: node.id)
        }
        finding.fixes += [
            Fix(
                "list the unused images and stopped containers",
                .shell("skep prune --node \(cluster.store.argument(for: node.id)) --dry-run")
            ),
            Fix("see what uses the space with :disks in the console"),
        ]
        return finding
    }
}

extension ClusterState {
    /// The ready nodes whose free space is unknown, in a sentence.
    package var unknownDisksText: LocalizedText? {
        guard snapshot.hasDisks, snapshot.lostContact == nil else { return nil }
        let unknown = nodeOrder.filter {
            disks[$0]?.space == nil && store.node($0)?.status.state == .ready
        }
        if unknown.isEmpty { return nil }
        let names = Amount.list(unknown.map { nodeName($0).string }, limit: 5)
        if unknown.contains(where: { disks[$0]?.isExcluded == true }) {
            return "free disk space is unknown on \(names), because of manager-only in config.yml"
        }
        return "free disk space is unknown on \(names)"
    }

    /// The name of the container's task, or else its own.
    package func name(of log: ContainerLogSize) -> String {
        log.container.task.flatMap { store.task($0) }.map { slotName(of: $0).string }
            ?? log.container.name
    }

    /// Returns how to delete a log, and how to keep it small afterward.
    package func fixes(for log: ContainerLogSize, on node: NodeID) -> [Fix] {
        let service = log.container.service.flatMap { store.service($0) }
        var fixes: [Fix] = []
        if log.container.hasEnded(in: store) {
            let prune = Fix.Step.prune(node: store.argument(for: node))
            fixes.append(Fix("remove the stopped container with its log", prune))
        }
        guard !log.isRotated else { return fixes }
        guard let service else {
            return fixes + [Fix("create the container again with --log-opt max-size=10m")]
        }
        guard service.spec.task.logDriver?.options["max-size"] == nil else { return fixes }
        let rotation = Fix(
            "rotate its logs, and then prune the old container",
            .change(service, .logRotation)
        )
        return fixes + [rotation].withRisks(for: service, in: store)
    }
}

extension DiskSpace {
    package var text: LocalizedText {
        if self == .exhausted { return "the engine reports: no space left on device" }
        let bytes: LocalizedText = "\(Amount.bytes(free)) of \(Amount.bytes(total)) free"
        guard let inodes, inodes.isScarce else { return bytes }
        return "\(inodes.free) of \(inodes.total) inodes free (\(bytes))"
    }

    package var role: StyleRole { isFull ? .bad : isScarce ? .warn : .text }
}

extension ContainerLogSize {
    package var sizeText: String { (isComplete ? "" : "≥") + Amount.bytes(bytes) }
}
