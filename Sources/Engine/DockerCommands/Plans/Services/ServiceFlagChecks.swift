import SwarmModel

/// Validates the syntax of every structured flag before any other processing.
///
/// Docker reports an invalid value before it contacts the cluster. The grammar has already checked
/// numbers and durations.
struct ServiceFlagChecks {
    let flags: LineFlags
    let caller: CallerEnvironment

    func run() throws(DockerCommandError) {
        try lists()
        try amounts()
    }

    private func lists() throws(DockerCommandError) {
        for flag in ["publish", "publish-add", "publish-rm"] {
            _ = try flags.all(flag, PortFlag.read)
        }
        for flag in ["mount", "mount-add"] { _ = try flags.mounts(flag, in: caller) }
        for flag in ["network", "network-add"] { _ = try flags.all(flag, NetworkFlag.read) }
        for flag in ["secret", "secret-add"] { _ = try flags.all(flag, FileFlag.secret) }
        for flag in ["config", "config-add"] { _ = try flags.all(flag, FileFlag.config) }
        for flag in ["env", "env-add"] { _ = try flags.variables(flag, in: caller) }
        _ = try flags.variables("log-opt", in: caller)
        for flag in ["label", "label-add", "container-label", "container-label-add"] {
            _ = try flags.all(flag, KeyValueFlag.label)
        }
        for flag in ["placement-pref", "placement-pref-add", "placement-pref-rm"] {
            _ = try flags.all(flag, PreferenceFlag.read)
        }
        for flag in ["generic-resource", "generic-resource-add"] {
            _ = try flags.all(flag, GenericResourceFlag.check)
        }
        for flag in ["host", "host-add"] { _ = try flags.all(flag, AddressFlag.host) }
        for flag in ["dns", "dns-add"] { _ = try flags.all(flag, AddressFlag.address) }
        for flag in ["dns-search", "dns-search-add"] {
            _ = try flags.all(flag, AddressFlag.domain)
        }
        for flag in ["ulimit", "ulimit-add"] { _ = try flags.all(flag, LimitFlag.read) }
        for flag in ["args", "entrypoint"] { _ = try flags.all(flag, CommandLineSplitter.split) }
        _ = try flags.all("credential-spec", CredentialFlag.read)
    }

    private func amounts() throws(DockerCommandError) {
        for flag in ["limit-cpu", "reserve-cpu"] { _ = try flags.all(flag, CPUShare.nanoCPUs) }
        for flag in ["limit-memory", "reserve-memory"] {
            _ = try flags.all(flag, ByteSize.parse)
        }
    }
}

extension LineFlags {
    func mounts(
        _ flag: String,
        in caller: CallerEnvironment
    ) throws(DockerCommandError) -> [TypedMount] {
        try all(flag) { text throws(InvalidValue) in try MountFlag.read(text, in: caller.directory)
        }
    }

    func variables(
        _ flag: String,
        in caller: CallerEnvironment
    ) throws(DockerCommandError) -> [String] {
        try all(flag) { text throws(InvalidValue) in try KeyValueFlag.variable(text, in: caller) }
    }
}
