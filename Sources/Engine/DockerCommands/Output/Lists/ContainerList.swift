import Basics
import ClusterSession
import GoTemplate
import SwarmModel
import SwarmStore

/// Implements `container ls` and `ps`, which list the containers on one node.
struct ContainerList {
    private static let form = ListForm(
        titles: [
            "ID": "CONTAINER ID", "Names": "NAMES", "Image": "IMAGE", "Command": "COMMAND",
            "CreatedAt": "CREATED AT", "RunningFor": "CREATED", "Ports": "PORTS",
            "State": "STATE", "Status": "STATUS", "Size": "SIZE", "Labels": "LABELS",
            "Mounts": "MOUNTS", "LocalVolumes": "LOCAL VOLUMES", "Networks": "NETWORKS",
            "Platform": "PLATFORM",
        ],
        columns: ["ID", "Image", "Command", "RunningFor", "Status", "Ports", "Names"],
        raw: [
            ("container_id:", "ID"), ("image:", "Image"), ("command:", "Command"),
            ("created_at:", "CreatedAt"), ("state:", "{{pad .State 1 0}}"),
            ("status:", "{{pad .Status 1 0}}"), ("names:", "Names"),
            ("labels:", "{{pad .Labels 1 0}}"), ("ports:", "{{pad .Ports 1 0}}"),
        ]
    )

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try line.filters()
        var request = ListForm.Request(line, prefersQuiet: true)
        var warning = ""
        if line.isOn("quiet"), !request.format.isEmpty {
            warning =
                "WARNING: Ignoring custom format, because both --format and --quiet are set.\n"
        }
        if request.format.isEmpty { request.format = "table" } else { try check(request.format) }
        let containers: [TaskContainer]
        do throws(EngineError) {
            containers = try shown(line, filters)
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        var form = Self.form
        if line.isOn("size") { form.columns.append("Size") }
        let rows = containers.map { row($0, isCut: !line.isOn("no-trunc")) }
        return ShellRun.Outcome(output: try form.text(rows, request), errors: warning)
    }

    /// Validates a template.
    ///
    /// Docker validates the template before it lists containers, so the errors differ from those of
    /// other lists.
    private func check(_ format: String) throws(DockerCommandError) {
        let template: DockerTemplate
        do throws(TemplateError) { template = try DockerTemplate(format) } catch {
            throw DockerCommandError("failed to parse template: \(error)")
        }
        let fields = Dictionary(
            uniqueKeysWithValues: Self.form.titles.keys.map { ($0, JSONValue.string("")) }
        )
        let trial = TemplateRow("*formatter.ContainerContext", labels: [:], fields)
        do throws(TemplateError) { _ = try template.text(of: .row(trial)) } catch {
            throw DockerCommandError("failed to execute template: \(error)")
        }
    }

    // MARK: - Filtering

    private static let known: Set<String> = [
        "id", "name", "label", "status", "ancestor", "before", "since", "exited", "health",
        "is-task", "network", "volume", "publish", "expose", "isolation",
    ]
    private static let states: Set<String> = [
        "created", "running", "paused", "restarting", "removing", "exited", "dead",
    ]

    private func shown(
        _ line: Invocation,
        _ filters: EngineFilters
    ) throws(EngineError) -> [TaskContainer] {
        try filters.check(accepted: Self.known)
        for state in filters["status"] where !Self.states.contains(state) {
            throw EngineError(status: 400, message: "invalid filter 'status=\(state)'")
        }
        let all = TaskContainer.all(of: engine)
        var range = all
        for name in filters["before"] {
            let mark = try find(name, among: all)
            range = Array(range.drop { $0.id != mark.id }.dropFirst())
        }
        for name in filters["since"] {
            let mark = try find(name, among: all)
            range = Array(range.prefix { $0.id != mark.id })
        }
        let last = line.value("last").flatMap { Int($0) } ?? -1
        let limit = last == -1 && line.isOn("latest") ? 1 : last
        let showsAll =
            line.isOn("all") || limit > 0 || !filters["status"].isEmpty
            || !filters["exited"].isEmpty
        let kept = range.filter { ($0.state == .running || showsAll) && keeps($0, filters) }
        return limit > 0 ? Array(kept.prefix(limit)) : kept
    }

