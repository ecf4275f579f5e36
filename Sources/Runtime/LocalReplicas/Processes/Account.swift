import Glibc
import SwarmModel

/// The account that a replica runs as, if its container specifies one.
struct Account: Equatable {
    var user: uid_t
    var group: gid_t
    var groups: [gid_t]
    /// The user name, or `nil` for a UID that has no user on this host.
    var name: String?
    var home: String?

    /// Returns the account that a container specifies, or `nil` if it specifies none.
    ///
    /// - Throws: an error if the user or group is unknown on this host, or if switching to it is
    ///   not permitted.
    static func of(_ container: ContainerSpec) throws(ReplicaError) -> Account? {
        if container.user.isEmpty, container.groups.isEmpty { return nil }
        let parts = container.user.split(separator: ":", maxSplits: 1).map(String.init)
        var account = try user(parts.first ?? "\(geteuid())")
        if parts.count > 1 { account.group = try group(parts[1]) }
        for name in container.groups { account.groups.append(try group(name)) }
        guard geteuid() == 0 || account.user == geteuid() && container.groups.isEmpty else {
            throw ReplicaError(
                "user \(container.user): only root can run a process as another user"
            )
        }
        return account
    }

    /// - Source: runc's messages, from moby/sys: user/user.go, `GetExecUser`.
    private static func user(_ text: String) throws(ReplicaError) -> Account {
        let number = uid_t(text)
        let found = if let number { getpwuid(number) } else { getpwnam(text) }
        guard let entry = found else {
            guard let number else {
                throw ReplicaError(
                    "unable to find user \(text): no matching entries in passwd file"
                )
            }
            return Account(user: number, group: 0, groups: [])
        }
        let name = String(cString: entry.pointee.pw_name)
        let (user, group) = (entry.pointee.pw_uid, entry.pointee.pw_gid)
        let home = String(cString: entry.pointee.pw_dir)
        var count: Int32 = 256
        var groups = [gid_t](repeating: 0, count: Int(count))
        if getgrouplist(name, group, &groups, &count) < 0 { count = 0 }
        return Account(
            user: user,
            group: group,
            groups: Array(groups.prefix(Int(count))),
            name: name,
            home: home
        )
    }

    private static func group(_ text: String) throws(ReplicaError) -> gid_t {
        if let number = gid_t(text) { return number }
        guard let entry = getgrnam(text) else {
            throw ReplicaError(
                "unable to find group \(text): no matching entries in group file"
            )
        }
        return entry.pointee.gr_gid
    }
}
