extension RealOutput {
    static let data: [RealOutput] = [
        RealOutput(
            #"config ls"#,
            output: #"""
                ID                          NAME        CREATED         UPDATED
                q7b3b7tgibrmnfs3xmito24g0   shop_site   3 minutes ago   3 minutes ago
                """#
        ),
        RealOutput(
            #"config ls --format '{{.Name}}|{{.Label "com.docker.stack.namespace"}}|{{.Labels}}'"#,
            output: #"""
                shop_site|shop|com.docker.stack.namespace=shop
                """#
        ),
        RealOutput(
            #"config ls --format 'table {{.Label "com.docker.stack.namespace"}}\t{{.Name}}'"#,
            output: #"""
                namespace   NAME
                shop        shop_site
                """#
        ),
        RealOutput(
            #"config ls --filter foo=bar"#,
            errors: #"""
                Error response from daemon: Invalid filter 'foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"config ls --format raw"#,
            output: #"""
                raw
                """#
        ),
        RealOutput(
            #"config ls --filter name=shop -q"#,
            output: #"""
                q7b3b7tgibrmnfs3xmito24g0
                """#
        ),
        RealOutput(
            #"config ls --filter id=zzz"#,
            output: #"""
                ID        NAME      CREATED   UPDATED
                """#
        ),
        RealOutput(
            #"secret ls"#,
            output: #"""
                ID                          NAME         DRIVER    CREATED         UPDATED
                xjg2a2knbbu3yhs95he6b7i7q   shop_token             3 minutes ago   3 minutes ago
                """#
        ),
        RealOutput(
            #"secret ls -q"#,
            output: #"""
                xjg2a2knbbu3yhs95he6b7i7q
                """#
        ),
        RealOutput(
            #"secret ls --format json"#,
            output: #"""
                {"CreatedAt":"3 minutes ago","Driver":"","ID":"xjg2a2knbbu3yhs95he6b7i7q","Labels":"com.docker.stack.namespace=shop","Name":"shop_token","UpdatedAt":"3 minutes ago"}
                """#
        ),
        RealOutput(
            #"secret ls --filter label=com.docker.stack.namespace -q"#,
            output: #"""
                xjg2a2knbbu3yhs95he6b7i7q
                """#
        ),
    ]
}
