import Basics
package import SwarmModel
import SwarmStore

// Converts swarm-level requests into cluster commands.
extension EngineView {
    /// Returns the node that `POST /swarm/init` creates as the first manager.
    ///
    /// - Throws: 400 for an invalid address, or 503 if the machine is already in a swarm.
    package func firstNode(_ body: JSONValue) throws(EngineError) -> NewNode {
        try Self.checkAddress(body["AdvertiseAddr"]?.text ?? "")
        if isLocked { throw .locked }
        if node != nil { throw .alreadyInSwarm }
        try Self.checkNetworks(body)
        return NewNode(
            hostname: machine,
            role: .manager,
            availability: try Self.availability(body)
        )
    }

    /// - Throws: Docker's error for an invalid address pool, subnet size or port.
    private static func checkNetworks(_ body: JSONValue) throws(EngineError) {
        let size = body["SubnetSize"]?.integer ?? 0
        for pool in body["DefaultAddrPool"]?.elements.compactMap(\.text) ?? [] {
            let parts = pool.split(separator: "/", omittingEmptySubsequences: false)
            let numbers = parts[0].split(separator: ".", omittingEmptySubsequences: false)
            guard parts.count == 2, let length = Int(parts[1]), (0...32).contains(length),
                numbers.count == 4, numbers.allSatisfy({ UInt8($0) != nil })
            else {
                throw EngineError(status: 400, message: "invalid CIDR address: \(pool)")
            }
            let desired = size == 0 ? 24 : size
            guard desired <= 29 else {
                throw EngineError(status: 500, message: "subnet size is out of range: \(size)")
            }
            guard desired >= length else {
                throw EngineError(
                    status: 500,
                    message:
                        "invalid CIDR: \"\(pool)\". Subnet size is too small for pool: \(desired)"
                )
            }
        }
        let port = body["DataPathPort"]?.integer ?? 0
        guard port == 0 || (1_024...49_151).contains(port) else {
            throw EngineError(
                status: 500,
                message: "Datapath port number is not in valid range (1024-49151) : \(port)"
            )
        }
    }

    /// Returns the initial settings of a swarm.
    ///
    /// Zero or missing values keep their defaults.
    package func firstSpec(_ body: JSONValue) -> ClusterSpec {
        var spec = store.cluster.spec
        let desired = body["Spec"]
        if let name = desired?["Name"]?.text, !name.isEmpty { spec.name = name }
        for member in desired?["Labels"]?.members ?? [] {
            spec.labels[member.key] = member.value.text ?? ""
        }
        if let limit = desired?["Orchestration"]?["TaskHistoryRetentionLimit"]?.integer, limit != 0
        {
            spec.taskHistoryRetentionLimit = Int(limit)
        }
        if let period = desired?["Dispatcher"]?["HeartbeatPeriod"]?.integer, period > 0 {
            spec.heartbeatPeriod = Moment(nanoseconds: period)
        }
        if let expiry = desired?["CAConfig"]?["NodeCertExpiry"]?.integer, expiry > 0 {
            spec.certificateExpiry = Moment(nanoseconds: expiry)
        }
        if let rotations = desired?["CAConfig"]?["ForceRotate"]?.integer, rotations > 0 {
            spec.certificateRotations = UInt64(rotations)
        }
        let raft = desired?["Raft"]
        let interval = raft?["SnapshotInterval"]?.integer ?? 0
        if interval > 0 { spec.raft.snapshotInterval = UInt64(interval) }
        let kept = raft?["KeepOldSnapshots"]?.integer ?? 0
        if kept > 0 { spec.raft.keepOldSnapshots = UInt64(kept) }
        let slow = raft?["LogEntriesForSlowFollowers"]?.integer ?? 0
        if slow > 0 { spec.raft.slowFollowerEntries = UInt64(slow) }
        // An empty pool differs from a missing pool. Managers report their default pool only if it
        // is missing, and use the subnet size only if a pool is given.
        let pool = body["DefaultAddrPool"] ?? .null
        let subnets = pool.elements.compactMap(\.text)
        if !subnets.isEmpty { spec.defaultAddressPool = subnets }
        spec.tellsAddressPool = !subnets.isEmpty || pool == .null
        if pool != .null, let size = body["SubnetSize"]?.integer, size > 0 {
            spec.subnetSize = Int(size)
        }
        let port = body["DataPathPort"]?.integer ?? 0
        if port > 0 { spec.dataPathPort = UInt32(port) }
        spec.locksManagers =
            body["AutoLockManagers"]?.flag ?? false
            || desired?["EncryptionConfig"]?["AutoLockManagers"]?.flag ?? false
        return spec
    }

    /// Returns the command that joins this machine to the existing swarm.
    package func join(_ body: JSONValue) throws(EngineError) -> ClusterCommand {
        try Self.checkAddress(body["AdvertiseAddr"]?.text ?? "")
        if node != nil { throw .alreadyInSwarm }
        let token = body["JoinToken"]?.text ?? ""
        guard JoinToken(token) != nil else {
            throw EngineError(status: 500, message: "invalid join token")
        }
        let remote = body["RemoteAddrs"]?.elements.compactMap(\.text) ?? []
        if remote.isEmpty {
            throw EngineError(
                status: 400,
                message: "at least 1 RemoteAddr is required to join"
            )
        }
        let hosts = remote.map { Self.host(of: $0) }
        // Machines on the same network can also resolve each other by name.
        let manager = store.nodes.first {
            $0.manager != nil
                && (hosts.contains($0.status.address) || hosts.contains($0.description.hostname))
        }
        guard let manager else {
            throw EngineError(
                status: 500,
                message: "rpc error: code = Unavailable desc = connection error: desc = "
                    + "\"transport: Error while dialing: dial tcp \(remote[0]): connect: "
                    + "connection refused\""
            )
        }
        let node = NewNode(
            hostname: machine,
            role: .worker,
            availability: try Self.availability(body)
        )
        return .joinSwarm(node, token: token, via: manager.id)
    }

    private static func availability(_ body: JSONValue) throws(EngineError) -> NodeAvailability {
        let word = body["Availability"]?.text ?? ""
        if word.isEmpty { return .active }
        guard let availability = NodeAvailability(rawValue: word.lowercased()) else {
            throw EngineError(status: 400, message: "invalid Availability: \"\(word)\"")
        }
        return availability
    }

    private static func host(of address: String) -> String {
        let parts = address.split(separator: ":", omittingEmptySubsequences: false)
        return parts.count == 2 ? String(parts[0]) : address
    }

    /// Validates an advertise address.
    ///
    /// Docker also accepts interface names, but simulated machines have only `eth0`.
    private static func checkAddress(_ address: String) throws(EngineError) {
        if address.isEmpty { return }
        let parts = host(of: address).split(separator: ".", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt8($0) }
        if numbers.count == 4, parts.count == 4, numbers.contains(where: { $0 > 0 }) { return }
        if host(of: address) == "eth0" { return }
        throw EngineError(
            status: 400,
            message: "advertise address must be a non-zero IP address or network interface "
                + "(with optional port number)"
        )
    }
}
