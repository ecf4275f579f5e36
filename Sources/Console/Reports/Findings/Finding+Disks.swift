import Basics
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
        if let log = disk.logs?.first, log.bytes >= (log.isComplete ? space.total / 20 : 10 << 20) {
            let name = cluster.name(of: log)
            finding.cause = "\(space.text); the largest log is that of \(name) (\(log.sizeText))"
            finding.fixes = cluster.fixes(for: log)
        }
        finding.fixes += [
            Fix("list the unused images and stopped containers", .shell("skep prune --dry-run")),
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
        return "free disk space is unknown on \(names)"
    }

    /// The name of the container's task, or else its own.
    package func name(of log: ContainerLogSize) -> String {
        log.container.task.flatMap { store.task($0) }.map { slotName(of: $0).string }
            ?? log.container.name
    }

    /// Returns how to delete a log, and how to keep it small afterward.
    package func fixes(for log: ContainerLogSize) -> [Fix] {
        let service = log.container.service.flatMap { store.service($0) }
        var fixes: [Fix] = []
        if log.container.hasEnded(in: store) {
            fixes.append(Fix("remove the stopped container with its log", .run("skep prune")))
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
        self == .exhausted
            ? "the engine reports: no space left on device"
            : "\(Amount.bytes(free)) of \(Amount.bytes(total)) free"
    }

    package var role: StyleRole { isFull ? .bad : isScarce ? .warn : .text }
}

extension ContainerLogSize {
    package var sizeText: String { (isComplete ? "" : "≥") + Amount.bytes(bytes) }
}
