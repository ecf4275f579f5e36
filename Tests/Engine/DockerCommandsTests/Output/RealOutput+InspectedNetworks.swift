extension RealOutput {
    static let inspectedNetworks: [RealOutput] = [
        RealOutput(
            #"network inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error response from daemon: network nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"network inspect -f '{{.ID}} {{.Labels}} {{.Created}}' shop_front"#,
            output: #"""
                mchtttaf4172uwtvwe1w280m2 map[com.docker.stack.namespace:shop] 2026-12-20 14:15:21.103724331 +0000 UTC
                """#
        ),
        RealOutput(
            #"network inspect -f '{{.Id}}' shop_front"#,
            output: #"""
                mchtttaf4172uwtvwe1w280m2
                """#
        ),
        RealOutput(
            #"network inspect -f '{{foo}}' shop_front"#,
            errors: #"""
                template parsing error: template: :1: function "foo" not defined
                """#,
            status: 64
        ),
        RealOutput(
            #"network inspect bridge -f '{{json .IPAM}}'"#,
            output: #"""
                {"Driver":"default","Options":null,"Config":[{"Subnet":"172.17.0.0/16","Gateway":"172.17.0.1"}]}
                """#
        ),
        RealOutput(
            #"network inspect ingress -f '{{range .IPAM.Config}}{{.Subnet}}{{end}}'"#,
            output: #"""
                10.0.0.0/24
                """#
        ),
        RealOutput(
            #"network inspect shop_front --format '{{.Name}} {{.IPAM}} {{.Scope}} {{.Internal}} {{.Attachable}} {{.ConfigOnly}}'"#,
            output: #"""
                shop_front {default map[] [{10.0.1.0/24  10.0.1.1 map[]}]} swarm false false false
                """#
        ),
        RealOutput(
            #"network inspect shop_front --format '{{json .Labels}} {{json .Created}} {{.Foo}}'"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:37: executing "" at <.Foo>: map has no entry for key "Foo"
                """#,
            status: 1
        ),
        RealOutput(
            #"network inspect host --format '{{.Driver}} {{.ID}}'"#,
            output: #"""
                host d37ca34a4bd3e35707be280102d9e33cb017e5fad22d27d9e53b86c69b93952e
                """#
        ),
        RealOutput(
            #"volume inspect scratch"#,
            output: #"""
                [
                    {
                        "CreatedAt": "2026-12-20T14:15:25.663957472Z",
                        "Driver": "local",
                        "Labels": {
                            "a": "b"
                        },
                        "Mountpoint": "/var/lib/docker/volumes/scratch/_data",
                        "Name": "scratch",
                        "Options": null,
                        "Scope": "local"
                    }
                ]
                """#
        ),
        RealOutput(
            #"volume inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error response from daemon: get nope: no such volume
                """#,
            status: 1
        ),
        RealOutput(
            #"volume inspect -f '{{.Mountpoint}} {{.Labels.a}} {{.Labels.b}}' scratch"#,
            output: #"""
                /var/lib/docker/volumes/scratch/_data b <no value>
                """#
        ),
        RealOutput(
            #"volume inspect -f '{{.Foo}}' scratch"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <.Foo>: can't evaluate field Foo in type volume.Volume
                """#,
            status: 1
        ),
        RealOutput(
            #"volume inspect scratch --format '{{json .}}'"#,
            output: #"""
                {"CreatedAt":"2026-12-20T14:15:25.663957472Z","Driver":"local","Labels":{"a":"b"},"Mountpoint":"/var/lib/docker/volumes/scratch/_data","Name":"scratch","Options":null,"Scope":"local"}
                """#
        ),
        RealOutput(
            #"volume inspect scratch --format '{{.Options}} {{.Scope}} {{.UsageData}}'"#,
            output: #"""
                map[] local <nil>
                """#
        ),
    ]
}
