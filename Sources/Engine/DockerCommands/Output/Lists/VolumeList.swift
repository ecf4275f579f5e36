import Basics
import SwarmModel
import SwarmStore

/// Implements `volume ls`, which lists the volumes on one node.
struct VolumeList {
    private static let form = ListForm(
        titles: [
            "ID": "ID", "Name": "VOLUME NAME", "Group": "GROUP", "Driver": "DRIVER",
            "Scope": "SCOPE", "Availability": "AVAILABILITY", "Mountpoint": "MOUNTPOINT",
            "Labels": "LABELS", "Links": "LINKS", "Size": "SIZE", "Status": "STATUS",
        ],
        columns: ["Driver", "Name"],
        quiet: "Name",
        raw: [("name:", "Name"), ("driver:", "Driver")]
    )

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        do throws(EngineError) {
            try filters.check(accepted: ["name", "driver", "label", "dangling"])
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        let mounted = mounted
        let rows = engine.store.volumes.filter { volume in
            volume.node == engine.volumeNode
                && filters["name"].allow { volume.name.contains($0) }
                && filters["driver"].allow { $0 == volume.driver }
                && filters.allow("dangling", !mounted.contains(volume.name))
                && filters.allow(labels: volume.labels)
        }.sorted { NaturalOrder.isLess($0.name, $1.name) }.map(row)
        return ShellRun.Outcome(output: try Self.form.text(rows, ListForm.Request(line)))
    }

    /// The volumes mounted by any container on the node, running or not.
    private var mounted: Set<String> {
        let tasks = engine.volumeNode.map { engine.store.tasks(on: $0) } ?? []
        return Set(
            tasks.flatMap { $0.spec.value.container.mounts }.filter { $0.kind == .volume }
                .map(\.source)
        )
    }

    private func row(_ volume: Volume) -> TemplateRow {
        TemplateRow(
            "*formatter.volumeContext",
            labels: volume.labels,
            [
                "Name": .string(volume.name),
                "Driver": .string(volume.driver),
                "Scope": "local",
                "Mountpoint": .string("/var/lib/docker/volumes/\(volume.name)/_data"),
                "Labels": TemplateRow.text(of: volume.labels),
                // Listing does not compute volume sizes, and there are no cluster volumes.
                "Availability": "N/A", "Group": "N/A", "Links": "N/A", "Size": "N/A",
                "Status": "N/A",
            ]
        )
    }
}
