/// A failure to cause in the lab, and what skep must report about it.
struct CausedFailure {
    /// The name of the service.
    let name: String
    /// The arguments of `docker service create`.
    let arguments: String
    /// A part of the output of `skep why`.
    let cause: String
    /// The node that runs the service, or `nil` if the arguments choose one.
    var node: String? = "w1"
    /// Commands that run first, on a manager and then in the node's directory on that node.
    var managerSetup = ""
    var nodeSetup = ""
    /// Commands that carry out skep's advice on the node.
    var nodeFix = ""
    /// The start of a command that skep must suggest, and that ends with the service's name.
    var suggestion: String?

    var isFixed: Bool { !nodeFix.isEmpty || suggestion != nil }
}

extension CausedFailure {
    static let all = images + mounts + networks + starts + exits + placements

    private static let web = "lab/web:1"

    private static let images = [
        Self(
            name: "no-image",
            arguments: "lab.invalid/web:1",
            cause: "the node could not pull the image"
        ),
        Self(
            name: "private-image",
            arguments: "localhost:5000/private:1",
            cause: "the node could not pull the image",
            nodeSetup: """
                htpasswd -Bbn lab secret >htpasswd
                echo '{version: 0.1, storage: {inmemory: {}}, http: {addr: "127.0.0.1:5000"},
                    auth: {htpasswd: {realm: lab, path: htpasswd}}}' >registry.yml
                setsid docker-registry serve registry.yml </dev/null >/dev/null 2>&1 &
                until echo secret | docker login -u lab --password-stdin localhost:5000; do sleep 0.1; done
                docker tag \(web) localhost:5000/private:1
                docker push localhost:5000/private:1
                docker rmi localhost:5000/private:1
                """,
            suggestion: "docker service update --with-registry-auth"
        ),
    ]

    private static let mounts = [
        Self(
            name: "full-disk",
            arguments: web,
            cause: "the node's disk is full",
            node: "w2",
            nodeSetup: """
                mount -t tmpfs -o size=1m tmpfs data/containers
                head -c 1048576 /dev/zero >data/containers/filler
                """,
            nodeFix: "rm data/containers/filler"
        ),
        Self(
            name: "bind-source",
            arguments: "--mount type=bind,src=/run/docker/files,dst=/data \(web)",
            cause: "the source of a bind mount does not exist",
            nodeFix: "mkdir /run/docker/files"
        ),
        Self(
            name: "volume-device",
            arguments:
                "--mount src=device,dst=/data,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/run/docker/device \(web)",
            cause: "the volume's device does not exist",
            nodeFix: "mkdir /run/docker/device"
        ),
        Self(
            name: "volume-type",
            arguments:
                "--mount src=type,dst=/data,volume-opt=type=nosuchfs,volume-opt=device=disk \(web)",
            cause: "kernel does not support the volume's file system type"
        ),
        Self(
            name: "volume-options",
            arguments:
                "--mount src=options,dst=/data,volume-opt=type=tmpfs,volume-opt=device=tmpfs,volume-opt=o=wrong \(web)",
            cause: "mount options are not supported"
        ),
        Self(
            name: "nfs-name",
            arguments:
                "--mount src=nfs,dst=/data,volume-opt=type=nfs,volume-opt=device=:/a,volume-opt=o=addr=nas.invalid \(web)",
            cause: "cannot resolve the host name of the volume's server"
        ),
        Self(
            name: "file-target",
            arguments: "--mount type=bind,src=/run/netns,dst=/bin/web \(web)",
            cause: "a mount puts a directory onto a file"
        ),
    ]

