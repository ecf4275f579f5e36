/// Commands and the results of running them with Docker 28.2 against a cluster.
///
/// Each command is followed by the change to the stored spec as a JSON merge patch, by `!` with
/// Docker's exit code and error, or by `?` if the managers reject it. A line indented by two spaces
/// continues the previous line.
enum DockerExamples {
    /// The spec of `docker service create --name s nginx`.
    static let plainService = #"""
        {"Name":"s","Labels":{},"TaskTemplate":{"ContainerSpec":{"Image":"nginx:latest",
          "Init":false,"DNSConfig":{},"Isolation":"default"},"Resources":{"Limits":{},
          "Reservations":{}},"Placement":{},"ForceUpdate":0,"Runtime":"container"},
          "Mode":{"Replicated":{"Replicas":1}},"EndpointSpec":{"Mode":"vip"}}
        """#

    /// The initial services for the update examples, with the commands that created them.
    static let starts = #"""
        $ plain docker service create --name s nginx
        {}
        $ full docker service create --name s --replicas 2 -e A=1 -e B=2 -e C=3 -l a=1 -l b=2
           --container-label c=3 --container-label d=4 -p 8080:80 -p 9090:90/udp --publish
           published=7070,target=70,mode=host --network front --mount type=bind,src=/etc,
          dst=/mnt,ro --mount src=data,dst=/data --secret db-pass --secret token --config app
           --constraint node.role==worker --constraint node.id!=x --placement-pref
           spread=node.labels.zone --placement-pref spread=node.labels.rack --limit-cpu 1
           --limit-memory 100m --reserve-cpu .5 --reserve-memory 50m --generic-resource gpu=1
           --health-cmd true --health-interval 5s --restart-condition on-failure --update-delay
           1s --rollback-delay 2s --group g1 --group g2 --dns 1.1.1.1 --dns 8.8.8.8
           --dns-search a.example --dns-option ndots:1 --host db:10.0.0.5 --host db:10.0.0.6
           --host api:10.0.0.5 --log-driver json-file --log-opt max-size=1m -t --read-only
           --init --stop-signal SIGINT --stop-grace-period 3s --cap-add NET_ADMIN --cap-drop
           CHOWN --ulimit nofile=1:2 --ulimit core=0 --sysctl a.b=1 --sysctl a.c=2
           --oom-score-adj 5 --replicas-max-per-node 3 --hostname h -w /srv -u 1 --entrypoint
           'sh -c' --credential-spec config://other nginx:1.27 'sleep 9'
        {"Labels":{"a":"1","b":"2"},"TaskTemplate":{"ContainerSpec":{"Image":"nginx:1.27",
          "Labels":{"c":"3","d":"4"},"Command":["sh","-c"],"Args":["sleep 9"],"Hostname":"h",
          "Env":["A=1","B=2","C=3"],"Dir":"/srv","User":"1","Groups":["g1","g2"],
          "Privileges":{"CredentialSpec":{"Config":"lthwwde8idq87onx4fmz8fiaj"}},
          "StopSignal":"SIGINT","TTY":true,"ReadOnly":true,"Init":true,
          "Mounts":[{"Type":"bind","Source":"/etc","Target":"/mnt","ReadOnly":true},
          {"Type":"volume","Source":"data","Target":"/data"}],"StopGracePeriod":3000000000,
          "Healthcheck":{"Test":["CMD-SHELL","true"],"Interval":5000000000},"Hosts":["10.0.0.5
           db","10.0.0.6 db","10.0.0.5 api"],"DNSConfig":{"Nameservers":["1.1.1.1","8.8.8.8"],
          "Search":["a.example"],"Options":["ndots:1"]},"Secrets":[{"File":{"Name":"db-pass",
          "UID":"0","GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"},{"File":{"Name":"token","UID":"0","GID":"0","Mode":292},
          "SecretID":"whpb5o2yoswy03lrtrxjkzhsi","SecretName":"token"}],
          "Configs":[{"File":{"Name":"app","UID":"0","GID":"0","Mode":292},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"},{"Runtime":{},
          "ConfigID":"lthwwde8idq87onx4fmz8fiaj","ConfigName":"other"}],"Sysctls":{"a.b":"1",
          "a.c":"2"},"CapabilityAdd":["CAP_NET_ADMIN"],"CapabilityDrop":["CAP_CHOWN"],
          "Ulimits":[{"Name":"core","Hard":0,"Soft":0},{"Name":"nofile","Hard":2,"Soft":1}],
          "OomScoreAdj":5},"Resources":{"Limits":{"NanoCPUs":1000000000,
          "MemoryBytes":104857600},"Reservations":{"NanoCPUs":500000000,"MemoryBytes":52428800,
          "GenericResources":[{"DiscreteResourceSpec":{"Kind":"gpu","Value":1}}]}},
          "RestartPolicy":{"Condition":"on-failure","Delay":5000000000,"MaxAttempts":0},
          "Placement":{"Constraints":["node.role==worker","node.id!=x"],
          "Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.zone"}},
          {"Spread":{"SpreadDescriptor":"node.labels.rack"}}],"MaxReplicas":3},
          "Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw"}],"LogDriver":{"Name":"json-file",
          "Options":{"max-size":"1m"}}},"Mode":{"Replicated":{"Replicas":2}},
          "UpdateConfig":{"Parallelism":1,"Delay":1000000000,"FailureAction":"pause",
          "Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},
          "RollbackConfig":{"Parallelism":1,"Delay":2000000000,"FailureAction":"pause",
          "Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},
          "EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"}]}}
        $ unsorted docker service create --name s --mount src=z,dst=/z --mount src=a,dst=/b
           --mount src=a,dst=/a --ulimit nofile=1 --constraint node.id!=b --constraint
           node.id!=a --dns 8.8.8.8 --dns 1.1.1.1 --group b --group a nginx
        {"TaskTemplate":{"ContainerSpec":{"Groups":["b","a"],"Mounts":[{"Type":"volume",
          "Source":"z","Target":"/z"},{"Type":"volume","Source":"a","Target":"/b"},
          {"Type":"volume","Source":"a","Target":"/a"}],"DNSConfig":{"Nameservers":["8.8.8.8",
          "1.1.1.1"]},"Ulimits":[{"Name":"nofile","Hard":1,"Soft":1}]},
          "Placement":{"Constraints":["node.id!=b","node.id!=a"]}}}
        $ global docker service create --name s --mode global nginx
        {"Mode":{"Global":{},"Replicated":null}}
        $ job docker service create --name s --mode replicated-job --replicas 2 busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"ReplicatedJob":{"MaxConcurrent":2,"TotalCompletions":2},"Replicated":null}}
        """#

    /// The IDs of the objects that the commands refer to.
    static let ids = [
        "network back": "laqvxbiergjp6l1p1q1oustwf",
        "network front": "5ne3id3b9btvjihnwxr6je5gw",
        "network host": "4d396xehhr7xi4ubnhdyqk4jc",
        "network ingress": "uitdvivyjzg4hlwgjb5xtb2p5",
        "secret db-pass": "rm5zttdt3c3kts3raynozldh4",
        "secret token": "whpb5o2yoswy03lrtrxjkzhsi",
        "config app": "ld1e82zu6a7u3am5nk5scw9rk",
        "config other": "lthwwde8idq87onx4fmz8fiaj",
    ]
}
