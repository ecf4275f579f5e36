extension RealOutput {
    static let stacks: [RealOutput] = [
        RealOutput(
            #"stack ls"#,
            output: #"""
                NAME      SERVICES
                shop      2
                """#
        ),
        RealOutput(
            #"stack ls --format json"#,
            output: #"""
                {"Name":"shop","Services":"2"}
                """#
        ),
        RealOutput(
            #"stack ps shop"#,
            output: #"""
                ID             NAME                                   IMAGE          NODE      DESIRED STATE   CURRENT STATE           ERROR     PORTS
                wq09w3hlwd43   shop_agent.eovdownaf0hh4623uuqddm55p   alpine:3.20    node3     Running         Running 3 minutes ago             
                xlul2fw2uhbn   shop_agent.w5cqnzvi7yq6me34ulak2ynvo   alpine:3.20    node1     Running         Running 3 minutes ago             
                i4tipcujqvp4   shop_agent.yjmze3cw7m6oksoesfbeqmr0t   alpine:3.20    node2     Running         Running 3 minutes ago             
                y2toqzhavp18   shop_web.1                             nginx:alpine   node1     Running         Running 2 minutes ago             
                n1a6epyvcipn   shop_web.2                             nginx:alpine   node2     Running         Running 2 minutes ago             
                """#
        ),
        RealOutput(
            #"stack ps nope"#,
            errors: #"""
                nothing found in stack: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"stack ps shop -q"#,
            output: #"""
                wq09w3hlwd43
                xlul2fw2uhbn
                i4tipcujqvp4
                y2toqzhavp18
                n1a6epyvcipn
                """#
        ),
        RealOutput(
            #"stack services shop"#,
            output: #"""
                ID             NAME         MODE         REPLICAS   IMAGE          PORTS
                4ggcltr4eilc   shop_agent   global       3/3        alpine:3.20    
                ul8d2wmb6o1y   shop_web     replicated   2/2        nginx:alpine   *:8080->80/tcp
                """#
        ),
        RealOutput(
            #"stack services shop -q --filter name=shop_web"#,
            output: #"""
                ul8d2wmb6o1y
                """#
        ),
        RealOutput(
            #"stack services nope"#,
            errors: #"""
                Nothing found in stack: nope
                """#
        ),
        RealOutput(
            #"stack ls --format 'table {{.Name}}'"#,
            output: #"""
                NAME
                shop
                """#
        ),
        RealOutput(
            #"stack ps shop --filter name=shop_web.1 --format '{{.Name}} {{.Node}}'"#,
            output: #"""
                shop_web.1 node1
                """#
        ),
        RealOutput(
            #"stack ps shop --filter node=node1 --format '{{.Name}}'"#,
            output: #"""
                shop_agent.w5cqnzvi7yq6me34ulak2ynvo
                shop_web.1
                """#
        ),
        RealOutput(
            #"stack services shop --format 'table {{.Name}}\t{{.Replicas}}'"#,
            output: #"""
                NAME         REPLICAS
                shop_agent   3/3
                shop_web     2/2
                """#
        ),
    ]
}