    private func find(
        _ reference: String,
        among containers: [TaskContainer]
    ) throws(EngineError) -> TaskContainer {
        let found =
            containers.first {
                $0.id.description == reference || $0.task.name == reference
            } ?? containers.first { !reference.isEmpty && $0.id.description.hasPrefix(reference) }
        if let found { return found }
        throw EngineError(status: 404, message: "No such container: \(reference)")
    }

    private func keeps(_ container: TaskContainer, _ filters: EngineFilters) -> Bool {
        let (task, mounts) = (container.task, container.spec.mounts)
        return filters["id"].allow(container.id.description.hasPrefix)
            && filters["name"].allow {
                task.name.contains($0.drop { "/^".contains($0) }.filter { $0 != "$" })
            }
            && filters.allow(labels: container.labels)
            && filters["status"].allow { $0 == container.state.rawValue }
            && filters["exited"].allow {
                container.state == .exited && $0 == "\(container.exitCode)"
            }
            && filters["health"].allow { $0 == container.health ?? "none" }
            && filters.allow("is-task", true)
            && filters["ancestor"].allow { ImageList.isImage(task.image, $0) }
            && filters["network"].allow { requested in
                networks(of: task).contains {
                    $0.name == requested || $0.id.description.hasPrefix(requested)
                }
            }
            && filters["volume"].allow { requested in
                mounts.contains { $0.source == requested || $0.target == requested }
            }
            && filters["publish"].allow { requested in
                container.hostPorts.contains { Self.isPort($0.publishedPort, $0, requested) }
            }
            && filters["expose"].allow { requested in
                container.hostPorts.contains { Self.isPort($0.targetPort, $0, requested) }
            }
    }

    private static func isPort(_ number: UInt32, _ port: PortConfig, _ requested: String) -> Bool {
        requested == "\(number)" || requested == "\(number)/\(port.transport.rawValue)"
    }

    private func networks(of task: SwarmTask) -> [Network] {
        task.networks.filter { !$0.addresses.isEmpty }
            .compactMap { engine.store.network($0.network) }
    }

    // MARK: - Rows

    private func row(_ container: TaskContainer, isCut: Bool) -> TemplateRow {
        let task = container.task
        let command = container.commandLine
        let mounts = container.spec.mounts.map { isCut ? $0.source.ellipsis(15) : $0.source }
        let locals = container.spec.mounts.count { $0.kind == .volume }
        return TemplateRow(
            "*formatter.ContainerContext",
            labels: container.labels,
            [
                "ID": .string(isCut ? container.id.short : container.id.description),
                "Names": .string(task.name),
                "Image": .string(isCut ? task.image.asShownImage : task.image),
                "Command": .string(goQuoted(isCut ? command.ellipsis(20) : command)),
                "CreatedAt": .string(
                    GoTime.text(engine.snapshot.wallTime(of: container.createdAt).wholeSeconds)
                ),
                "RunningFor": .string(engine.age(of: container.createdAt)),
                "Ports": .string(
                    ContainerPorts.text(container.hostPorts, exposed: exposed(by: container))
                ),
                "State": .string(container.state.rawValue),
                "Status": .string(container.statusText),
                "Size": "0B",
                "Labels": TemplateRow.text(of: container.labels),
                "Mounts": .string(mounts.joined(separator: ",")),
                "LocalVolumes": .string("\(locals)"),
                "Networks": .string(
                    networks(of: task).map(\.name).sorted().joined(separator: ",")
                ),
                "Platform": .null,
            ]
        )
    }

    /// Returns the ports that the image exposes but that are not published.
    private func exposed(by container: TaskContainer) -> [String] {
        guard container.state == .running else { return [] }
        let image = engine.machine?.images.first {
            ImageList.isImage($0.reference, container.task.image)
        }
        let published = Set(
            container.hostPorts.map { "\($0.targetPort)/\($0.transport.rawValue)" }
        )
        return (image?.exposedPorts ?? []).filter { !published.contains($0) }
    }
}

extension WallTime {
    fileprivate var wholeSeconds: WallTime {
        WallTime(nanoseconds: nanoseconds / 1_000_000_000 * 1_000_000_000)
    }
}
