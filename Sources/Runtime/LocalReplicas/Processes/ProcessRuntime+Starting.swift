import Basics
import Glibc
import Replicas
import SwarmModel

extension ProcessRuntime {
    /// Prepares a replica for starting and returns whether that succeeded.
    func make(_ replica: Replica) -> Bool {
        let container = replica.container
        do throws(ReplicaError) {
            guard !(container.command + container.args).isEmpty else {
                throw ReplicaError(
                    "\(replica.name) has no command: a replica that runs as a process does "
                        + "not use the image, so set a command on the service"
                )
            }
            let directory = directory(of: replica.task)
            let seed = replica.task.seed
            let home = try addressAllocator.home(on: replica.node, ports: replica.ports, seed: seed)
            do throws(ReplicaError) {
                try Mounts.make(directory.workPath, for: try furnish(replica).account)
                try directory.make(home)
            } catch {
                addressAllocator.forget(home)
                clear(replica.task)
                throw error
            }
            localReplicas[replica.task] = LocalReplica(directory: directory, home: home)
            return true
        } catch {
            announce(replica.task, .refused(error.message))
            return false
        }
    }

    /// Starts a replica that is ready.
    ///
    /// For a replica that is already running, resumes its health check.
    func start(_ replica: Replica) {
        let task = replica.task
        if localReplicas[task]?.desired == nil { localReplicas[task]?.desired = replica }
        if case .running = localReplicas[task]?.stage { return watchHealth(of: replica) }
        guard var localReplica = localReplicas[task], localReplica.stage == .ready else { return }
        do throws(ReplicaError) {
            let order = try order(for: replica, in: localReplica)
            let pipe = try localReplica.listen(events, as: task)
            defer { close(pipe) }
            localReplica.shim = try order.start(settings.shim, output: pipe)
            localReplica.stage = .starting
            localReplicas[task] = localReplica
        } catch {
            localReplica.watch?.end()
            localReplica.watch = nil
            localReplicas[task] = localReplica
            announce(task, .refused(error.message))
        }
    }

    func directory(of task: TaskID) -> ReplicaDirectory {
        ReplicaDirectory(path: "\(settings.directory)/replicas/\(task)")
    }

    func volumes(of node: String) -> String {
        "\(settings.directory)/volumes/" + node.split(separator: "/").joined(separator: "_")
    }

    /// Removes a replica's in-memory files and cgroup, but keeps its state directory.
    func clear(_ task: TaskID) {
        if let memory { Files.remove("\(memory)/\(task)") }
        groups?.remove(task)
    }

    /// The account, files and directories that a replica gets on this host.
    private struct ReplicaHostSetup {
        var account: Account?
        var files: MemoryDirectory?
        var directories: [MountedDirectory]
    }

    /// Creates a replica's files and directories, unless they already exist.
    private func furnish(_ replica: Replica) throws(ReplicaError) -> ReplicaHostSetup {
        let account = try Account.of(replica.container)
        let mounts = replica.container.mounts
        var files: MemoryDirectory?
        if !replica.files.isEmpty || mounts.contains(where: { $0.kind == .tmpfs }) {
            guard let memory else {
                throw ReplicaError(
                    "this host has no in-memory directory for secrets and configs"
                )
            }
            let directory = MemoryDirectory(path: "\(memory)/\(replica.task)")
            try directory.fill(replica.files, for: account)
            files = directory
        }
        let locations = Mounts(
            volumes: volumes(of: replica.node),
            own: directory(of: replica.task).path + "/volumes",
            memory: files
        )
        let directories = try locations.prepare(mounts, for: account)
        return ReplicaHostSetup(account: account, files: files, directories: directories)
    }

    private func order(for replica: Replica, in localReplica: LocalReplica) throws(ReplicaError)
        -> ShimRequest
    {
        let container = replica.container
        let furniture = try furnish(replica)
        let arguments = container.command + container.args
        var order = command(arguments, of: replica, in: localReplica, with: furniture)
        order.add("folder", localReplica.directory.path)
        order.add("log", settings.logLimit)
        order.add("oom", container.oomScoreAdjustment)
        if let memory { order.add("files", "\(memory)/\(replica.task)") }
        for limit in container.ulimits { try order.add(limit) }
        for directory in furniture.directories {
            order.show(directory.path, at: directory.target, readOnly: directory.readOnly)
        }
        for file in replica.files {
            guard let location = try furniture.files?.location(of: file.path) else { continue }
            order.show(location, at: file.path, readOnly: true)
        }
        try limit(replica, in: localReplica)
        return order
    }

    /// Creates the cgroup that enforces a replica's limits, and logs the limits that cannot be
    /// enforced.
    private func limit(_ replica: Replica, in localReplica: LocalReplica) throws(ReplicaError) {
        let limits = replica.resources
        let unheld =
            try groups?.make(replica.task, limits) ?? ControlGroups.settings(limits).map(\.text)
        guard !unheld.isEmpty else { return }
        let names = unheld.joined(separator: ", ")
        localReplica.directory.note("skep: cannot enforce this replica's limits on \(names)")
    }

    /// Builds the request that makes a supervisor process (shim) run a health check in the
    /// replica's environment.
    func check(
        _ arguments: [String],
        of replica: Replica,
        in localReplica: LocalReplica,
        pid: Int32
    )
        throws(ReplicaError) -> ShimRequest
    {
        var order = command(arguments, of: replica, in: localReplica, with: try furnish(replica))
        order.add("beside", pid)
        return order
    }

    private func command(
        _ arguments: [String],
        of replica: Replica,
        in localReplica: LocalReplica,
        with furniture: ReplicaHostSetup
    ) -> ShimRequest {
        let environment = ReplicaEnvironment(
            common: settings.environment,
            home: localReplica.home,
            account: furniture.account,
            files: furniture.files?.path,
            directories: furniture.directories
        )
        var order = ShimRequest()
        order.add("word", each: arguments)
        order.add("environment", each: environment.variables(for: replica))
        let directory = replica.container.directory
        let location = directory.isEmpty ? "" : "/" + directory
        // A replica that an earlier release created runs in a shared directory.
        let own = localReplica.directory.workPath
        let work = Files.isDirectory(own) ? own : settings.directory + "/work"
        order.add("directory", directory.hasPrefix("/") ? directory : work + location)
        if let account = furniture.account { order.add(account) }
        if let groups { order.add("cgroup", groups.location(of: replica.task)) }
        return order
    }
}
