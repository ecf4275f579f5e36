extension DockerExamples {
    /// Service creations, as differences from ``plainService``.
    static let serviceCreations2 = #"""
        $ docker service create --name s --restart-max-attempts -1 nginx
        ! 125 invalid argument "-1" for "--restart-max-attempts" flag: strconv.ParseUint:
           parsing "-1": invalid syntax
        $ docker service create --name s --update-parallelism 2 --update-delay 10s
           --update-monitor 20s --update-failure-action rollback --update-max-failure-ratio
           0.25 --update-order start-first nginx
        {"UpdateConfig":{"Parallelism":2,"Delay":10000000000,"FailureAction":"rollback",
          "Monitor":20000000000,"MaxFailureRatio":0.25,"Order":"start-first"}}
        $ docker service create --name s --update-delay 10 nginx
        ! 125 invalid argument "10" for "--update-delay" flag: time: missing unit in duration
           "10"
        $ docker service create --name s --update-order sideways nginx
        ! 1 Error response from daemon: unrecognized update order sideways
        $ docker service create --name s --update-failure-action panic nginx
        ! 1 Error response from daemon: unrecognized update failure action panic
        $ docker service create --name s --update-max-failure-ratio lots nginx
        ! 125 invalid argument "lots" for "--update-max-failure-ratio" flag:
           strconv.ParseFloat: parsing "lots": invalid syntax
        $ docker service create --name s --update-parallelism -1 nginx
        ! 125 invalid argument "-1" for "--update-parallelism" flag: strconv.ParseUint: parsing
           "-1": invalid syntax
        $ docker service create --name s --rollback-parallelism 0 --rollback-delay 1s
           --rollback-monitor 3s --rollback-failure-action continue
           --rollback-max-failure-ratio .5 --rollback-order start-first nginx
        {"RollbackConfig":{"Parallelism":0,"Delay":1000000000,"FailureAction":"continue",
          "Monitor":3000000000,"MaxFailureRatio":0.5,"Order":"start-first"}}
        $ docker service create --name s --rollback-order stop-first nginx
        {"RollbackConfig":{"Parallelism":1,"FailureAction":"pause","Monitor":5000000000,
          "MaxFailureRatio":0,"Order":"stop-first"}}
        $ docker service create --name s --ulimit nofile=1024:2048 --ulimit nproc=64 nginx
        {"TaskTemplate":{"ContainerSpec":{"Ulimits":[{"Name":"nofile","Hard":2048,"Soft":1024},
          {"Name":"nproc","Hard":64,"Soft":64}]}}}
        $ docker service create --name s --ulimit nofile nginx
        ! 125 invalid argument "nofile" for "--ulimit" flag: invalid ulimit argument: nofile
        $ docker service create --name s --ulimit files=1 nginx
        ! 125 invalid argument "files=1" for "--ulimit" flag: invalid ulimit type: files
        $ docker service create --name s --ulimit nofile=5:4 nginx
        ! 125 invalid argument "nofile=5:4" for "--ulimit" flag: ulimit soft limit must be less
           than or equal to hard limit: 5 > 4
        $ docker service create --name s --ulimit nofile=-1:4 nginx
        ! 125 invalid argument "nofile=-1:4" for "--ulimit" flag: ulimit soft limit must be
           less than or equal to hard limit: soft: -1 (unlimited), hard: 4
        $ docker service create --name s --ulimit nofile=1:2:3 nginx
        ! 125 invalid argument "nofile=1:2:3" for "--ulimit" flag: too many limit value
           arguments - 1:2:3, can only have up to two, `soft[:hard]`
        $ docker service create --name s --ulimit nofile=x nginx
        ! 125 invalid argument "nofile=x" for "--ulimit" flag: strconv.ParseInt: parsing "x":
           invalid syntax
        $ docker service create --name s --sysctl net.core.somaxconn=1024 --sysctl
           net.ipv4.ip_forward=1 nginx
        {"TaskTemplate":{"ContainerSpec":{"Sysctls":{"net.core.somaxconn":"1024",
          "net.ipv4.ip_forward":"1"}}}}
        $ docker service create --name s --cap-add net_admin --cap-add CAP_SYS_TIME --cap-drop
           chown --cap-drop NET_ADMIN nginx
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["CAP_NET_ADMIN","CAP_SYS_TIME"],
          "CapabilityDrop":["CAP_CHOWN"]}}}
        $ docker service create --name s --cap-drop all --cap-add chown nginx
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["CAP_CHOWN"],
          "CapabilityDrop":["ALL"]}}}
        $ docker service create --name s --cap-add all --cap-add chown nginx
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["ALL"]}}}
        $ docker service create --name s --host db:10.0.0.5 --host v6=[::1] nginx
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["10.0.0.5 db","::1 v6"]}}}
        $ docker service create --name s --host db nginx
        ! 125 invalid argument "db" for "--host" flag: bad format for add-host: "db"
        $ docker service create --name s --host db:here nginx
        ! 125 invalid argument "db:here" for "--host" flag: invalid IP address in add-host:
           "here"
        $ docker service create --name s --host db:host-gateway nginx
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["host-gateway db"]}}}
        $ docker service create --name s --dns 1.1.1.1 --dns-search example.com --dns-option
           ndots:2 nginx
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Nameservers":["1.1.1.1"],
          "Search":["example.com"],"Options":["ndots:2"]}}}}
        $ docker service create --name s --dns one nginx
        ! 125 invalid argument "one" for "--dns" flag: IP address is not correctly formatted:
           one
        $ docker service create --name s --dns-search 1.1 nginx
        ! 125 invalid argument "1.1" for "--dns-search" flag: 1.1 is not a valid domain
        $ docker service create --name s --dns-search . nginx
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Search":["."]}}}}
        $ docker service create --name s -u 1000:1000 --group docker --group 33 -w /srv
           --hostname '{{.Node.Hostname}}' nginx
        {"TaskTemplate":{"ContainerSpec":{"Hostname":"{{.Node.Hostname}}","Dir":"/srv",
          "User":"1000:1000","Groups":["docker","33"]}}}
        $ docker service create --name s --init --read-only -t --stop-signal SIGQUIT
           --stop-grace-period 1m30s nginx
        {"TaskTemplate":{"ContainerSpec":{"StopSignal":"SIGQUIT","TTY":true,"ReadOnly":true,
          "Init":true,"StopGracePeriod":90000000000}}}
        $ docker service create --name s --init=false nginx
        {}
        $ docker service create --name s --stop-grace-period 90 nginx
        ! 125 invalid argument "90" for "--stop-grace-period" flag: time: missing unit in
           duration "90"
        $ docker service create --name s --log-driver json-file --log-opt max-size=10m
           --log-opt max-file=3 nginx
        {"TaskTemplate":{"LogDriver":{"Name":"json-file","Options":{"max-file":"3",
          "max-size":"10m"}}}}
        $ docker service create --name s --log-opt max-size=10m nginx
        {}
        $ docker service create --name s --entrypoint 'sh -c "echo hi"' nginx a 'b c'
        {"TaskTemplate":{"ContainerSpec":{"Command":["sh","-c","echo hi"],"Args":["a","b c"]}}}
        $ docker service create --name s --entrypoint 'sh -c "echo' nginx
        ! 125 invalid argument "sh -c \"echo" for "--entrypoint" flag: EOF found when expecting
           closing quote
        $ docker service create --name s --endpoint-mode dnsrr nginx
        {"EndpointSpec":{"Mode":"dnsrr"}}
        $ docker service create --name s --endpoint-mode DNSRR nginx
        {"EndpointSpec":{"Mode":"dnsrr"}}
        $ docker service create --name s --endpoint-mode anycast nginx
        ! 1 Error response from daemon: invalid resolution mode: "anycast"
        $ docker service create --name s --isolation process nginx
        {"TaskTemplate":{"ContainerSpec":{"Isolation":"process"}}}
        $ docker service create --name s --isolation hyperv nginx
        {"TaskTemplate":{"ContainerSpec":{"Isolation":"hyperv"}}}
        $ docker service create --name s --credential-spec file://spec.json nginx
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"File":"spec.json"}}}}
          }
        $ docker service create --name s --credential-spec registry://spec nginx
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Registry":"spec"}}}}}
        $ docker service create --name s --credential-spec config://app nginx
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Config":"ld1e82zu6a7u
          3am5nk5scw9rk"}},"Configs":[{"Runtime":{},"ConfigID":"ld1e82zu6a7u3am5nk5scw9rk",
          "ConfigName":"app"}]}}}
        $ docker service create --name s --credential-spec config://app --config app nginx
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Config":"ld1e82zu6a7u
          3am5nk5scw9rk"}},"Configs":[{"File":{"Name":"app","UID":"0","GID":"0","Mode":292},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"},{"Runtime":{},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service create --name s --credential-spec config://unknown nginx
        ! 1 config not found: unknown
        $ docker service create --name s --credential-spec spec.json nginx
        ! 125 invalid argument "spec.json" for "--credential-spec" flag: invalid credential
           spec: value must be prefixed with "config://", "file://", or "registry://"
        $ docker service create --name s --oom-score-adj -500 nginx
        {"TaskTemplate":{"ContainerSpec":{"OomScoreAdj":-500}}}
        $ docker service create --name s --oom-score-adj 1e3 nginx
        ! 125 invalid argument "1e3" for "--oom-score-adj" flag: strconv.ParseInt: parsing
           "1e3": invalid syntax
        $ docker service create --name s --with-registry-auth nginx
        {}
        $ docker service create --name s --quiet nginx
        {}
        $ docker service create --name s Nginx
        ? the managers refuse it
        $ docker service create --name s
           registry.example:5000/a/b@sha256:0123456789012345678901234567890123456789012345678901
          234567890123
        {"TaskTemplate":{"ContainerSpec":{"Image":"registry.example:5000/a/b@sha256:012345678901
          2345678901234567890123456789012345678901234567890123"}}}
        $ docker service create --name s --network host nginx
        {"TaskTemplate":{"Networks":[{"Target":"4d396xehhr7xi4ubnhdyqk4jc"}]}}
        $ docker service create --name s --network fro nginx
        ! 1 Error response from daemon: network fro not found
        $ docker service create --name s --network '' nginx
        ! 1 invalid network name or ID: value is empty
        $ docker service create --name s --mount '' nginx
        ! 125 invalid argument "" for "--mount" flag: EOF
        $ docker service create --name s -p '' nginx
        ! 125 invalid argument "" for "-p, --publish" flag: no port specified: <empty>
        $ docker service create --name s --limit-memory '' nginx
        ! 125 invalid argument "" for "--limit-memory" flag: invalid size: ''
        $ docker service create --name s --limit-memory 1..5m nginx
        ! 125 invalid argument "1..5m" for "--limit-memory" flag: strconv.ParseFloat: parsing
           "1..5": invalid syntax
        $ docker service create --name s --limit-memory -5m nginx
        ! 125 invalid argument "-5m" for "--limit-memory" flag: invalid size: '-5m'
        $ docker service create --name s --limit-memory 1e400 nginx
        ! 125 invalid argument "1e400" for "--limit-memory" flag: strconv.ParseFloat: parsing
           "1e400": value out of range
        $ docker service create --name s --limit-memory '1 g' nginx
        {"TaskTemplate":{"Resources":{"Limits":{"MemoryBytes":1073741824}}}}
        $ docker service create --name s --limit-memory 1GiB nginx
        {"TaskTemplate":{"Resources":{"Limits":{"MemoryBytes":1073741824}}}}
        $ docker service create --name s --limit-memory 1gibi nginx
        ! 125 invalid argument "1gibi" for "--limit-memory" flag: invalid suffix: 'gibi'
        $ docker service create --name s --limit-cpu '' nginx
        ! 125 invalid argument "" for "--limit-cpu" flag: failed to parse  as a rational number
        $ docker service create --name s --limit-cpu 0.0000000001 nginx
        ! 125 invalid argument "0.0000000001" for "--limit-cpu" flag: value is too precise
        $ docker service create --name s --update-delay 1x nginx
        ! 125 invalid argument "1x" for "--update-delay" flag: time: unknown unit "x" in
           duration "1x"
        $ docker service create --name s --update-delay 1.x nginx
        ! 125 invalid argument "1.x" for "--update-delay" flag: time: unknown unit "x" in
           duration "1.x"
        $ docker service create --name s --update-delay 1m5 nginx
        ! 125 invalid argument "1m5" for "--update-delay" flag: time: missing unit in duration
           "1m5"
        $ docker service create --name s --update-delay '' nginx
        ! 125 invalid argument "" for "--update-delay" flag: time: invalid duration ""
        $ docker service create --name s --update-delay 1h2m3.5s nginx
        {"UpdateConfig":{"Parallelism":1,"Delay":3723500000000,"FailureAction":"pause",
          "Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"}}
        $ docker service create --name s --replicas 99999999999999999999 nginx
        ! 125 invalid argument "99999999999999999999" for "--replicas" flag: strconv.ParseUint:
           parsing "99999999999999999999": value out of range
        $ docker service create --name s --replicas 1_000 nginx
        {"Mode":{"Replicated":{"Replicas":1000}}}
        $ docker service create --name s --replicas 010 nginx
        {"Mode":{"Replicated":{"Replicas":8}}}
        $ docker service create --name s --oom-score-adj -0x10 nginx
        {"TaskTemplate":{"ContainerSpec":{"OomScoreAdj":-16}}}
        $ docker service create --name s -p 80-81 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishMode":"ingress"},
          {"Protocol":"tcp","TargetPort":81,"PublishMode":"ingress"}]}}
        $ docker service create --name s -p 8081-8080:80 nginx
        ! 125 invalid argument "8081-8080:80" for "-p, --publish" flag: invalid hostPort:
           8081-8080
        $ docker service create --name s -p [::1]:80:80 nginx
        ! 125 invalid argument "[::1]:80:80" for "-p, --publish" flag: hostip is not supported
        $ docker service create --name s -p 80/ nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishMode":"ingress"}]}}
        $ docker service create --name s -p 80/UDP nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"udp","TargetPort":80,"PublishMode":"ingress"}]}}
        $ docker service create --name s --entrypoint 'a\ b "c d" e#f #g' nginx
        {"TaskTemplate":{"ContainerSpec":{"Command":["a b","c d","e#f"]}}}
        $ docker service create --name s --secret '"db-pass"' nginx
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"db-pass","UID":"0",
          "GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"}]}}}
        $ docker service create --name s --secret 'a"b' nginx
        ! 125 invalid argument "a\"b" for "--secret" flag: parse error on line 1, column 2:
           bare " in non-quoted-field
        $ docker service create --name s --mount 'type=volume,"src=a"b,dst=/x' nginx
        ! 125 invalid argument "type=volume,\"src=a\"b,dst=/x" for "--mount" flag: parse error
           on line 1, column 19: extraneous or missing " in quoted-field
        $ docker service create --name s --dns ::FFFF:1.2.3.4 --dns 2001:DB8::0:1 nginx
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Nameservers":["1.2.3.4",
          "2001:db8::1"]}}}}
        $ docker service create --name s --dns-search example.com. nginx
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Search":["example.com"]}}}}
        $ docker service create --name s --dns-search -a.com nginx
        ! 125 invalid argument "-a.com" for "--dns-search" flag: -a.com is not a valid domain
        $ docker service create --name s --tty=false --read-only=true nginx
        {"TaskTemplate":{"ContainerSpec":{"ReadOnly":true}}}
        """#
}
