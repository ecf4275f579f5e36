import Basics
import SwarmModel

/// Reads a well-formed response of `GET /tasks` several times faster than ``EngineTask`` does.
///
/// Most of such a response repeats the same specs and networks, which this reader skips. It throws
/// for anything unusual, and the caller then falls back to ``EngineTask``.
enum TaskListReader {
    /// Returns a service's name and the spec that the JSON describes.
    typealias Lookup = (ServiceID, _ spec: ArraySlice<UInt8>) throws -> (String, Shared<TaskSpec>)

    /// Returns the tasks that belong to a service.
    ///
    /// A task that `known` returns with the listed version is not decoded again.
    static func tasks(
        in bytes: [UInt8],
        known: (TaskID) -> SwarmTask?,
        lookup: Lookup
    ) throws -> [SwarmTask] {
        var scanner = JSONScanner(bytes)
        var tasks: [SwarmTask] = []
        try scanner.elements { scanner in
            if let task = try task(&scanner, known, lookup) { tasks.append(task) }
        }
        try scanner.expectEnd()
        return tasks
    }

    private static func task(
        _ scanner: inout JSONScanner,
        _ known: (TaskID) -> SwarmTask?,
        _ lookup: Lookup
    ) throws -> SwarmTask? {
        var unchanged: SwarmTask?
        var (id, service, node): (TaskID?, ServiceID?, NodeID?)
        var meta = ObjectMeta(version: 0, createdAt: .zero, updatedAt: .zero)
        var json: ArraySlice<UInt8> = []
        var (slot, desired, iteration): (Int, TaskState?, UInt64?) = (0, nil, nil)
        var status = TaskStatus()
        var networks: [NetworkAttachment] = []
        var generics: [GenericResource] = []
        try scanner.members { key, value in
            switch key {
            case "ID": id = TaskID(try value.string())
            case "Version":
                meta.version = try index(&value)
                guard let task = id.flatMap(known), task.meta.version == meta.version else { break }
                unchanged = task
                try value.skipRemainingMembers()
            case "CreatedAt": meta.createdAt = try moment(&value)
            case "UpdatedAt": meta.updatedAt = try moment(&value)
            case "Spec": json = try value.skip()
            case "ServiceID": service = ServiceID(try value.string())
            case "Slot": slot = try value.integer()
            case "NodeID": node = NodeID(try value.string())
            case "Status": status = try self.status(&value)
            case "DesiredState": desired = TaskState(word: try value.string())
            case "NetworksAttachments":
                try value.elements { if let found = try attachment(&$0) { networks.append(found) } }
            case "GenericResources": generics = try value.decode()
            case "JobIteration": iteration = try index(&value)
            default: try value.skip()
            }
        }
        if let unchanged { return unchanged }
        guard let id else { throw JSONScanner.Mismatch() }
        guard let service else { return nil }
        let (name, spec) = try lookup(service, json)
        var milestones = TaskMilestones(created: meta.createdAt)
        milestones.record(status.state, at: status.timestamp)
        return SwarmTask(
            id: id,
            meta: meta,
            serviceID: service,
            serviceName: name,
            slot: slot,
            nodeID: node,
            spec: spec,
            specVersion: nil,
            status: status,
            desiredState: desired ?? .running,
            networks: networks,
            assignedGenericResources: generics,
            jobIteration: iteration,
            milestones: milestones
        )
    }

    private static func status(_ scanner: inout JSONScanner) throws -> TaskStatus {
        var status = TaskStatus()
        try scanner.members { key, value in
            switch key {
            case "Timestamp": status.timestamp = try moment(&value)
            case "State": status.state = TaskState(word: try value.string()) ?? .new
            case "Message": status.message = try value.string()
            case "Err": status.error = try value.string()
            case "ContainerStatus": status.container = try container(&value)
            case "PortStatus":
                try value.members { key, value in
                    guard key == "Ports" else { return _ = try value.skip() }
                    // Engines list each port twice, for IPv4 and IPv6.
                    for port in try value.decode() as [PortConfig]
                    where !status.hostPorts.contains(port) {
                        status.hostPorts.append(port)
                    }
                }
            default: try value.skip()
            }
        }
        return status
    }

    private static func container(_ scanner: inout JSONScanner) throws -> ContainerStatus? {
        var (id, pid, code): (ContainerID?, Int32, Int32) = (nil, 0, 0)
        try scanner.members { key, value in
            switch key {
            case "ContainerID": id = ContainerID(try value.string())
            case "PID": pid = try value.integer()
            case "ExitCode": code = try value.integer()
            default: try value.skip()
            }
        }
        return id.map { ContainerStatus(id: $0, pid: pid, exitCode: code) }
    }

    private static func attachment(_ scanner: inout JSONScanner) throws -> NetworkAttachment? {
        var network: NetworkID?
        var addresses: [String] = []
        try scanner.members { key, value in
            switch key {
            case "Network":
                try value.members { key, value in
                    if key == "ID" {
                        network = NetworkID(try value.string())
                    } else {
                        try value.skip()
                    }
                }
            case "Addresses": try value.elements { addresses.append(try $0.string()) }
            default: try value.skip()
            }
        }
        return network.map { NetworkAttachment(network: $0, addresses: addresses) }
    }

    /// Reads a version or a job iteration.
    private static func index(_ scanner: inout JSONScanner) throws -> UInt64 {
        var index: UInt64 = 0
        try scanner.members { key, value in
            if key == "Index" { index = try value.integer() } else { try value.skip() }
        }
        return index
    }

    private static func moment(_ scanner: inout JSONScanner) throws -> Moment {
        let text = try scanner.string()
        if let time = WallTime(rfc3339: text) { return .zero + (time - EngineMirror.epoch) }
        guard text == WallTime.zeroText else { throw JSONScanner.Mismatch() }
        return .zero
    }
}
