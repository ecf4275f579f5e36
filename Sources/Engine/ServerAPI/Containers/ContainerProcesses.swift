import Basics
package import ClusterSession
package import ContainerShell
package import SwarmModel
import SwarmStore

extension ContainerView {
    /// `GET /containers/ID/top`, which lists a simulated container's only process.
    ///
    /// - Throws: 409 if the container is not running.
    package func processes() throws(EngineError) -> JSONValue {
        guard isRunning else {
            throw EngineError(status: 409, message: "container \(id) is not running")
        }
        let started = view.snapshot.wallTime(of: startedAt ?? createdAt).rfc3339
        let time = started.split(separator: "T").last?.prefix(5) ?? ""
        return [
            "Titles": ["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"],
            "Processes": [
                [
                    .string(spec.user.isEmpty ? "root" : spec.user),
                    .string("\(task.status.container?.pid ?? 1)"), "1", "0", .string(String(time)),
                    "?", "00:00:00",
                    .string(commandLine.isEmpty ? "(the image's own command)" : commandLine),
                ]
            ],
        ]
    }

    /// Returns the settings for a command that runs in the container.
    package func setting(
        image: ImageInfo?,
        environment: [String] = [],
        user: String = "",
        directory: String = "",
        isTerminal: Bool = false
    ) -> ProcessSetting {
        ProcessSetting(
            hostname: hostname,
            environment: self.environment(image) + environment,
            directory: directory.isEmpty ? spec.directory : directory,
            user: user.isEmpty ? spec.user : user,
            addresses: task.networks.compactMap { $0.addresses.first },
            isTerminal: isTerminal,
            isFirst: false,
            firstCommand: commandLine
        )
    }

    /// The files that the container starts with: its image's files, plus its configs, secrets and
    /// `/etc/hosts`.
    package var files: FileTree {
        FileTree.container(
            of: task.image,
            spec,
            hostname: hostname,
            addresses: task.networks.compactMap { $0.addresses.first },
            at: view.snapshot.wallTime(of: startedAt ?? createdAt),
            config: { view.store.config($0)?.spec.data }
        )
    }
}
