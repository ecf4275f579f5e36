extension DockerExamples {
    /// Updates of the `plain` service in ``starts``.
    static let updatesOfPlain = #"""
        $ docker service update --image nginx:1.27 s
        {"TaskTemplate":{"ContainerSpec":{"Image":"nginx:1.27"}}}
        $ docker service update --image Nginx s
        ? the managers refuse it
        $ docker service update --args 'sleep 10 "a b"' s
        {"TaskTemplate":{"ContainerSpec":{"Args":["sleep","10","a b"]}}}
        $ docker service update --args "sleep 'x" s
        ! 125 invalid argument "sleep 'x" for "--args" flag: EOF found when expecting closing
           quote
        $ docker service update --replicas 3 s
        {"Mode":{"Replicated":{"Replicas":3}}}
        $ docker service update --replicas x s
        ! 125 invalid argument "x" for "--replicas" flag: strconv.ParseUint: parsing "x":
           invalid syntax
        $ docker service update --force s
        {"TaskTemplate":{"ForceUpdate":1}}
        $ docker service update --env-add A=1 --env-add B=2 s
        {"TaskTemplate":{"ContainerSpec":{"Env":["B=2","A=1"]}}}
        $ docker service update --label-add a=b --label-add tier s
        {"Labels":{"a":"b","tier":""}}
        $ docker service update --label-rm nothing s
        {}
        $ docker service update --container-label-add a=b s
        {"TaskTemplate":{"ContainerSpec":{"Labels":{"a":"b"}}}}
        $ docker service update --publish-add 8080:80 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-add published=8080,target=80,mode=host s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"host"}]}}
        $ docker service update --network-add front s
        {"TaskTemplate":{"Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw"}]}}
        $ docker service update --network-add nowhere s
        ! 1 Error response from daemon: network nowhere not found
        $ docker service update --network-rm front s
        {}
        $ docker service update --network-rm nowhere s
        ! 1 Error response from daemon: network nowhere not found
        $ docker service update --mount-add type=volume,source=data,target=/data s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data"}]}}}
        $ docker service update --mount-add src=a,dst=/data --mount-add src=b,dst=/data s
        ! 1 duplicate mount target
        $ docker service update --secret-add db-pass s
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"db-pass","UID":"0",
          "GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"}]}}}
        $ docker service update --secret-add unknown s
        ! 1 secret not found: unknown
        $ docker service update --config-add source=app,target=/etc/app.json s
        {"TaskTemplate":{"ContainerSpec":{"Configs":[{"File":{"Name":"/etc/app.json","UID":"0",
          "GID":"0","Mode":292},"ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service update --config-add unknown s
        ! 1 config not found: unknown
        $ docker service update --constraint-add node.role==worker s
        {"TaskTemplate":{"Placement":{"Constraints":["node.role==worker"]}}}
        $ docker service update --constraint-rm node.role==worker s
        {}
        $ docker service update --placement-pref-add spread=node.labels.zone s
        {"TaskTemplate":{"Placement":{"Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.
          zone"}}]}}}
        $ docker service update --limit-cpu 1 --limit-memory 100m --limit-pids 10 s
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":1000000000,"MemoryBytes":104857600,
          "Pids":10}}}}
        $ docker service update --limit-memory 0 s
        {}
        $ docker service update --reserve-cpu 0.1 --reserve-memory 10m s
        {"TaskTemplate":{"Resources":{"Reservations":{"NanoCPUs":100000000,
          "MemoryBytes":10485760}}}}
        $ docker service update --generic-resource-add gpu=1 s
        {"TaskTemplate":{"Resources":{"Reservations":{"GenericResources":[{"DiscreteResourceSpec
          ":{"Kind":"gpu","Value":1}}]}}}}
        $ docker service update --generic-resource-add gpu=red s
        ! 1 invalid generic-resource request `gpu=red`, Named Generic Resources is not
           supported for service create or update
        $ docker service update --generic-resource-rm gpu s
        ! 1 could not find generic-resource `gpu` to remove it
        $ docker service update --health-cmd 'curl -f localhost' --health-interval 5s
           --health-retries 2 --health-timeout 1s --health-start-period 9s s
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":["CMD-SHELL","curl -f
           localhost"],"Interval":5000000000,"Timeout":1000000000,"StartPeriod":9000000000,
          "Retries":2}}}}
        $ docker service update --health-start-interval 1s s
        {}
        $ docker service update --no-healthcheck s
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":["NONE"]}}}}
        $ docker service update --no-healthcheck --health-cmd x s
        ! 1 --no-healthcheck conflicts with --health-* options
        $ docker service update --restart-condition none s
        {"TaskTemplate":{"RestartPolicy":{"Condition":"none","Delay":5000000000,
          "MaxAttempts":0}}}
        $ docker service update --restart-delay 1s --restart-max-attempts 2 --restart-window 1m
           s
        {"TaskTemplate":{"RestartPolicy":{"Condition":"any","Delay":1000000000,"MaxAttempts":2,
          "Window":60000000000}}}
        $ docker service update --restart-condition never s
        ! 1 Error response from daemon: invalid RestartCondition: "never"
        $ docker service update --update-parallelism 2 --update-delay 1s s
        {"UpdateConfig":{"Parallelism":2,"Delay":1000000000,"FailureAction":"pause",
          "Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"}}
        $ docker service update --update-order start-first --update-failure-action rollback
           --update-monitor 1s --update-max-failure-ratio 0.5 s
        {"UpdateConfig":{"Parallelism":1,"FailureAction":"rollback","Monitor":1000000000,
          "MaxFailureRatio":0.5,"Order":"start-first"}}
        $ docker service update --update-order sideways s
        ! 1 Error response from daemon: unrecognized update order sideways
        $ docker service update --rollback-parallelism 2 --rollback-delay 1s --rollback-monitor
           2s --rollback-order start-first --rollback-failure-action continue
           --rollback-max-failure-ratio 0.1 s
        {"RollbackConfig":{"Parallelism":2,"Delay":1000000000,"FailureAction":"continue",
          "Monitor":2000000000,"MaxFailureRatio":0.1,"Order":"start-first"}}
        $ docker service update --endpoint-mode dnsrr s
        {"EndpointSpec":{"Mode":"dnsrr"}}
        $ docker service update --endpoint-mode DNSRR s
        {"EndpointSpec":{"Mode":"dnsrr"}}
        $ docker service update --endpoint-mode anycast s
        ! 1 Error response from daemon: invalid resolution mode: "anycast"
        $ docker service update --group-add docker --group-add adm s
        {"TaskTemplate":{"ContainerSpec":{"Groups":["adm","docker"]}}}
        $ docker service update --dns-add 1.1.1.1 --dns-search-add example.com --dns-option-add
           ndots:2 s
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Nameservers":["1.1.1.1"],
          "Search":["example.com"],"Options":["ndots:2"]}}}}
        $ docker service update --host-add db:10.0.0.5 s
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["10.0.0.5 db"]}}}
        $ docker service update --host-rm db s
        {}
        $ docker service update --log-driver json-file --log-opt max-size=1m s
        {"TaskTemplate":{"LogDriver":{"Name":"json-file","Options":{"max-size":"1m"}}}}
        $ docker service update --log-opt max-size=1m s
        {}
        $ docker service update --tty --read-only --init s
        {"TaskTemplate":{"ContainerSpec":{"TTY":true,"ReadOnly":true,"Init":true}}}
        $ docker service update --stop-signal SIGINT --stop-grace-period 3s s
        {"TaskTemplate":{"ContainerSpec":{"StopSignal":"SIGINT","StopGracePeriod":3000000000}}}
        $ docker service update --cap-add NET_ADMIN --cap-drop CHOWN s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["CAP_NET_ADMIN"],
          "CapabilityDrop":["CAP_CHOWN"]}}}
        $ docker service update --cap-add NET_ADMIN --cap-drop NET_ADMIN s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["CAP_NET_ADMIN"]}}}
        $ docker service update --ulimit-add nofile=1:2 --ulimit-add core=0 s
        {"TaskTemplate":{"ContainerSpec":{"Ulimits":[{"Name":"core","Hard":0,"Soft":0},
          {"Name":"nofile","Hard":2,"Soft":1}]}}}
        $ docker service update --sysctl-add net.core.somaxconn=1024 s
        {"TaskTemplate":{"ContainerSpec":{"Sysctls":{"net.core.somaxconn":"1024"}}}}
        $ docker service update --oom-score-adj 100 s
        {"TaskTemplate":{"ContainerSpec":{"OomScoreAdj":100}}}
        $ docker service update --replicas-max-per-node 2 s
        {"TaskTemplate":{"Placement":{"MaxReplicas":2}}}
        $ docker service update --max-concurrent 2 s
        {}
        $ docker service update --isolation process s
        {"TaskTemplate":{"ContainerSpec":{"Isolation":"process"}}}
        $ docker service update --isolation '' s
        {}
        $ docker service update --user 1000 --workdir /srv --hostname h s
        {"TaskTemplate":{"ContainerSpec":{"Hostname":"h","Dir":"/srv","User":"1000"}}}
        $ docker service update --entrypoint 'sh -c' s
        {"TaskTemplate":{"ContainerSpec":{"Command":["sh","-c"]}}}
        $ docker service update --credential-spec file://x s
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"File":"x"}}}}}
        $ docker service update --credential-spec config://app s
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Config":"ld1e82zu6a7u
          3am5nk5scw9rk"}},"Configs":[{"Runtime":{},"ConfigID":"ld1e82zu6a7u3am5nk5scw9rk",
          "ConfigName":"app"}]}}}
        $ docker service update --credential-spec '' s
        {}
        $ docker service update --with-registry-auth s
        {}
        $ docker service update --rollback --image x s
        ! 1 other flags may not be combined with --rollback
        $ docker service update --detach=false --quiet s
        {}
        """#
}
