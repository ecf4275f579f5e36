import Basics
import EmbeddedFiles
package import SwarmModel
package import SwarmStore
import YAMLText

/// A Docker Engine version, without a suffix such as `-ce` or `+dfsg1`.
package struct DockerVersion: Hashable, Comparable, Sendable, LosslessStringConvertible {
    private let numbers: [Int]

    package init?(_ text: String) {
        guard let match = text.wholeMatch(of: #/v?(\d{1,4})\.(\d{1,4})\.(\d{1,4})(?:[-+~].*)?/#)
        else { return nil }
        numbers = [match.1, match.2, match.3].compactMap { Int($0) }
    }

    package var description: String { numbers.map { "\($0)" }.joined(separator: ".") }

    package static func < (lhs: Self, rhs: Self) -> Bool {
        lhs.numbers.lexicographicallyPrecedes(rhs.numbers)
    }
}

/// The known problems of an engine upgrade, and the order in which to upgrade the nodes.
package struct UpgradePlan: Sendable {
    package struct Problem: Sendable {
        package enum Status: String, Sendable, CaseIterable {
            /// The target version has the problem, and some nodes do not have it yet.
            case new
            case remains, fixed
        }

        package let status: Status
        package let text: String
        package let advice: String
        package let source: String
        /// The services that the problem may affect.
        package let services: [String]
    }

    /// The date of the list of known problems.
    package let updated: String
    /// The newest version that the list covers.
    package let newest: DockerVersion
    package let problems: [Problem]
    /// The nodes that do not run the target version: workers first, and the leader last.
    package let order: [Node]

    package init(to target: DockerVersion, in store: Store) throws {
        let file = try YAMLElement.settings(
            in: (EmbeddedFiles.all["catalogs/engine-upgrades.yml"] ?? "").utf8
        )
        updated = file?["updated"]?.text ?? ""
        newest = file?["newest"]?.text.flatMap { DockerVersion($0) } ?? target
        let current = Set(store.nodes.map { DockerVersion($0.description.engineVersion) })
        let affected = [
            "docker-api": store.services.filter(\.spec.task.container.mayUseOldAPI),
            "loopback-registry": store.services.filter(\.spec.task.container.usesLoopbackRegistry),
        ]
        let all = (file?["problems"]?.items ?? []).compactMap { item -> Problem? in
            let from = item["from"]?.text.flatMap { DockerVersion($0) }
            let before = item["before"]?.text.flatMap { DockerVersion($0) }
            func applies(_ version: DockerVersion?) -> Bool {
                version.map { version in
                    (from ?? version) <= version && before.map { version < $0 } ?? true
                } ?? false
            }
            guard applies(target) || current.contains(where: applies) else { return nil }
            return Problem(
                status: !applies(target) ? .fixed : current.allSatisfy(applies) ? .remains : .new,
                text: item["problem"]?.text ?? "",
                advice: item["advice"]?.text ?? "",
                source: item["source"]?.text ?? "",
                services: affected[item["affects"]?.text ?? "", default: []].map(\.name).sorted()
            )
        }
        problems = Problem.Status.allCases.flatMap { status in all.filter { $0.status == status } }
        // The worker with the least data and the fewest tasks goes first, so that a bad version affects the least.
        func rank(_ node: Node) -> (Int, Int, Int, String) {
            let role = node.manager.map { $0.isLeader ? 2 : 1 } ?? 0
            let tasks = store.tasks(on: node.id).filter { $0.state == .running }
            let stateful = tasks.count {
                store.service($0.serviceID)?.spec.dataMounts().protected.contains {
                    $0.kind != .bind
                } == true
            }
            return (role, stateful, tasks.count, node.displayName)
        }
        order = store.nodes.filter { DockerVersion($0.description.engineVersion) != target }.sorted
        { rank($0) < rank($1) }
    }
}

extension ContainerSpec {
    fileprivate var usesLoopbackRegistry: Bool {
        image.prefixMatch(of: #/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?//#) != nil
    }

    /// Whether the container may be a client that requests an old version of the Engine API.
    ///
    /// Traefik often reaches the API through a socket proxy, so it needs no mount to count.
    fileprivate var mayUseOldAPI: Bool {
        guard programName == "traefik" else { return mountsDockerSocket }
        // A tag such as 3.6 may have been pulled before the release with the fix.
        let digits = ImageReference(image)?.tag?.prefixMatch(of: /v?([\d.]+)/)?.1 ?? ""
        let version = digits.split(separator: ".").compactMap { Int($0) }
        return version.lexicographicallyPrecedes(version.first == 2 ? [2, 11, 31] : [3, 6, 1])
    }
}

extension YAMLElement {
    fileprivate subscript(key: String) -> YAMLElement? {
        members?.first { $0.key.text == key }?.value
    }
}
