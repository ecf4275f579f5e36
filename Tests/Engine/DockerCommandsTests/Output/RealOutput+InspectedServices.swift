extension RealOutput {
    static let inspectedServices: [RealOutput] = [
        RealOutput(
            #"service inspect timecheck"#,
            output: #"""
                [
                    {
                        "ID": "ig0rdyw7677d8r7fq4s81groy",
                        "Version": {
                            "Index": 238
                        },
                        "CreatedAt": "2026-12-20T14:15:21.293661602Z",
                        "UpdatedAt": "2026-12-20T14:15:32.260639321Z",
                        "Spec": {
                            "Name": "timecheck",
                            "Labels": {},
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "diamol/ch12-timecheck:1.0",
                                    "Env": [
                                        "C=3"
                                    ],
                                    "Init": false,
                                    "StopGracePeriod": 10000000000,
                                    "DNSConfig": {},
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {},
                                    "Reservations": {}
                                },
                                "RestartPolicy": {
                                    "Condition": "any",
                                    "Delay": 5000000000,
                                    "MaxAttempts": 0
                                },
                                "Placement": {},
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 1
                                }
                            },
                            "UpdateConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "RollbackConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "EndpointSpec": {
                                "Mode": "vip"
                            }
                        },
                        "PreviousSpec": {
                            "Name": "timecheck",
                            "Labels": {},
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "diamol/ch12-timecheck:1.0",
                                    "Init": false,
                                    "DNSConfig": {},
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {},
                                    "Reservations": {}
                                },
                                "Placement": {},
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 1
                                }
                            },
                            "EndpointSpec": {
                                "Mode": "vip"
                            }
                        },
                        "Endpoint": {
                            "Spec": {}
                        },
                        "UpdateStatus": {
                            "State": "completed",
                            "StartedAt": "2026-12-20T14:15:25.58808872Z",
                            "CompletedAt": "2026-12-20T14:15:32.260639321Z",
                            "Message": "update completed"
                        }
                    }
                ]
                """#
        ),
        RealOutput(
            #"service inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error: no such service: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect ''"#,
            output: #"""
                []
                """#,
            errors: #"""
                invalid service name or ID: value is empty
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' timecheck"#,
            output: #"""
                diamol/ch12-timecheck:1.0
                """#
        ),
        RealOutput(
            #"service inspect -f '{{.ID}}' nope timecheck nada"#,
            output: #"""
                ig0rdyw7677d8r7fq4s81groy
                """#,
            errors: #"""
                Error: no such service: nope
                Error: no such service: nada
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Mounts}}' limited"#,
            output: #"""
                [{"Type":"bind","Source":"/etc","Target":"/host","ReadOnly":true}]
                """#
        ),
        RealOutput(
            #"service inspect -f '{{range .Endpoint.Ports}}{{.PublishedPort}}->{{.TargetPort}} {{end}}' limited"#,
            output: #"""
                9000->9000 9001->9001 9100->80 
                """#
        ),
        RealOutput(
            #"service inspect -f '{{.Spec.Labels}} {{.Spec.Mode.Replicated.Replicas}} {{.CreatedAt}} {{.Version}} {{.Spec.UpdateConfig.Delay}} {{.Spec.TaskTemplate.ContainerSpec.Hostname}}|' limited"#,
            output: #"""
                map[a:b tier:back] 4 2026-12-20 14:15:21.506348237 +0000 UTC 105 0s |
                """#
        ),
        RealOutput(
            #"service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}} {{index .Spec.Labels "tier"}} {{.Spec.Labels.nope}} {{len .Spec.Labels}}' limited"#,
            output: #"""
                [A=1 B=2] back <no value> 2
                """#
        ),
        RealOutput(
            #"service inspect -f '{{join .Spec.TaskTemplate.ContainerSpec.Env ","}}' limited"#,
            output: #"""
                A=1,B=2
                """#
        ),
        RealOutput(
            #"service inspect -f '{{.Spec.Mode.Global}} {{.Spec.TaskTemplate.Resources.Limits}}' limited"#,
            output: #"""
                <nil> {0 0 100}
                """#
        ),
        RealOutput(
            #"service inspect -f '{{.Spec.Mode.Global.Foo}}' limited"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:7: executing "" at <.Spec.Mode.Global.Foo>: can't evaluate field Foo in type *swarm.GlobalService
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f '{{.UpdateStatus.State}}' limited"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:15: executing "" at <.UpdateStatus.State>: nil pointer evaluating *swarm.UpdateStatus.State
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f '{{.Foo}}' timecheck"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <.Foo>: can't evaluate field Foo in type swarm.Service
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f '{{foo}}' timecheck"#,
            errors: #"""
                template parsing error: template: :1: function "foo" not defined
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect -f json crashing"#,
            output: #"""
                [{"ID":"jngcamzgy9enhj5yhtab3qpoa","Version":{"Index":84},"CreatedAt":"2026-12-20T14:15:21.371746441Z","UpdatedAt":"2026-12-20T14:15:21.371746441Z","Spec":{"Name":"crashing","Labels":{},"TaskTemplate":{"ContainerSpec":{"Image":"shop/app:crash","Init":false,"StopGracePeriod":10000000000,"DNSConfig":{},"Isolation":"default"},"Resources":{"Limits":{},"Reservations":{}},"RestartPolicy":{"Condition":"any","Delay":1000000000,"MaxAttempts":1},"Placement":{},"ForceUpdate":0,"Runtime":"container"},"Mode":{"Replicated":{"Replicas":1}},"UpdateConfig":{"Parallelism":1,"FailureAction":"pause","Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},"RollbackConfig":{"Parallelism":1,"FailureAction":"pause","Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},"EndpointSpec":{"Mode":"vip"}},"Endpoint":{"Spec":{}}}]
                """#
        ),
        RealOutput(
            #"service inspect -f 'pretty x' timecheck"#,
            errors: #"""
                Cannot supply extra formatting options to the pretty template
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --pretty -f x timecheck"#,
            errors: #"""
                --format is incompatible with human friendly format
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --pretty nope timecheck"#,
            errors: #"""
                Error: no such service: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --pretty limited"#,
            output: #"""

                ID:		d7vynjjjjqn04wwq1rdjuajex
                Name:		limited
                Labels:
                 a=b
                 tier=back
                Service Mode:	Replicated
                 Replicas:	4
                Placement:
                 Preferences:   [spread=node.labels.zone]
                 Max Replicas Per Node:   1
                UpdateConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      stop-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		nginx:1.27
                 Args:		nginx -g daemon off; 
                 Env:		A=1 B=2 
                 Dir:		/srv
                 Init:		true
                 User: nobody
                Capabilities:
                 Add: CAP_NET_ADMIN
                SysCtls:
                 net.core.somaxconn: 1024
                Ulimits:
                 nofile: 100:200
                Mounts:
                 Target:	/host
                  Source:	/etc
                  ReadOnly:	true
                  Type:		bind
                Log Driver:
                 Name:		json-file
                 LogOpts:
                  max-size:       10m

                Resources:
                 Limits:
                  PIDs:		100
                Endpoint Mode:	vip
                Ports:
                 PublishedPort = 9000
                  Protocol = tcp
                  TargetPort = 9000
                  PublishMode = ingress
                 PublishedPort = 9001
                  Protocol = tcp
                  TargetPort = 9001
                  PublishMode = ingress
                 PublishedPort = 9100
                  Protocol = tcp
                  TargetPort = 80
                  PublishMode = host 

                """#
        ),
        RealOutput(
            #"service inspect --pretty shop_web shop_agent"#,
            output: #"""

                ID:		ul8d2wmb6o1yvrnxdtavsupwv
                Name:		shop_web
                Labels:
                 com.docker.stack.image=nginx:alpine
                 com.docker.stack.namespace=shop
                 tier=front
                Service Mode:	Replicated
                 Replicas:	2
                Placement:
                 Constraints:	[node.role == manager]
                UpdateConfig:
                 Parallelism:	2
                 Delay:		10s
                 On failure:	rollback
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      start-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		nginx:alpine
                Mounts:
                 Target:	/var/lib/data
                  Source:	shop_data
                  ReadOnly:	false
                  Type:		volume
                Configs:
                 Target:	site
                  Source:	shop_site
                Secrets:
                 Target:	token
                  Source:	shop_token
                Resources:
                 Reservations:
                  CPU:		0.25
                  Memory:	64MiB
                 Limits:
                  CPU:		0.5
                  Memory:	128MiB
                Networks: shop_front 
                Endpoint Mode:	vip
                Ports:
                 PublishedPort = 8080
                  Protocol = tcp
                  TargetPort = 80
                  PublishMode = ingress 
                 Healthcheck:
                  Interval = 30s
                  Retries = 3
                  StartPeriod =	0s
                  Timeout =	0s
                  Tests:
                	 Test = CMD
                	 Test = curl
                	 Test = -f
                	 Test = http://localhost 


                ID:		4ggcltr4eilcoeh5j84lghiyp
                Name:		shop_agent
                Labels:
                 com.docker.stack.image=alpine:3.20
                 com.docker.stack.namespace=shop
                Service Mode:	Global
                Placement:
                UpdateConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      stop-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		alpine:3.20
                 Args:		sleep 1000 
                Resources:
                Networks: shop_front 
                Endpoint Mode:	vip

                """#
        ),
        RealOutput(
            #"service inspect --pretty timecheck"#,
            output: #"""

                ID:		ig0rdyw7677d8r7fq4s81groy
                Name:		timecheck
                Service Mode:	Replicated
                 Replicas:	1
                UpdateStatus:
                 State:		completed
                 Started:	3 minutes ago
                 Completed:	3 minutes ago
                 Message:	update completed
                Placement:
                UpdateConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      stop-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		diamol/ch12-timecheck:1.0
                 Env:		C=3 
                 Init:		false
                Resources:
                Endpoint Mode:	vip

                """#
        ),
        RealOutput(
            #"service inspect --pretty once"#,
            output: #"""

                ID:		w02igyf81valw2lpmn6km9lke
                Name:		once
                Service Mode:
                Placement:
                UpdateConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      stop-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		alpine:3.20
                 Args:		true 
                 Init:		false
                Resources:
                Endpoint Mode:	vip

                """#
        ),
        RealOutput(
            #"service inspect timecheck crashing"#,
            output: #"""
                [
                    {
                        "ID": "ig0rdyw7677d8r7fq4s81groy",
                        "Version": {
                            "Index": 238
                        },
                        "CreatedAt": "2026-12-20T14:15:21.293661602Z",
                        "UpdatedAt": "2026-12-20T14:15:32.260639321Z",
                        "Spec": {
                            "Name": "timecheck",
                            "Labels": {},
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "diamol/ch12-timecheck:1.0",
                                    "Env": [
                                        "C=3"
                                    ],
                                    "Init": false,
                                    "StopGracePeriod": 10000000000,
                                    "DNSConfig": {},
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {},
                                    "Reservations": {}
                                },
                                "RestartPolicy": {
                                    "Condition": "any",
                                    "Delay": 5000000000,
                                    "MaxAttempts": 0
                                },
                                "Placement": {},
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 1
                                }
                            },
                            "UpdateConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "RollbackConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "EndpointSpec": {
                                "Mode": "vip"
                            }
                        },
                        "PreviousSpec": {
                            "Name": "timecheck",
                            "Labels": {},
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "diamol/ch12-timecheck:1.0",
                                    "Init": false,
                                    "DNSConfig": {},
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {},
                                    "Reservations": {}
                                },
                                "Placement": {},
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 1
                                }
                            },
                            "EndpointSpec": {
                                "Mode": "vip"
                            }
                        },
                        "Endpoint": {
                            "Spec": {}
                        },
                        "UpdateStatus": {
                            "State": "completed",
                            "StartedAt": "2026-12-20T14:15:25.58808872Z",
                            "CompletedAt": "2026-12-20T14:15:32.260639321Z",
                            "Message": "update completed"
                        }
                    },
                    {
                        "ID": "jngcamzgy9enhj5yhtab3qpoa",
                        "Version": {
                            "Index": 84
                        },
                        "CreatedAt": "2026-12-20T14:15:21.371746441Z",
                        "UpdatedAt": "2026-12-20T14:15:21.371746441Z",
                        "Spec": {
                            "Name": "crashing",
                            "Labels": {},
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "shop/app:crash",
                                    "Init": false,
                                    "StopGracePeriod": 10000000000,
                                    "DNSConfig": {},
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {},
                                    "Reservations": {}
                                },
                                "RestartPolicy": {
                                    "Condition": "any",
                                    "Delay": 1000000000,
                                    "MaxAttempts": 1
                                },
                                "Placement": {},
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 1
                                }
                            },
                            "UpdateConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "RollbackConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "EndpointSpec": {
                                "Mode": "vip"
                            }
                        },
                        "Endpoint": {
                            "Spec": {}
                        }
                    }
                ]
                """#
        ),
        RealOutput(
            #"service inspect --format '{{json .}}' timecheck"#,
            output: #"""
                {"ID":"ig0rdyw7677d8r7fq4s81groy","Version":{"Index":238},"CreatedAt":"2026-12-20T14:15:21.293661602Z","UpdatedAt":"2026-12-20T14:15:32.260639321Z","Spec":{"Name":"timecheck","Labels":{},"TaskTemplate":{"ContainerSpec":{"Image":"diamol/ch12-timecheck:1.0","Env":["C=3"],"Init":false,"StopGracePeriod":10000000000,"DNSConfig":{},"Isolation":"default"},"Resources":{"Limits":{},"Reservations":{}},"RestartPolicy":{"Condition":"any","Delay":5000000000,"MaxAttempts":0},"Placement":{},"ForceUpdate":0,"Runtime":"container"},"Mode":{"Replicated":{"Replicas":1}},"UpdateConfig":{"Parallelism":1,"FailureAction":"pause","Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},"RollbackConfig":{"Parallelism":1,"FailureAction":"pause","Monitor":5000000000,"MaxFailureRatio":0,"Order":"stop-first"},"EndpointSpec":{"Mode":"vip"}},"PreviousSpec":{"Name":"timecheck","Labels":{},"TaskTemplate":{"ContainerSpec":{"Image":"diamol/ch12-timecheck:1.0","Init":false,"DNSConfig":{},"Isolation":"default"},"Resources":{"Limits":{},"Reservations":{}},"Placement":{},"ForceUpdate":0,"Runtime":"container"},"Mode":{"Replicated":{"Replicas":1}},"EndpointSpec":{"Mode":"vip"}},"Endpoint":{"Spec":{}},"UpdateStatus":{"State":"completed","StartedAt":"2026-12-20T14:15:25.58808872Z","CompletedAt":"2026-12-20T14:15:32.260639321Z","Message":"update completed"}}
                """#
        ),
        RealOutput(
            #"service inspect --format '{{json .Spec.Mode}} {{json .Spec.TaskTemplate.ContainerSpec.Hostname}} {{json .Spec.TaskTemplate.ContainerSpec.Command}}' timecheck"#,
            output: #"""
                {"Replicated":{"Replicas":1}} "" null
                """#
        ),
        RealOutput(
            #"service inspect --format '{{.Endpoint}}' limited"#,
            output: #"""
                {{vip [{ tcp 9000 9000 ingress} { tcp 9001 9001 ingress} { tcp 80 9100 host}]} [{ tcp 9000 9000 ingress} { tcp 9001 9001 ingress} { tcp 80 9100 host}] [{qbptaime6pit2q5kcree6rm0a 10.0.0.9/24}]}
                """#
        ),
        RealOutput(
            #"service inspect --format '{{range .Endpoint.VirtualIPs}}{{.Addr}} {{end}}{{len .Endpoint.Ports}}' shop_web"#,
            output: #"""
                10.0.0.6/24 10.0.1.2/24 1
                """#
        ),
        RealOutput(
            #"service inspect --format '{{range $k, $v := .Spec.Labels}}{{$k}}={{$v}} {{end}}' limited"#,
            output: #"""
                a=b tier=back 
                """#
        ),
        RealOutput(
            #"service inspect --format '{{printf "%v" .Spec.Labels}} {{.Spec.TaskTemplate.ContainerSpec.StopGracePeriod}} {{.Spec.TaskTemplate.RestartPolicy.Delay}}' limited"#,
            output: #"""
                map[a:b tier:back] 10s 5s
                """#
        ),
        RealOutput(
            #"service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Healthcheck.Interval}} {{.Spec.UpdateConfig.Delay}} {{.Spec.UpdateConfig.MaxFailureRatio}}' shop_web"#,
            output: #"""
                30s 10s 0
                """#
        ),
        RealOutput(
            #"service inspect --format '{{with .Spec.TaskTemplate.ContainerSpec.Init}}{{.}}{{else}}none{{end}} {{if .Spec.Mode.Global}}g{{else}}r{{end}}' limited"#,
            output: #"""
                true r
                """#
        ),
        RealOutput(
            #"service inspect --format '{{if .PreviousSpec}}{{.PreviousSpec.Name}}{{end}} {{.UpdateStatus.Message}}' timecheck"#,
            output: #"""
                timecheck update completed
                """#
        ),
        RealOutput(
            #"service inspect --format '{{.Spec.Mode.Replicated.Replicas}} {{eq .Spec.Name "limited"}} {{gt .Version.Index 5}}' limited"#,
            output: #"""
                4 true true
                """#
        ),
        RealOutput(
            #"service inspect --format '{{index .Spec.TaskTemplate.ContainerSpec.Args 0}} {{(index .Spec.TaskTemplate.ContainerSpec.Mounts 0).Target}}' limited"#,
            output: #"""
                nginx /host
                """#
        ),
        RealOutput(
            #"service inspect --format '{{index .Spec.TaskTemplate.ContainerSpec.Args 9}}' limited"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <index .Spec.TaskTemplate.ContainerSpec.Args 9>: error calling index: index out of range: 9
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --format '{{(index .Endpoint.Ports 0).PublishedPort}}' limited"#,
            output: #"""
                9000
                """#
        ),
        RealOutput(
            #"service inspect --format '{{range .Spec.TaskTemplate.ContainerSpec.Env}}{{println .}}{{end}}' limited"#,
            output: #"""
                A=1
                B=2

                """#
        ),
        RealOutput(
            #"service inspect --format '{{.Spec.Name.Foo}}' limited"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:7: executing "" at <.Spec.Name.Foo>: can't evaluate field Foo in type string
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --format 'x' limited once"#,
            output: #"""
                x
                x
                """#
        ),
        RealOutput(
            #"service inspect --format '' nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error: no such service: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"service inspect --pretty crashing"#,
            output: #"""

                ID:		jngcamzgy9enhj5yhtab3qpoa
                Name:		crashing
                Service Mode:	Replicated
                 Replicas:	1
                Placement:
                UpdateConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Update order:      stop-first
                RollbackConfig:
                 Parallelism:	1
                 On failure:	pause
                 Monitoring Period: 5s
                 Max failure ratio: 0
                 Rollback order:    stop-first
                ContainerSpec:
                 Image:		shop/app:crash
                 Init:		false
                Resources:
                Endpoint Mode:	vip

                """#
        ),
        RealOutput(
            #"service inspect ul8d2"#,
            output: #"""
                [
                    {
                        "ID": "ul8d2wmb6o1yvrnxdtavsupwv",
                        "Version": {
                            "Index": 58
                        },
                        "CreatedAt": "2026-12-20T14:15:21.176827344Z",
                        "UpdatedAt": "2026-12-20T14:15:21.177827344Z",
                        "Spec": {
                            "Name": "shop_web",
                            "Labels": {
                                "com.docker.stack.image": "nginx:alpine",
                                "com.docker.stack.namespace": "shop",
                                "tier": "front"
                            },
                            "TaskTemplate": {
                                "ContainerSpec": {
                                    "Image": "nginx:alpine",
                                    "Labels": {
                                        "com.docker.stack.namespace": "shop"
                                    },
                                    "Privileges": {
                                        "CredentialSpec": null,
                                        "SELinuxContext": null,
                                        "NoNewPrivileges": false
                                    },
                                    "Mounts": [
                                        {
                                            "Type": "volume",
                                            "Source": "shop_data",
                                            "Target": "/var/lib/data",
                                            "VolumeOptions": {
                                                "Labels": {
                                                    "com.docker.stack.namespace": "shop"
                                                }
                                            }
                                        }
                                    ],
                                    "StopGracePeriod": 10000000000,
                                    "Healthcheck": {
                                        "Test": [
                                            "CMD",
                                            "curl",
                                            "-f",
                                            "http://localhost"
                                        ],
                                        "Interval": 30000000000,
                                        "Retries": 3
                                    },
                                    "DNSConfig": {},
                                    "Secrets": [
                                        {
                                            "File": {
                                                "Name": "token",
                                                "UID": "0",
                                                "GID": "0",
                                                "Mode": 292
                                            },
                                            "SecretID": "xjg2a2knbbu3yhs95he6b7i7q",
                                            "SecretName": "shop_token"
                                        }
                                    ],
                                    "Configs": [
                                        {
                                            "File": {
                                                "Name": "site",
                                                "UID": "0",
                                                "GID": "0",
                                                "Mode": 292
                                            },
                                            "ConfigID": "q7b3b7tgibrmnfs3xmito24g0",
                                            "ConfigName": "shop_site"
                                        }
                                    ],
                                    "Isolation": "default"
                                },
                                "Resources": {
                                    "Limits": {
                                        "NanoCPUs": 500000000,
                                        "MemoryBytes": 134217728
                                    },
                                    "Reservations": {
                                        "NanoCPUs": 250000000,
                                        "MemoryBytes": 67108864
                                    }
                                },
                                "RestartPolicy": {
                                    "Condition": "any",
                                    "Delay": 5000000000,
                                    "MaxAttempts": 0
                                },
                                "Placement": {
                                    "Constraints": [
                                        "node.role == manager"
                                    ]
                                },
                                "Networks": [
                                    {
                                        "Target": "mchtttaf4172uwtvwe1w280m2",
                                        "Aliases": [
                                            "web"
                                        ]
                                    }
                                ],
                                "ForceUpdate": 0,
                                "Runtime": "container"
                            },
                            "Mode": {
                                "Replicated": {
                                    "Replicas": 2
                                }
                            },
                            "UpdateConfig": {
                                "Parallelism": 2,
                                "Delay": 10000000000,
                                "FailureAction": "rollback",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "start-first"
                            },
                            "RollbackConfig": {
                                "Parallelism": 1,
                                "FailureAction": "pause",
                                "Monitor": 5000000000,
                                "MaxFailureRatio": 0,
                                "Order": "stop-first"
                            },
                            "EndpointSpec": {
                                "Mode": "vip",
                                "Ports": [
                                    {
                                        "Protocol": "tcp",
                                        "TargetPort": 80,
                                        "PublishedPort": 8080,
                                        "PublishMode": "ingress"
                                    }
                                ]
                            }
                        },
                        "Endpoint": {
                            "Spec": {
                                "Mode": "vip",
                                "Ports": [
                                    {
                                        "Protocol": "tcp",
                                        "TargetPort": 80,
                                        "PublishedPort": 8080,
                                        "PublishMode": "ingress"
                                    }
                                ]
                            },
                            "Ports": [
                                {
                                    "Protocol": "tcp",
                                    "TargetPort": 80,
                                    "PublishedPort": 8080,
                                    "PublishMode": "ingress"
                                }
                            ],
                            "VirtualIPs": [
                                {
                                    "NetworkID": "qbptaime6pit2q5kcree6rm0a",
                                    "Addr": "10.0.0.6/24"
                                },
                                {
                                    "NetworkID": "mchtttaf4172uwtvwe1w280m2",
                                    "Addr": "10.0.1.2/24"
                                }
                            ]
                        }
                    }
                ]
                """#
        ),
    ]
}
