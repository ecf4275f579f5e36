extension RealOutput {
    static let networks: [RealOutput] = [
        RealOutput(
            #"network ls"#,
            output: #"""
                NETWORK ID     NAME              DRIVER    SCOPE
                2155ca1a1e5e   bridge            bridge    local
                51e43907c7e9   docker_gwbridge   bridge    local
                d37ca34a4bd3   host              host      local
                qbptaime6pit   ingress           overlay   swarm
                4e5dbebccc74   none              null      local
                mchtttaf4172   shop_front        overlay   swarm
                """#
        ),
        RealOutput(
            #"network ls --no-trunc"#,
            output: #"""
                NETWORK ID                                                         NAME              DRIVER    SCOPE
                2155ca1a1e5e8c36dea147066eaebd7643856d2f9bfdd8b68e6ccd698e3d1994   bridge            bridge    local
                51e43907c7e9e7c8944f8321da247a47d4a495529fbd62642d4685a6e1c54338   docker_gwbridge   bridge    local
                d37ca34a4bd3e35707be280102d9e33cb017e5fad22d27d9e53b86c69b93952e   host              host      local
                qbptaime6pit2q5kcree6rm0a                                          ingress           overlay   swarm
                4e5dbebccc74aa11357a7354872b0764ace5fbd20f64abc76e0f5a679e775403   none              null      local
                mchtttaf4172uwtvwe1w280m2                                          shop_front        overlay   swarm
                """#
        ),
        RealOutput(
            #"network ls --filter driver=overlay -q"#,
            output: #"""
                qbptaime6pit
                mchtttaf4172
                """#
        ),
        RealOutput(
            #"network ls --filter type=foo"#,
            errors: #"""
                Error response from daemon: invalid filter: 'type'='foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"network ls --filter scope=local --format raw"#,
            output: #"""
                network_id: 2155ca1a1e5e
                name: bridge
                driver: bridge
                scope: local

                network_id: 51e43907c7e9
                name: docker_gwbridge
                driver: bridge
                scope: local

                network_id: d37ca34a4bd3
                name: host
                driver: host
                scope: local

                network_id: 4e5dbebccc74
                name: none
                driver: null
                scope: local

                """#
        ),
        RealOutput(
            #"network ls --format json --filter name=shop_front"#,
            output: #"""
                {"CreatedAt":"2026-12-20 14:15:21.103724331 +0000 UTC","Driver":"overlay","ID":"mchtttaf4172","IPv4":"true","IPv6":"false","Internal":"false","Labels":"com.docker.stack.namespace=shop","Name":"shop_front","Scope":"swarm"}
                """#
        ),
        RealOutput(
            #"network ls --filter label=com.docker.stack.namespace=shop -q"#,
            output: #"""
                mchtttaf4172
                """#
        ),
        RealOutput(
            #"network ls --filter name=br --format '{{.Name}} {{.Driver}}'"#,
            output: #"""
                bridge bridge
                docker_gwbridge bridge
                """#
        ),
        RealOutput(
            #"network ls --filter dangling=true --format '{{.Name}}'"#,
            output: #"""
                docker_gwbridge
                ingress
                """#
        ),
        RealOutput(
            #"network ls --filter type=builtin --format '{{.Name}}'"#,
            output: #"""
                bridge
                host
                none
                """#
        ),
        RealOutput(
            #"network ls --filter id=nosuch -q"#
        ),
        RealOutput(
            #"network ls -q --format json --filter name=shop_front"#,
            output: #"""
                {"CreatedAt":"2026-12-20 14:15:21.103724331 +0000 UTC","Driver":"overlay","ID":"mchtttaf4172","IPv4":"true","IPv6":"false","Internal":"false","Labels":"com.docker.stack.namespace=shop","Name":"shop_front","Scope":"swarm"}
                """#
        ),
        RealOutput(
            #"volume ls"#,
            output: #"""
                DRIVER    VOLUME NAME
                local     scratch
                local     shop_data
                """#
        ),
        RealOutput(
            #"volume ls -q"#,
            output: #"""
                scratch
                shop_data
                """#
        ),
        RealOutput(
            #"volume ls --format json"#,
            output: #"""
                {"Availability":"N/A","Driver":"local","Group":"N/A","Labels":"a=b","Links":"N/A","Mountpoint":"/var/lib/docker/volumes/scratch/_data","Name":"scratch","Scope":"local","Size":"N/A","Status":"N/A"}
                {"Availability":"N/A","Driver":"local","Group":"N/A","Labels":"com.docker.stack.namespace=shop","Links":"N/A","Mountpoint":"/var/lib/docker/volumes/shop_data/_data","Name":"shop_data","Scope":"local","Size":"N/A","Status":"N/A"}
                """#
        ),
        RealOutput(
            #"volume ls --filter dangling=true"#,
            output: #"""
                DRIVER    VOLUME NAME
                local     scratch
                """#
        ),
        RealOutput(
            #"volume ls --filter name=scr --format '{{.Name}} {{.Label "a"}}'"#,
            output: #"""
                scratch b
                """#
        ),
        RealOutput(
            #"volume ls --filter label=a=c -q"#
        ),
        RealOutput(
            #"volume ls --filter driver=local -q"#,
            output: #"""
                scratch
                shop_data
                """#
        ),
    ]
}
