/// The schema of a service.
extension Record {
    static let service = Record(
        serviceFields.merging(ignoredServiceFields) { used, _ in used },
        composeOnly: [
            "annotations", "attach", "blkio_config", "cgroup", "cpu_count", "cpu_percent",
            "cpu_period", "cpu_rt_period", "cpu_rt_runtime", "cpus", "develop",
            "device_cgroup_rules",
            "dns_opt", "gpus", "group_add", "label_file", "mem_reservation", "mem_swappiness",
            "memswap", "models", "oom_kill_disable", "pids_limit", "platform", "post_start",
            "pre_stop", "profiles", "provider", "pull_policy", "pull_refresh_after", "runtime",
            "scale", "storage_opt", "use_api_socket", "uts",
        ],
        // These are Docker's exact messages, including the "yet".
        forbidden: [
            "extends": "Support for `extends` is not implemented yet.",
            "volume_driver": "Instead of setting the volume driver on the service, define a volume "
                + "using the top-level `volumes` option and specify the driver there.",
            "volumes_from": "To share a volume between services, define it using the top-level "
                + "`volumes` option and reference it from each service that shares it using the "
                + "service-level `volumes` option.",
            "cpu_quota": "Set resource limits using deploy.resources",
            "cpu_shares": "Set resource limits using deploy.resources",
            "cpuset": "Set resource limits using deploy.resources",
            "mem_limit": "Set resource limits using deploy.resources",
            "memswap_limit": "Set resource limits using deploy.resources",
        ]
    )

    private static let serviceFields: [String: SchemaField] = [
        "cap_add": SchemaField(.list(.text), merge: .unique(.whole)),
        "cap_drop": SchemaField(.list(.text), merge: .unique(.whole)),
        "command": SchemaField(.short(.arguments, .list(.text)), merge: .replace),
        "configs": SchemaField(
            .list(.short(.source, .record(fileReference))),
            merge: .unique(.target(directory: "/"))
        ),
        "credential_spec": SchemaField(
            .record(
                Record([
                    "config": SchemaField(.text), "file": SchemaField(.text),
                    "registry": SchemaField(.text),
                ])
            )
        ),
        "deploy": SchemaField(.record(DeployKey.all.record())),
        "dns": SchemaField(.short(.single, .list(.text)), merge: .unique(.whole)),
        "dns_search": SchemaField(.short(.single, .list(.text)), merge: .unique(.whole)),
        "entrypoint": SchemaField(.short(.arguments, .list(.text)), merge: .replace),
        "env_file": SchemaField(
            .short(.single, .list(.short(.path, .record(environmentFile)))),
            merge: .unique(.whole)
        ),
        "environment": SchemaField(.short(.pairs, .dictionary(.scalarOrNothing))),
        "extra_hosts": SchemaField(.short(.hosts, .list(.text)), merge: .unique(.whole)),
        "healthcheck": SchemaField(.record(healthcheck)),
        "hostname": SchemaField(.text),
        "image": SchemaField(.text),
        "init": SchemaField(.boolean),
        "isolation": SchemaField(.text),
        "labels": SchemaField(.short(.pairs, .dictionary(.scalarOrEmpty))),
        "logging": SchemaField(
            .record(
                Record([
                    "driver": SchemaField(.text),
                    "options": SchemaField(.dictionary(.scalarOrEmpty)),
                ])
            ),
            merge: .logging
        ),
        "networks": SchemaField(.short(.names, .dictionary(.record(attachment)))),
        "ports": SchemaField(.short(.ports, .list(.record(port))), merge: .unique(.port)),
        "read_only": SchemaField(.boolean),
        "secrets": SchemaField(
            .list(.short(.source, .record(fileReference))),
            merge: .unique(.target(directory: "/run/secrets/"))
        ),
        "stdin_open": SchemaField(.boolean),
        "stop_grace_period": SchemaField(.duration),
        "stop_signal": SchemaField(.text),
        "sysctls": SchemaField(.short(.pairs, .dictionary(.scalarOrEmpty))),
        "tty": SchemaField(.boolean),
        "ulimits": SchemaField(.dictionary(.short(.ulimit, .record(ulimit)))),
        "user": SchemaField(.text),
        "volumes": SchemaField(
            .list(.short(.volume, .record(mount))),
            merge: .unique(.target(directory: "/"))
        ),
        "working_dir": SchemaField(.text),
    ]

    /// Keys that are parsed, merged and rendered but have no effect in a swarm.
    ///
    /// The exception is `restart`, which Docker reports as unsupported but still uses as a
    /// fallback.
    private static let ignoredServiceFields: [String: SchemaField] = [
        "build": SchemaField(.short(.build, .anything), .unsupported),
        "cgroupns_mode": SchemaField(.text, .unsupported),
        "cgroup_parent": SchemaField(.text, .unsupported),
        "container_name": SchemaField(
            .text,
            .deprecated("Setting the container name is not supported.")
        ),
        "depends_on": SchemaField(
            .short(.keys, .list(.text)),
            merge: .unique(.whole),
            .withoutEffect
        ),
        "devices": SchemaField(.list(.text), merge: .unique(.whole), .unsupported),
        "domainname": SchemaField(.text, .unsupported),
        "expose": SchemaField(
            .list(.scalar),
            merge: .unique(.whole),
            .deprecated(
                "Exposing ports is unnecessary - services on the same network can access each "
                    + "other's containers on any port."
            )
        ),
        "external_links": SchemaField(.list(.text), .unsupported),
        "ipc": SchemaField(.text, .unsupported),
        "links": SchemaField(.list(.text), merge: .unique(.whole), .unsupported),
        "mac_address": SchemaField(.text, .unsupported),
        "network_mode": SchemaField(.text, .unsupported),
        "oom_score_adj": SchemaField(.integer(-1000...1000), .withoutEffect),
        "pid": SchemaField(.text, .unsupported),
        "privileged": SchemaField(.boolean, .unsupported),
        "restart": SchemaField(.text, .unsupported),
        "security_opt": SchemaField(.list(.text), .unsupported),
        "shm_size": SchemaField(.size, .unsupported),
        "tmpfs": SchemaField(.short(.single, .list(.text)), merge: .unique(.whole), .withoutEffect),
        "userns_mode": SchemaField(.text, .unsupported),
    ]

    private static let environmentFile = Record([
        "path": SchemaField(.text), "required": SchemaField(.boolean),
        "format": SchemaField(.choice(["raw"])),
    ])
}
