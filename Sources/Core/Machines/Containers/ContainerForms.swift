package import SwarmModel

/// The API's `Config` and `HostConfig`, with every field that Docker reports.
package enum ContainerForms {
    /// The default `Config` of a container or an image.
    package static let config: JSONValue = [
        "Hostname": "", "Domainname": "", "User": "",
        "AttachStdin": false, "AttachStdout": false, "AttachStderr": false,
        "Tty": false, "OpenStdin": false, "StdinOnce": false,
        "Env": .null, "Cmd": .null, "Image": "", "Volumes": .null, "WorkingDir": "",
        "Entrypoint": .null,
        "OnBuild": .null, "Labels": .null,
    ]

    static let host: JSONValue = [
        "Binds": .null, "ContainerIDFile": "",
        "LogConfig": ["Type": "json-file", "Config": [:]],
        "NetworkMode": "default", "PortBindings": [:],
        "RestartPolicy": ["Name": "no", "MaximumRetryCount": 0],
        "AutoRemove": false, "VolumeDriver": "", "VolumesFrom": .null, "ConsoleSize": [0, 0],
        "CapAdd": .null, "CapDrop": .null, "CgroupnsMode": "private",
        "Dns": [], "DnsOptions": [], "DnsSearch": [], "ExtraHosts": .null, "GroupAdd": .null,
        "IpcMode": "private", "Cgroup": "", "Links": .null, "OomScoreAdj": 0, "PidMode": "",
        "Privileged": false, "PublishAllPorts": false, "ReadonlyRootfs": false,
        "SecurityOpt": .null, "UTSMode": "", "UsernsMode": "", "ShmSize": 67_108_864,
        "Runtime": "simulated", "Isolation": "",
        "CpuShares": 0, "Memory": 0, "NanoCpus": 0, "CgroupParent": "", "BlkioWeight": 0,
        "BlkioWeightDevice": [], "BlkioDeviceReadBps": [], "BlkioDeviceWriteBps": [],
        "BlkioDeviceReadIOps": [], "BlkioDeviceWriteIOps": [],
        "CpuPeriod": 0, "CpuQuota": 0, "CpuRealtimePeriod": 0, "CpuRealtimeRuntime": 0,
        "CpusetCpus": "", "CpusetMems": "", "Devices": [], "DeviceCgroupRules": .null,
        "DeviceRequests": .null, "MemoryReservation": 0, "MemorySwap": 0, "MemorySwappiness": .null,
        "OomKillDisable": false, "PidsLimit": .null, "Ulimits": [],
        "CpuCount": 0, "CpuPercent": 0, "IOMaximumIOps": 0, "IOMaximumBandwidth": 0,
        "MaskedPaths": [
            "/proc/asound", "/proc/acpi", "/proc/kcore", "/proc/keys", "/proc/latency_stats",
            "/proc/timer_list", "/proc/timer_stats", "/proc/sched_debug", "/proc/scsi",
            "/sys/firmware",
        ],
        "ReadonlyPaths": [
            "/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger",
        ],
    ]

    /// Returns a container's requested configuration, with unset values taken from its image.
    ///
    /// - Source: moby daemon/commit.go, `merge`.
    static func merged(_ own: JSONValue, into image: JSONValue) -> JSONValue {
        var config = own.filling(Self.config)
        for key in ["User", "WorkingDir", "StopSignal"] where own[key]?.isVoid ?? true {
            if let value = image[key], !value.isVoid { config[key] = value }
        }
        for key in ["ExposedPorts", "Labels", "Volumes"] {
            let added = (image[key]?.members ?? []).filter { own[key]?.exact($0.key) == nil }
            let all = (own[key]?.members ?? []) + added
            if !all.isEmpty { config[key] = .object(all) }
        }
        if config["Labels"] == .null { config["Labels"] = [:] }
        let environment = own["Env"]?.cellTexts ?? []
        let names = Set(environment.map { $0.prefix { $0 != "=" } })
        let inherited = (image["Env"]?.cellTexts ?? []).filter {
            !names.contains($0.prefix { $0 != "=" })
        }
        config["Env"] = JSONValue(environment + inherited)
        if own["Entrypoint"]?.isVoid ?? true {
            if own["Cmd"]?.isVoid ?? true { config["Cmd"] = image["Cmd"] ?? .null }
            // An empty list clears the image's entrypoint, and a missing value keeps it.
            if own["Entrypoint"] ?? .null == .null {
                config["Entrypoint"] = image["Entrypoint"] ?? .null
            }
        } else if own["Entrypoint"]?.cellTexts == [""] {
            config["Entrypoint"] = .null
        }
        // A string is treated as a list with one element.
        for key in ["Cmd", "Entrypoint"] {
            if let text = config[key]?.text { config[key] = text.isEmpty ? .null : [.string(text)] }
        }
        config["Healthcheck"] = health(own["Healthcheck"], image["Healthcheck"])
        return config
    }

    /// Merges health checks.
    ///
    /// Fields that the container does not set come from the image.
    private static func health(_ own: JSONValue?, _ image: JSONValue?) -> JSONValue? {
        guard let own, own != .null else { return image }
        guard let image, image != .null else { return own }
        var whole = own
        for member in image.members where own[member.key].map({ $0.isVoid || $0 == 0 }) ?? true {
            whole[member.key] = member.value
        }
        return whole
    }
}

extension JSONValue {
    func exact(_ key: String) -> JSONValue? { members.last { $0.key == key }?.value }
}