    private static let networks = [
        Self(
            name: "local-overlap",
            arguments: "--network clash --endpoint-mode dnsrr \(web)",
            cause: "overlaps another network on the node",
            managerSetup: "docker network create -d overlay --subnet 10.61.0.0/24 clash",
            nodeSetup: "docker network create --subnet 10.61.0.0/24 unused",
            nodeFix: "docker network rm unused"
        ),
        Self(
            name: "overlay-overlap",
            arguments: "--network second --endpoint-mode dnsrr \(web)",
            cause: "Swarm has not allocated network second",
            managerSetup: """
                docker network create -d overlay --subnet 10.62.0.0/24 first
                docker network create -d overlay --subnet 10.62.0.0/24 second
                """
        ),
        Self(
            name: "vxlan",
            arguments: "--network leftover --endpoint-mode dnsrr \(web)",
            cause: "a leftover VXLAN interface",
            managerSetup:
                "docker network create -d overlay -o com.docker.network.driver.overlay.vxlanid_list=5000 leftover",
            nodeSetup: "ip link add leftover type vxlan id 5000 dstport 4789",
            nodeFix: "ip link delete leftover"
        ),
        Self(
            name: "full-network",
            arguments: "--network small --endpoint-mode dnsrr --replicas 7 \(web)",
            cause: "network small has no free addresses",
            managerSetup: "docker network create -d overlay --subnet 10.63.0.0/29 small"
        ),
        Self(
            name: "host-port",
            arguments: "--publish mode=host,published=8099,target=80 \(web)",
            cause: "uses the published port on the node",
            nodeSetup: "docker run -d --name other -p 8099:80 \(web)",
            nodeFix: "docker rm -f other"
        ),
        Self(
            name: "ssh-port",
            arguments: "--publish 22:80 \(web)",
            cause: "publishes port 22/tcp, the default port of SSH",
            suggestion: "docker service update --publish-rm"
        ),
        Self(
            name: "swarm-port",
            arguments: "--publish 2377:80 \(web)",
            cause: "publishes port 2377/tcp",
            suggestion: "docker service update --publish-rm"
        ),
    ]

    private static let starts = [
        Self(
            name: "no-command",
            arguments: "\(web) absent",
            cause: "starts with absent, which the image does not have"
        ),
        Self(
            name: "not-executable",
            arguments: "\(web) /etc/passwd",
            cause: "the command is not executable"
        ),
        Self(
            name: "no-user",
            arguments: "--user absent \(web)",
            cause: "user or group does not exist in the image"
        ),
        Self(
            name: "cpu-limit",
            arguments: "--limit-cpu 900 \(web)",
            cause: "the CPU limit is outside the range"
        ),
        Self(
            name: "memory-limit",
            arguments: "--limit-memory 5m \(web)",
            cause: "the memory limit is too low"
        ),
        Self(
            name: "log-driver",
            arguments: "--log-driver syslog --log-opt syslog-address=tcp://127.0.0.1:1 \(web)",
            cause: "the logging driver could not start"
        ),
        Self(
            name: "exec-format",
            arguments: "--mount type=bind,src=/run/docker/bin,dst=/app \(web) /app/start",
            cause: "is a script without a #! line",
            nodeSetup:
                "mkdir /run/docker/bin; echo 'exec web' >/run/docker/bin/start; chmod +x /run/docker/bin/start",
            nodeFix: "sed -i '1i #!/bin/sh' /run/docker/bin/start"
        ),
        Self(
            name: "unknown",
            arguments: "--sysctl net.absent=1 \(web)",
            cause: "skep does not recognize this error; read Docker's log on w1"
        ),
    ]

    private static let exits = [
        Self(
            name: "exit-126",
            arguments: "\(web) sh -c /etc/passwd",
            cause: "a command in the container is not executable"
        ),
        Self(
            name: "exit-127",
            arguments: "\(web) sh -c absent",
            cause: "a command or shared library was not found"
        ),
        Self(
            name: "exit-139",
            arguments: "--init \(web) sh -c 'kill -SEGV $$'",
            cause: "segmentation fault"
        ),
        Self(
            name: "out-of-memory",
            arguments:
                "--limit-memory 16m \(web) sh -ec 'dd if=/dev/zero of=/dev/null bs=40M count=1; exec web'",
            cause: "it exceeded its memory limit",
            suggestion: "docker service update --limit-memory"
        ),
        Self(
            name: "permission",
            arguments: "--user 1000 \(web) touch /file",
            cause: "has no permission for a file"
        ),
        Self(name: "unhealthy", arguments: "lab/web:sick", cause: "its health check failed"),
    ]

    private static let placements = [
        Self(
            name: "constraint",
            arguments: "--constraint node.label.disk==ssd \(web)",
            cause: "has an unknown key",
            node: nil,
            managerSetup: "docker node update --label-add disk=ssd w1",
            suggestion: "docker service update --constraint-rm"
        )
    ]
}
