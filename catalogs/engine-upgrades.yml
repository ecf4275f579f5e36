# Known Swarm problems in Docker Engine versions, for `skep upgrade plan`.
#
# A problem applies from the version in `from` up to, but not including, the version in `before`.
# Distributions backport fixes, so a patched package can differ.
updated: 2027-01-04
# The newest version whose release notes have been read.
newest: 29.10.1

problems:
  - from: 20.10.0
    before: 21.0.0
    problem: On VMware hosts with vmxnet3 adapters, overlay traffic can stop.
    advice: Run `ethtool -K INTERFACE tx-checksum-ip-generic off` on those hosts.
    source: https://github.com/moby/moby/issues/41775

  - from: 25.0.13
    before: 25.0.14
    problem: On Amazon Linux 2023, containers cannot communicate over overlay networks.
    advice: Choose another version. The report confirms that 25.0.8 works.
    source: https://github.com/moby/moby/issues/51341

  - from: 28.0.0
    before: 28.0.1
    problem: Published ports can stop working, because firewall rules are in the wrong order.
    advice: Choose 28.0.1 or later.
    source: https://github.com/moby/moby/pull/49538

  - from: 28.2.2
    before: 28.3.0
    problem: Some services do not resolve or cannot be reached from other nodes.
    advice: Choose 28.3.0 or later.
    source: https://github.com/moby/moby/issues/50129

  - from: 29.0.0
    problem: The engine rejects API versions before 1.40, which breaks clients such as Traefik before 2.11.31 and 3.6.1.
    advice: Upgrade Traefik and the other services that use the Docker API before you upgrade the engine.
    affects: docker-api
    source: https://github.com/traefik/traefik/issues/12253

  - from: 29.0.0
    before: 29.3.0
    problem: The engine also rejects API versions 1.40 to 1.43, which the clients of Docker 19.03 to 24 use.
    advice: Upgrade those clients first. Engines from 29.3.0 accept these API versions again, but no older ones.
    affects: docker-api
    source: https://github.com/traefik/traefik/issues/12253

  - from: 29.0.0
    problem: A new installation stores images in containerd's directory, not under `data-root`.
    advice: If you reinstall a node, check the free space in /var/lib/containerd.
    source: https://github.com/docker/docs/issues/23717

  - from: 29.0.0
    problem: After a pull timeout or a DNS failure, a task can stay in `preparing`, and Swarm neither pulls again nor fails the update.
    advice: Deploy with `--pull-first`, `--atomic` or a canary. To repair a service, run `skep restart`.
    source: Observed with 29.7.2. Earlier 29 releases were not tested.

  - from: 29.0.0
    before: 29.8.0
    problem: Service names can stay unresolvable after a short network partition.
    advice: Choose 29.8.0 or later. To repair a service, run `docker service update --force`.
    source: https://github.com/moby/moby/issues/53141

  - from: 29.6.0
    before: 29.7.0
    problem: If the registry denies a pull as unauthorized, the task is rejected even if the node already has the image.
    advice: Choose 29.7.0 or later. Otherwise, deploy private images with `--with-registry-auth` and a login that stays valid.
    source: https://github.com/moby/moby/pull/53212

  - before: 29.9.0
    problem: A restarted engine can drop out of the other nodes' service discovery.
    advice: Upgrade with `skep maintenance`, which checks service discovery after each node.
    source: https://github.com/moby/moby/pull/53688

  - before: 29.5.0
    problem: The Raft snapshots of a large swarm can be corrupted.
    advice: Choose 29.5.0 or later, and run `skep backup` first.
    source: https://github.com/moby/moby/pull/52441

  - from: 29.10.0
    problem: If daemon.json sets `insecure-registries`, a registry on a loopback address such as 127.0.0.1 needs TLS, unless it is in that list.
    advice: Add the registry's address to `insecure-registries` on every node before you upgrade.
    affects: loopback-registry
    source: https://github.com/moby/moby/pull/53868

  - before: 29.10.0
    problem: Each failed allocation on one network leaks a virtual IP on the service's other networks.
    advice: Choose 29.10.0 or later. `skep status --checks` reports networks that are nearly full.
    source: https://github.com/moby/moby/pull/54148

  - before: 29.10.0
    problem: Overlay networks may not recover from a partition after a manager was replaced at a new address.
    advice: Choose 29.10.0 or later.
    source: https://github.com/moby/moby/pull/53715

  - before: 29.10.0
    problem: With a host firewall such as ufw, a task cannot reach a published port at its own node's address.
    advice: Use the service's name on an overlay network, or choose 29.10.0 or later.
    source: https://github.com/moby/moby/pull/54006

  - before: 29.10.0
    problem: If the swarm's data path uses IPv6, the MTU of overlay networks is 20 bytes too large.
    advice: Choose 29.10.0 or later.
    source: https://github.com/moby/moby/pull/54067
