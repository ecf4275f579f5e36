extension DockerExamples {
    /// Service creations, as differences from ``plainService``.
    static let serviceCreations1 = #"""
        $ docker service create --name s nginx
        {}
        $ docker service create --name s nginx:1.27 sleep 3600
        {"TaskTemplate":{"ContainerSpec":{"Image":"nginx:1.27","Args":["sleep","3600"]}}}
        $ docker service create --name s docker.io/library/nginx -- a -b
        {"TaskTemplate":{"ContainerSpec":{"Args":["--","a","-b"]}}}
        $ docker service create --name s --replicas 3 nginx
        {"Mode":{"Replicated":{"Replicas":3}}}
        $ docker service create --name s --replicas 0 nginx
        {"Mode":{"Replicated":{"Replicas":0}}}
        $ docker service create --name s --replicas 0x10 nginx
        {"Mode":{"Replicated":{"Replicas":16}}}
        $ docker service create --name s --mode replicated nginx
        {}
        $ docker service create --name s --mode global nginx
        {"Mode":{"Global":{},"Replicated":null}}
        $ docker service create --name s --mode global --replicas 2 nginx
        ! 1 replicas can only be used with replicated or replicated-job mode
        $ docker service create --name s --mode global --replicas-max-per-node 2 nginx
        ! 1 replicas-max-per-node can only be used with replicated or replicated-job mode
        $ docker service create --name s --mode global --max-concurrent 2 nginx
        ! 1 max-concurrent can only be used with replicated-job mode
        $ docker service create --name s --mode replicated --max-concurrent 2 nginx
        ! 1 max-concurrent can only be used with replicated-job mode
        $ docker service create --name s --mode replicated-job busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"ReplicatedJob":{"MaxConcurrent":1,"TotalCompletions":1},"Replicated":null}}
        $ docker service create --name s --mode replicated-job --replicas 5 busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"ReplicatedJob":{"MaxConcurrent":5,"TotalCompletions":5},"Replicated":null}}
        $ docker service create --name s --mode replicated-job --replicas 5 --max-concurrent 2
           busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"ReplicatedJob":{"MaxConcurrent":2,"TotalCompletions":5},"Replicated":null}}
        $ docker service create --name s --mode replicated-job --max-concurrent 2 busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"ReplicatedJob":{"MaxConcurrent":2,"TotalCompletions":2},"Replicated":null}}
        $ docker service create --name s --mode global-job busybox true
        {"TaskTemplate":{"ContainerSpec":{"Image":"busybox:latest","Args":["true"]}},
          "Mode":{"GlobalJob":{},"Replicated":null}}
        $ docker service create --name s --mode global-job --replicas 2 busybox
        ! 1 replicas can only be used with replicated or replicated-job mode
        $ docker service create --name s --mode global-job --replicas-max-per-node 2 busybox
        ! 1 replicas-max-per-node can only be used with replicated or replicated-job mode
        $ docker service create --name s --mode global-job --max-concurrent 2 busybox
        ! 1 max-concurrent can only be used with replicated-job mode
        $ docker service create --name s --mode replicated-job --update-delay 1s busybox
        ! 1 update and rollback configuration is not supported for jobs
        $ docker service create --name s --mode global-job --rollback-delay 1s busybox
        ! 1 update and rollback configuration is not supported for jobs
        $ docker service create --name s --mode sometimes nginx
        ! 1 Unknown mode: sometimes, only replicated and global supported
        $ docker service create --name s -p 8080:80 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"}]}}
        $ docker service create --name s -p 80 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishMode":"ingress"}]}}
        $ docker service create --name s -p 53:53/udp -p 53:53/tcp nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"udp","TargetPort":53,"PublishedPort":53,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":53,"PublishedPort":53,
          "PublishMode":"ingress"}]}}
        $ docker service create --name s -p 8000-8002:80 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8000,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8001,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":80,"PublishedPort":8002,
          "PublishMode":"ingress"}]}}
        $ docker service create --name s -p 8000-8002:80-82 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8000,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":81,"PublishedPort":8001,
          "PublishMode":"ingress"},{"Protocol":"tcp","TargetPort":82,"PublishedPort":8002,
          "PublishMode":"ingress"}]}}
        $ docker service create --name s -p 8000-8002:80-81 nginx
        ! 125 invalid argument "8000-8002:80-81" for "-p, --publish" flag: invalid ranges
           specified for container and host Ports: 80-81 and 8000-8002
        $ docker service create --name s -p 8080:80/xyz nginx
        ! 125 invalid argument "8080:80/xyz" for "-p, --publish" flag: invalid proto: xyz
        $ docker service create --name s -p 127.0.0.1:8080:80 nginx
        ! 125 invalid argument "127.0.0.1:8080:80" for "-p, --publish" flag: hostip is not
           supported
        $ docker service create --name s -p 1.2.3:8080:80 nginx
        ! 125 invalid argument "1.2.3:8080:80" for "-p, --publish" flag: invalid IP address:
           1.2.3
        $ docker service create --name s -p 8080: nginx
        ! 125 invalid argument "8080:" for "-p, --publish" flag: no port specified: 8080:<empty>
        $ docker service create --name s -p web nginx
        ! 125 invalid argument "web" for "-p, --publish" flag: invalid containerPort: web
        $ docker service create --name s -p 99999:80 nginx
        ! 125 invalid argument "99999:80" for "-p, --publish" flag: invalid hostPort: 99999
        $ docker service create --name s --publish published=8080,target=80 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"ingress"}]}}
        $ docker service create --name s --publish published=8080,target=80,mode=host,
          protocol=UDP nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"udp","TargetPort":80,"PublishedPort":8080,
          "PublishMode":"host"}]}}
        $ docker service create --name s --publish target=80 nginx
        {"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishMode":"ingress"}]}}
        $ docker service create --name s --publish published=8080 nginx
        ! 125 invalid argument "published=8080" for "-p, --publish" flag: missing mandatory
           field 'target'
        $ docker service create --name s --publish target=80,mode=sideways nginx
        ! 125 invalid argument "target=80,mode=sideways" for "-p, --publish" flag: invalid
           publish mode value (sideways): must be either 'ingress' or 'host'
        $ docker service create --name s --publish target=80,protocol=icmp nginx
        ! 125 invalid argument "target=80,protocol=icmp" for "-p, --publish" flag: invalid
           protocol value 'icmp'
        $ docker service create --name s --publish target=web nginx
        ! 125 invalid argument "target=web" for "-p, --publish" flag: invalid target port
           (web): value must be an integer: invalid syntax
        $ docker service create --name s --publish target=80,published=70000 nginx
        ! 125 invalid argument "target=80,published=70000" for "-p, --publish" flag: invalid
           published port (70000): value must be an integer: value out of range
        $ docker service create --name s --publish target=80,color=red nginx
        ! 125 invalid argument "target=80,color=red" for "-p, --publish" flag: invalid field
           key: color
        $ docker service create --name s --publish target=80,host nginx
        ! 125 invalid argument "target=80,host" for "-p, --publish" flag: invalid field: host
        $ docker service create --name s --mount type=volume,source=data,target=/data nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data"}]}}}
        $ docker service create --name s --mount type=volume,src=data,dst=/data,
          volume-label=a=b,volume-nocopy,volume-opt=type=nfs,volume-opt=device=:/x nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data","VolumeOptions":{"NoCopy":true,"Labels":{"a":"b"},
          "DriverConfig":{"Options":{"device":":/x","type":"nfs"}}}}]}}}
        $ docker service create --name s --mount type=volume,src=data,dst=/data,
          volume-driver=local,volume-nocopy=false,volume-subpath=in/side nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data","VolumeOptions":{"Subpath":"in/side",
          "DriverConfig":{"Name":"local"}}}]}}}
        $ docker service create --name s --mount src=data,dst=/data,readonly nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data","ReadOnly":true}]}}}
        $ docker service create --name s --mount src=data,dst=/data,ro=true nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"data",
          "Target":"/data","ReadOnly":true}]}}}
        $ docker service create --name s --mount src=data,dst=/data,ro=maybe nginx
        ! 125 invalid argument "src=data,dst=/data,ro=maybe" for "--mount" flag: invalid value
           for ro: maybe
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          bind-propagation=rslave,readonly nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","ReadOnly":true,"BindOptions":{"Propagation":"rslave"}}]}}}
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          bind-recursive=disabled nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","BindOptions":{"NonRecursive":true}}]}}}
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          bind-recursive=enabled nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt"}]}}}
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          bind-recursive=writable nginx
        ! 125 invalid argument "type=bind,source=/etc,target=/mnt,bind-recursive=writable" for
           "--mount" flag: option 'bind-recursive=writable' requires 'readonly' to be specified
           in conjunction
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,ro,
          bind-recursive=writable nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","ReadOnly":true}]}}}
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,ro,
          bind-recursive=readonly nginx
        ! 125 invalid argument "type=bind,source=/etc,target=/mnt,ro,bind-recursive=readonly"
           for "--mount" flag: option 'bind-recursive=readonly' requires
           'bind-propagation=rprivate' to be specified in conjunction
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,ro,
          bind-recursive=readonly,bind-propagation=rprivate nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt","ReadOnly":true,"BindOptions":{"Propagation":"rprivate"}}]}}}
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          bind-recursive=never nginx
        ! 125 invalid argument "type=bind,source=/etc,target=/mnt,bind-recursive=never" for
           "--mount" flag: invalid value for bind-recursive: never (must be "enabled",
           "disabled", "writable", or "readonly")
        $ docker service create --name s --mount type=bind,source=/etc,target=/mnt,
          consistency=cached nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"bind","Source":"/etc",
          "Target":"/mnt"}]}}}
        $ docker service create --name s --mount type=tmpfs,target=/run,tmpfs-size=64m,
          tmpfs-mode=1770 nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"tmpfs","Target":"/run",
          "TmpfsOptions":{"SizeBytes":67108864,"Mode":1016}}]}}}
        $ docker service create --name s --mount type=tmpfs,target=/run,tmpfs-size=lots nginx
        ! 125 invalid argument "type=tmpfs,target=/run,tmpfs-size=lots" for "--mount" flag:
           invalid value for tmpfs-size: lots
        $ docker service create --name s --mount type=tmpfs,target=/run,tmpfs-mode=9 nginx
        ! 125 invalid argument "type=tmpfs,target=/run,tmpfs-mode=9" for "--mount" flag:
           invalid value for tmpfs-mode: 9
        $ docker service create --name s --mount type=tmpfs,target=/run,volume-nocopy nginx
        ! 125 invalid argument "type=tmpfs,target=/run,volume-nocopy" for "--mount" flag:
           cannot mix 'volume-*' options with mount type 'tmpfs'
        $ docker service create --name s --mount type=volume,target=/run,tmpfs-size=1m nginx
        ! 125 invalid argument "type=volume,target=/run,tmpfs-size=1m" for "--mount" flag:
           cannot mix 'tmpfs-*' options with mount type 'volume'
        $ docker service create --name s --mount type=volume,target=/run,bind-propagation=slave
           nginx
        ! 125 invalid argument "type=volume,target=/run,bind-propagation=slave" for "--mount"
           flag: cannot mix 'bind-*' options with mount type 'volume'
        $ docker service create --name s --mount type=volume,target=/run,image-subpath=x nginx
        ! 125 invalid argument "type=volume,target=/run,image-subpath=x" for "--mount" flag:
           cannot mix 'image-*' options with mount type 'volume'
        $ docker service create --name s --mount type=volume nginx
        ! 125 invalid argument "type=volume" for "--mount" flag: target is required
        $ docker service create --name s --mount type=,target=/x nginx
        ! 125 invalid argument "type=,target=/x" for "--mount" flag: type is required
        $ docker service create --name s --mount /data nginx
        ! 125 invalid argument "/data" for "--mount" flag: invalid field '/data' must be a
           key=value pair
        $ docker service create --name s --mount type=bind,source=/a,target=/b,colour=red nginx
        ! 125 invalid argument "type=bind,source=/a,target=/b,colour=red" for "--mount" flag:
           unexpected key 'colour' in 'colour=red'
        $ docker service create --name s --mount type=image,source=busybox,target=/b nginx
        ! 1 Error response from daemon: invalid MountType: "image"
        $ docker service create --name s --mount type=floppy,source=busybox,target=/b nginx
        ! 1 Error response from daemon: invalid MountType: "floppy"
        $ docker service create --name s --mount 'type=volume,"source=da,ta",target=/data' nginx
        {"TaskTemplate":{"ContainerSpec":{"Mounts":[{"Type":"volume","Source":"da,ta",
          "Target":"/data"}]}}}
        $ docker service create --name s --mount 'type=volume,"source=data' nginx
        ! 125 invalid argument "type=volume,\"source=data" for "--mount" flag: parse error on
           line 1, column 25: extraneous or missing " in quoted-field
        $ docker service create --name s -e A=1 -e B=2 -e A=3 --env C= nginx
        {"TaskTemplate":{"ContainerSpec":{"Env":["B=2","A=3","C="]}}}
        $ docker service create --name s -e MINE -e NOT_THERE nginx
        {"TaskTemplate":{"ContainerSpec":{"Env":["MINE=my own","NOT_THERE"]}}}
        $ docker service create --name s -e =1 nginx
        ! 125 invalid argument "=1" for "-e, --env" flag: invalid environment variable: =1
        $ docker service create --name s --env-file vars.env --env-file more.env -e A=9 nginx
        {"TaskTemplate":{"ContainerSpec":{"Env":["MINE=my own","B=last","D=","A=9"]}}}
        $ docker service create --name s -e A=1 -e B=1 -e A=2 nginx
        {"TaskTemplate":{"ContainerSpec":{"Env":["B=1","A=2"]}}}
        $ docker service create --name s --env-file bad.env nginx
        ! 1 invalid env file (bad.env): variable 'x y' contains whitespaces
        $ docker service create --name s --env-file bad2.env nginx
        ! 1 invalid env file (bad2.env): no variable name on line '=1'
        $ docker service create --name s --env-file none.env nginx
        ! 1 open none.env: no such file or directory
        $ docker service create --name s -l a=b --label tier --container-label c=d=e nginx
        {"Labels":{"a":"b","tier":""},"TaskTemplate":{"ContainerSpec":{"Labels":{"c":"d=e"}}}}
        $ docker service create --name s -l '=b' nginx
        ! 125 invalid argument "=b" for "-l, --label" flag: invalid label '=b': empty name
        $ docker service create --name s -l 'a b=c' nginx
        ! 125 invalid argument "a b=c" for "-l, --label" flag: label 'a b' contains whitespaces
        $ docker service create --name s --constraint node.role==worker --constraint
           node.labels.zone!=b nginx
        {"TaskTemplate":{"Placement":{"Constraints":["node.role==worker",
          "node.labels.zone!=b"]}}}
        $ docker service create --name s --constraint node.role=worker nginx
        ? the managers refuse it
        $ docker service create --name s --placement-pref spread=node.labels.zone
           --placement-pref spread=node.labels.rack nginx
        {"TaskTemplate":{"Placement":{"Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.
          zone"}},{"Spread":{"SpreadDescriptor":"node.labels.rack"}}]}}}
        $ docker service create --name s --placement-pref pack=node.labels.zone nginx
        ! 125 invalid argument "pack=node.labels.zone" for "--placement-pref" flag: unsupported
           placement preference pack (only spread is supported)
        $ docker service create --name s --placement-pref zone nginx
        ! 125 invalid argument "zone" for "--placement-pref" flag: placement preference must be
           of the format "<strategy>=<arg>"
        $ docker service create --name s --replicas 4 --replicas-max-per-node 2 nginx
        {"TaskTemplate":{"Placement":{"MaxReplicas":2}},"Mode":{"Replicated":{"Replicas":4}}}
        $ docker service create --name s --network front nginx
        {"TaskTemplate":{"Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw"}]}}
        $ docker service create --name s --network back --network front nginx
        {"TaskTemplate":{"Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw"},
          {"Target":"laqvxbiergjp6l1p1q1oustwf"}]}}
        $ docker service create --name s --network name=front,alias=api,alias=web,
          driver-opt=a=b nginx
        {"TaskTemplate":{"Networks":[{"Target":"5ne3id3b9btvjihnwxr6je5gw","Aliases":["api",
          "web"],"DriverOpts":{"a":"b"}}]}}
        $ docker service create --name s --network alias=api nginx
        ! 125 invalid argument "alias=api" for "--network" flag: network name/id is not
           specified
        $ docker service create --name s --network name=front,colour=red nginx
        ! 125 invalid argument "name=front,colour=red" for "--network" flag: invalid field key
           colour
        $ docker service create --name s --network name=front,driver-opt=a nginx
        ! 125 invalid argument "name=front,driver-opt=a" for "--network" flag: invalid key
           value pair format in driver options
        $ docker service create --name s --network nowhere nginx
        ! 1 Error response from daemon: network nowhere not found
        $ docker service create --name s --secret db-pass nginx
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"db-pass","UID":"0",
          "GID":"0","Mode":292},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"}]}}}
        $ docker service create --name s --secret source=db-pass,target=/run/pw,uid=1000,
          gid=1000,mode=0400 nginx
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"/run/pw","UID":"1000",
          "GID":"1000","Mode":256},"SecretID":"rm5zttdt3c3kts3raynozldh4",
          "SecretName":"db-pass"}]}}}
        $ docker service create --name s --secret src=db-pass,mode=999x nginx
        ! 125 invalid argument "src=db-pass,mode=999x" for "--secret" flag: invalid mode
           specified: strconv.ParseUint: parsing "999x": invalid syntax
        $ docker service create --name s --secret target=x nginx
        ! 125 invalid argument "target=x" for "--secret" flag: source is required
        $ docker service create --name s --secret src=db-pass,colour=red nginx
        ! 125 invalid argument "src=db-pass,colour=red" for "--secret" flag: invalid field in
           secret request: colour
        $ docker service create --name s --secret src=db-pass,hidden nginx
        ! 125 invalid argument "src=db-pass,hidden" for "--secret" flag: invalid field 'hidden'
           must be a key=value pair
        $ docker service create --name s --secret unknown nginx
        ! 1 secret not found: unknown
        $ docker service create --name s --secret db-pass --secret src=token,target=db-pass
           nginx
        ! 1 duplicate secret target for token not allowed
        $ docker service create --name s --secret db-pass --secret token nginx
        {"TaskTemplate":{"ContainerSpec":{"Secrets":[{"File":{"Name":"token","UID":"0",
          "GID":"0","Mode":292},"SecretID":"whpb5o2yoswy03lrtrxjkzhsi","SecretName":"token"},
          {"File":{"Name":"db-pass","UID":"0","GID":"0","Mode":292},
          "SecretID":"rm5zttdt3c3kts3raynozldh4","SecretName":"db-pass"}]}}}
        $ docker service create --name s --config app nginx
        {"TaskTemplate":{"ContainerSpec":{"Configs":[{"File":{"Name":"app","UID":"0","GID":"0",
          "Mode":292},"ConfigID":"ld1e82zu6a7u3am5nk5scw9rk","ConfigName":"app"}]}}}
        $ docker service create --name s --config source=app,target=/etc/app.json,mode=0440,
          uid=33,gid=44 nginx
        {"TaskTemplate":{"ContainerSpec":{"Configs":[{"File":{"Name":"/etc/app.json",
          "UID":"33","GID":"44","Mode":288},"ConfigID":"ld1e82zu6a7u3am5nk5scw9rk",
          "ConfigName":"app"}]}}}
        $ docker service create --name s --config app --config src=other,target=app nginx
        ! 1 duplicate config target for other not allowed
        $ docker service create --name s --config unknown nginx
        ! 1 config not found: unknown
        $ docker service create --name s --config src=app,colour=red nginx
        ! 125 invalid argument "src=app,colour=red" for "--config" flag: invalid field in
           config request: colour
        $ docker service create --name s --limit-cpu 0.5 --limit-memory 256M --limit-pids 100
           nginx
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":500000000,"MemoryBytes":268435456,
          "Pids":100}}}}
        $ docker service create --name s --reserve-cpu .25 --reserve-memory 64m nginx
        {"TaskTemplate":{"Resources":{"Reservations":{"NanoCPUs":250000000,
          "MemoryBytes":67108864}}}}
        $ docker service create --name s --limit-cpu 1/3 nginx
        ! 125 invalid argument "1/3" for "--limit-cpu" flag: value is too precise
        $ docker service create --name s --limit-cpu 1/4 nginx
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":250000000}}}}
        $ docker service create --name s --limit-cpu 1e-1 nginx
        {"TaskTemplate":{"Resources":{"Limits":{"NanoCPUs":100000000}}}}
        $ docker service create --name s --limit-cpu half nginx
        ! 125 invalid argument "half" for "--limit-cpu" flag: failed to parse half as a
           rational number
        $ docker service create --name s --limit-memory 1.5g nginx
        {"TaskTemplate":{"Resources":{"Limits":{"MemoryBytes":1610612736}}}}
        $ docker service create --name s --limit-memory much nginx
        ! 125 invalid argument "much" for "--limit-memory" flag: invalid size: 'much'
        $ docker service create --name s --limit-memory 5x nginx
        ! 125 invalid argument "5x" for "--limit-memory" flag: invalid suffix: 'x'
        $ docker service create --name s --limit-pids many nginx
        ! 125 invalid argument "many" for "--limit-pids" flag: strconv.ParseInt: parsing
           "many": invalid syntax
        $ docker service create --name s --generic-resource gpu=2 nginx
        {"TaskTemplate":{"Resources":{"Reservations":{"GenericResources":[{"DiscreteResourceSpec
          ":{"Kind":"gpu","Value":2}}]}}}}
        $ docker service create --name s --generic-resource gpu nginx
        ! 125 invalid argument "gpu" for "--generic-resource" flag: invalid generic-resource
           format `gpu` expected `name=value`
        $ docker service create --name s --generic-resource gpu=red nginx
        ! 1 invalid generic-resource request `gpu=red`, Named Generic Resources is not
           supported for service create or update
        $ docker service create --name s --generic-resource gpu=-1 nginx
        ! 1 invalid generic resource specification: could not parse GenericResource: cannot ask
           for negative resource gpu
        $ docker service create --name s --generic-resource gpu=1=2 nginx
        ! 1 invalid generic resource specification: could not parse GenericResource: incorrect
           term gpu=1=2, missing '=' or malformed expression
        $ docker service create --name s --generic-resource gpu=1 --generic-resource gpu=red
           nginx
        ! 1 invalid generic resource specification: could not parse GenericResource: mixed
           discrete and named resources in expression 'gpu=[1 red]'
        $ docker service create --name s --health-cmd 'curl -f localhost || exit 1'
           --health-interval 10s --health-timeout 2s --health-retries 3 --health-start-period
           30s --health-start-interval 1s nginx
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":["CMD-SHELL","curl -f localhost
           || exit 1"],"Interval":10000000000,"Timeout":2000000000,"StartPeriod":30000000000,
          "StartInterval":1000000000,"Retries":3}}}}
        $ docker service create --name s --health-interval 10s nginx
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Interval":10000000000}}}}
        $ docker service create --name s --health-interval -1s nginx
        ! 125 invalid argument "-1s" for "--health-interval" flag: duration cannot be negative
        $ docker service create --name s --health-interval soon nginx
        ! 125 invalid argument "soon" for "--health-interval" flag: time: invalid duration
           "soon"
        $ docker service create --name s --health-retries x nginx
        ! 125 invalid argument "x" for "--health-retries" flag: strconv.ParseInt: parsing "x":
           invalid syntax
        $ docker service create --name s --no-healthcheck nginx
        {"TaskTemplate":{"ContainerSpec":{"Healthcheck":{"Test":["NONE"]}}}}
        $ docker service create --name s --no-healthcheck --health-retries 2 nginx
        ! 1 --no-healthcheck conflicts with --health-* options
        $ docker service create --name s --restart-condition on-failure --restart-delay 3s
           --restart-max-attempts 4 --restart-window 2m nginx
        {"TaskTemplate":{"RestartPolicy":{"Condition":"on-failure","Delay":3000000000,
          "MaxAttempts":4,"Window":120000000000}}}
        $ docker service create --name s --restart-condition none nginx
        {"TaskTemplate":{"RestartPolicy":{"Condition":"none","Delay":5000000000,
          "MaxAttempts":0}}}
        $ docker service create --name s --restart-condition never nginx
        ! 1 Error response from daemon: invalid RestartCondition: "never"
        """#
}
