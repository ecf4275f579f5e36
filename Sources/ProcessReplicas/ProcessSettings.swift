import Glibc

/// Where replicas that are processes live, and what they are given.
package struct ProcessSettings: Sendable {
    /// Records, logs and volumes; nobody else's folder, and only its owner may enter.
    package var folder: String
    /// A program that links `CReplicaShim`: this one, unless a test has another.
    package var shim = "/proc/self/exe"
    /// Where files are kept in memory; found if `nil`.
    package var memory: String?
    /// Where a replica runs whose service names no folder.
    package var workFolder: String
    /// Variables that every replica has, unless its service says otherwise.
    package var environment: [String: String]
    /// How long a log gets before it is begun anew; as much again is kept of the one before.
    package var logLimit: Int64 = 5 << 20
    /// The cgroup under which replicas get their own; found if `nil`, none if empty.
    package var cgroup: String?

    package init(
        folder: String,
        workFolder: String = "/",
        environment: [String: String] = Self.ownEnvironment
    ) {
        self.folder = folder
        self.workFolder = workFolder
        self.environment = environment
    }

    /// What programs need of this one's environment to be found and to speak the user's language.
    package static var ownEnvironment: [String: String] {
        let names = [
            "PATH", "HOME", "USER", "LOGNAME", "SHELL", "LANG", "LC_ALL", "TZ", "TMPDIR",
        ]
        var environment = ["PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]
        for name in names {
            if let value = getenv(name) { environment[name] = String(cString: value) }
        }
        return environment
    }
}
