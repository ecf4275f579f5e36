import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// Builds the dialog that replaces a config or secret with a new one, because both are
    /// immutable.
    func rotateDataContents(_ rotation: DataRotation) -> DialogContent {
        let kind = rotation.kind.rawValue
        let users = rotation.users(in: store)
        var contents = DialogContent(
            title: "Rotate \(word: kind) \(rotation.name) to \(rotation.newName)",
            docker: .joining(
                [rotation.dockerCreation(in: store)] + users.map { rotation.docker(for: $0) },
                with: "; "
            ),
            verb: "Rotate"
        )
        contents.addLine(
            "\(rotation.newName) is created from the current content of \(rotation.path)."
        )
        for service in users {
            contents.addLine(
                "\(service.name) mounts it at the same path, and its tasks are replaced."
            )
            reportNextRun(of: service, &contents)
        }
        if users.count > 1 {
            contents.addLine(
                "The services are updated one at a time. The first one that fails is rolled back, and ends the rotation."
            )
        }
        let idle = users.filter { $0.spec.mode.replicas == 0 }.map(\.name)
        if !idle.isEmpty {
            contents.warn(
                "No task tests the new file in the services that are scaled to 0: \(Amount.list(idle))"
            )
        }
        if let stack = rotation.uploadingStack(in: store) {
            contents.suggestions.append(
                "docker stack deploy of \(stack) fails if this \(word: kind)'s source file has the new content. To deploy that content, set name: \(rotation.newName) for the \(word: kind) in the stack file."
            )
        }
        let jobs = rotation.skippedJobs(in: store)
        if !jobs.isEmpty { offer(jobs, in: rotation, &contents) }
        if users.isEmpty, jobs.isEmpty {
            contents.addLine("No service uses \(rotation.name).", .dim)
        }
        contents.addLine(
            "\(rotation.name) is kept for rollbacks. To remove it, run :rm \(kind) \(rotation.name).",
            .dim
        )
        if let rejection = NameRules.rejection(ofDataName: rotation.newName) {
            contents.rejection = LocalizedText(rejection.message)
        }
        let isTaken =
            rotation.kind == .secret
            ? store.secret(named: rotation.newName) != nil
            : store.config(named: rotation.newName) != nil
        if isTaken { contents.rejection = "\(word: kind) \(rotation.newName) already exists" }
        contents.action = action(of: rotation, updating: users)
        return contents
    }

    private func action(of rotation: DataRotation, updating users: [Service]) -> DialogAction {
        let plan = rotation.plan(updating: users, in: cluster.snapshot)
        var rotation = rotation
        rotation.accepted = plan.refusals.map(\.override)
        return DialogAction(
            RotateData(rotation),
            plan: plan,
            forecast: .script(RotationRun.dryRun(of: rotation))
        )
    }

    private func offer(
        _ jobs: [Service],
        in rotation: DataRotation,
        _ contents: inout DialogContent
    ) {
        let names = Amount.list(jobs.map(\.name))
        contents.addLine("Not updated, because an update would run them again: \(names)")
        var rerun = rotation
        rerun.rerunsJobs = true
        contents.offers = [
            DialogOffer(
                verb: "Include jobs",
                explanation: "Jobs and migrations get the new file too, and run again.",
                change: .rotateData(rerun)
            )
        ]
    }
}

extension DataRotation {
    /// Returns the stack whose deployments send the old object's data again.
    ///
    /// Swarm rejects such an update if the data has changed. An external object has no stack label,
    /// and a secret from a driver has no data.
    ///
    /// - Source: docker/cli `cli/command/stack/swarm/deploy_composefile.go`: `createSecrets` and `createConfigs`.
    fileprivate func uploadingStack(in store: Store) -> String? {
        guard kind == .secret else { return store.config(named: name)?.stack }
        return store.secret(named: name).flatMap { $0.spec.driver == nil ? $0.stack : nil }
    }

    /// Returns the Docker command that creates the new object.
    func dockerCreation(in store: Store) -> QuotedCommand {
        var flags: [QuotedCommand] = labels(in: store).sorted { $0.key < $1.key }.map {
            "--label \($0.key + "=" + $0.value)"
        }
        if let driver = templating(in: store) { flags.append("--template-driver \(driver.name)") }
        return .joining(["docker \(kind.rawValue) create"] + flags + ["\(newName) \(path)"])
    }

    /// Returns the Docker command that switches a service from the old object to the new one.
    func docker(for service: Service) -> QuotedCommand {
        let container = service.spec.task.container
        let files =
            kind == .secret
            ? container.secrets.filter { replaces($0.name) }.compactMap(\.file)
            : container.configs.filter { replaces($0.name) }.compactMap(\.file)
        let additions = files.map { file -> QuotedCommand in
            let mode = String(file.mode, radix: 8)
            let fields =
                "source=\(newName),target=\(file.name),uid=\(file.uid),gid=\(file.gid),mode=0\(mode)"
            return "--\(kind.rawValue)-add \(fields)"
        }
        let removals: [QuotedCommand] = oldNames(in: service.spec).map {
            "--\(kind.rawValue)-rm \($0)"
        }
        return .joining(["docker service update"] + removals + additions + ["\(service.name)"])
    }
}
