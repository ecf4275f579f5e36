extension DockerExamples {
    /// Updates of the `full` service in ``starts``.
    static let updatesOfFull = #"""
        $ docker service update --replicas 5 s
        {"Mode":{"Replicated":{"Replicas":5}}}
        $ docker service update --env-rm A --env-add B=9 --env-add D=4 s
        {"TaskTemplate":{"ContainerSpec":{"Env":["B=9","C=3","D=4"]}}}
        $ docker service update --env-rm A --env-rm none s
        {"TaskTemplate":{"ContainerSpec":{"Env":["B=2","C=3"]}}}
        $ docker service update --label-rm a --label-add b=3 s
        {"Labels":{"b":"3","a":null}}
        $ docker service update --container-label-rm c --container-label-add e=5 s
        {"TaskTemplate":{"ContainerSpec":{"Labels":{"e":"5","c":null}}}}
        $ docker service update --publish-rm 80 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-rm 8080:80 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-rm 90/udp s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-rm 90 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-rm published=7070,target=70,mode=host s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-rm 70 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-add 8081:80 --publish-rm 80 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8081,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --publish-add 8080:80 s
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":70,"PublishedPort":7070,
          "PublishMode":"host"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"},{"Protocol":"udp","TargetPort":90,"PublishedPort":9090,
          "PublishMode":"ingress"}]}}
        $ docker service update --network-add front s
        ! 1 service is already attached to network front
        $ docker service update --network-add name=back,alias=x s
        {"TaskTemplate":{"Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw"},
          {"Target":"laqvxbiergjp6l1p1q1oustwf","Aliases":["x"]}]}}
        $ docker service update --network-rm front s
        {"TaskTemplate":{"Networks":null}}
        $ docker service update --network-rm front --network-add back s
        {"TaskTemplate":{"Networks":[{"Target":"laqvxbiergjp6l1p1q1oustwf"}]}}
        $ docker service update --mount-rm /data s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","ReadOnly":true}]}}}
        $ docker service update --mount-rm /none s
        {}
        $ docker service update --mount-add src=other,dst=/data s
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","ReadOnly":true},{"Type":"volume","Source":"other",
          "Target":"/data"}]}}}
        $ docker service update --secret-rm db-pass s
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"token","UID":"0",
          "GID":"0","Mode":292},"SecretID":"whpb5o2yoswy03lrtrxjkzhsi","SecretName":"token"}]}}}
        $ docker service update --secret-add source=db-pass,target=again s
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"db-pass","UID":"0",
          "GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4","SecretName":"db-pass"},
          {"File":{"Name":"token","UID":"0","GID":"0","Mode":292},
          "SecretID":"whpb5o2yoswy03lrtrxjkzhsi","SecretName":"token"},{"File":{"Name":"again",
          "UID":"0","GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"}]}}}
        $ docker service update --secret-add db-pass s
        ? the managers refuse it
        $ docker service update --config-rm app s
        {"TaskTemplate":{"ContainerSpec":{"Configs":[{"Runtime":{},
          "ConfigID":"lthwwde8idq87onx4fmz8fiaj","ConfigName":"other"}]}}}
        $ docker service update --config-rm other s
        {}
        $ docker service update --config-rm app --config-add source=other,target=app s
        {"TaskTemplate":{"ContainerSpec":{"Configs":[{"Runtime":{},
          "ConfigID":"lthwwde8idq87onx4fmz8fiaj","ConfigName":"other"},{"File":{"Name":"app",
          "UID":"0","GID":"0","Mode":292},"ConfigID":"lthwwde8idq87onx4fmz8fiaj",
          "ConfigName":"other"}]}}}
        $ docker service update --constraint-rm node.role==worker s
        {"TaskTemplate":{"Placement":{"Constraints":["node.id!=x"]}}}
        $ docker service update --constraint-add node.labels.a==b s
        {"TaskTemplate":{"Placement":{"Constraints":["node.id!=x","node.labels.a==b",
          "node.role==worker"]}}}
        $ docker service update --placement-pref-rm spread=node.labels.zone s
        {"TaskTemplate":{"Placement":{"Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.
          rack"}}]}}}
        $ docker service update --placement-pref-add spread=node.labels.row --placement-pref-rm
           spread=node.labels.rack s
        {"TaskTemplate":{"Placement":{"Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.
          zone"}},{"Spread":{"SpreadDescriptor":"node.labels.row"}}]}}}
        $ docker service update --placement-pref-rm zone s
        ! 125 invalid argument "zone" for "--placement-pref-rm" flag: placement preference must
           be of the format "<strategy>=<arg>"
        $ docker service update --limit-cpu 0 s
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":null}}}}
        $ docker service update --limit-memory 0 --limit-cpu 0 s
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":null,"MemoryBytes":null}}}}
        $ docker service update --reserve-memory 0 s
        {"TaskTemplate":{"Resources":{"Reservations":{"MemoryBytes":null}}}}
        $ docker service update --generic-resource-rm gpu s
        {"TaskTemplate":{"Resources":{"Reservations":{"GenericResources":null}}}}
        $ docker service update --generic-resource-add gpu=4 s
        {"TaskTemplate":{"Resources":{"Reservations":{"GenericResources":[{"DiscreteResourceSpec
          ":{"Kind":"gpu","Value":4}}]}}}}
        $ docker service update --generic-resource-rm ssd s
        ! 1 could not find generic-resource `ssd` to remove it
        $ docker service update --health-cmd '' s
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":null}}}}
        $ docker service update --health-interval 7s s
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Interval":7000000000}}}}
        $ docker service update --no-healthcheck s
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":["NONE"],"Interval":null}}}}
        $ docker service update --restart-delay 1s s
        {"TaskTemplate":{"RestartPolicy":{"Delay":1000000000}}}
        $ docker service update --update-parallelism 0 s
        {"UpdateConfig":{"Parallelism":0}}
        $ docker service update --rollback-order start-first s
        {"RollbackConfig":{"Order":"start-first"}}
        $ docker service update --group-rm g1 --group-add a s
        {"TaskTemplate":{"ContainerSpec":{"Groups":["a","g2"]}}}
        $ docker service update --dns-rm 1.1.1.1 --dns-add 9.9.9.9 --dns-search-rm a.example
           --dns-option-rm ndots:1 s
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Nameservers":["8.8.8.8","9.9.9.9"],
          "Search":null,"Options":null}}}}
        $ docker service update --dns-add 0.0.0.1 s
        {"TaskTemplate":{"ContainerSpec":{"DNSConfig":{"Nameservers":["0.0.0.1","1.1.1.1",
          "8.8.8.8"]}}}}
        $ docker service update --host-rm db s
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["10.0.0.5 api"]}}}
        $ docker service update --host-rm db:10.0.0.5 s
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["10.0.0.6 db","10.0.0.5 api"]}}}
        $ docker service update --host-rm db --host-add db:10.0.0.9 s
        {"TaskTemplate":{"ContainerSpec":{"Hosts":["10.0.0.5 api","10.0.0.9 db"]}}}
        $ docker service update --log-driver syslog s
        {"TaskTemplate":{"LogDriver":{"Name":"syslog","Options":null}}}
        $ docker service update --log-driver '' s
        {}
        $ docker service update --tty=false --read-only=false --init=false s
        {"TaskTemplate":{"ContainerSpec":{"Init":false,"TTY":null,"ReadOnly":null}}}
        $ docker service update --stop-signal '' s
        {"TaskTemplate":{"ContainerSpec":{"StopSignal":null}}}
        $ docker service update --cap-add CHOWN s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityDrop":null}}}
        $ docker service update --cap-drop NET_ADMIN s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":null}}}
        $ docker service update --cap-add RESET s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":null}}}
        $ docker service update --cap-drop RESET --cap-add RESET --cap-add SYS_TIME s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["CAP_SYS_TIME"],
          "CapabilityDrop":null}}}
        $ docker service update --cap-add ALL --cap-drop ALL s
        {"TaskTemplate":{"ContainerSpec":{"CapabilityAdd":["ALL"]}}}
        $ docker service update --ulimit-rm nofile --ulimit-add core=1 s
        {"TaskTemplate":{"ContainerSpec":{"Ulimits":[{"Name":"core","Hard":1,"Soft":1}]}}}
        $ docker service update --sysctl-rm a.b --sysctl-add a.c=3 s
        {"TaskTemplate":{"ContainerSpec":{"Sysctls":{"a.c":"3","a.b":null}}}}
        $ docker service update --entrypoint '' --args '' s
        {"TaskTemplate":{"ContainerSpec":{"Command":null,"Args":null}}}
        $ docker service update --hostname '' --user '' --workdir '' s
        {"TaskTemplate":{"ContainerSpec":{"Hostname":null,"Dir":null,"User":null}}}
        $ docker service update --credential-spec '' s
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":null},
          "Configs":[{"File":{"Name":"app","UID":"0","GID":"0","Mode":292},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service update --credential-spec config://app s
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Config":"ld1e82zu6a7u
          3am5nk5scw9rk"}},"Configs":[{"File":{"Name":"app","UID":"0","GID":"0","Mode":292},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"},{"Runtime":{},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service update --credential-spec registry://r s
        {"TaskTemplate":{"ContainerSpec":{"Privileges":{"CredentialSpec":{"Registry":"r",
          "Config":null}},"Configs":[{"File":{"Name":"app","UID":"0","GID":"0","Mode":292},
          "ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service update --replicas-max-per-node 0 s
        {"TaskTemplate":{"Placement":{"MaxReplicas":null}}}
        $ docker service update --image nginx:1.28 --force s
        {"TaskTemplate":{"ContainerSpec":{"Image":"nginx:1.28"},"ForceUpdate":1}}
        $ docker service update --endpoint-mode dnsrr s
        ? the managers refuse it
        """#
}
