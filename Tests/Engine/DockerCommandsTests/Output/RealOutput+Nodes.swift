extension RealOutput {
    static let nodes: [RealOutput] = [
        RealOutput(
            #"node ls"#,
            output: #"""
                ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
                w5cqnzvi7yq6me34ulak2ynvo *   node1      Ready     Active         Leader           simulated
                yjmze3cw7m6oksoesfbeqmr0t     node2      Ready     Active         Reachable        simulated
                eovdownaf0hh4623uuqddm55p     node3      Ready     Active         Reachable        simulated
                urvfbym810739js8zpfuqrzni     node4      Ready     Drain                           simulated
                """#
        ),
        RealOutput(
            #"node ls -q"#,
            output: #"""
                w5cqnzvi7yq6me34ulak2ynvo
                yjmze3cw7m6oksoesfbeqmr0t
                eovdownaf0hh4623uuqddm55p
                urvfbym810739js8zpfuqrzni
                """#
        ),
        RealOutput(
            #"node ls --filter role=worker"#,
            output: #"""
                ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
                urvfbym810739js8zpfuqrzni     node4      Ready     Drain                           simulated
                """#
        ),
        RealOutput(
            #"node ls --filter role=boss"#,
            errors: #"""
                Error response from daemon: Invalid role filter: 'boss'
                """#,
            status: 1
        ),
        RealOutput(
            #"node ls --filter x=y"#,
            errors: #"""
                Error response from daemon: Invalid filter 'x'
                """#,
            status: 1
        ),
        RealOutput(
            #"node ls --format '{{.Hostname}} {{.TLSStatus}} {{.Self}}'"#,
            output: #"""
                node1 Ready true
                node2 Ready false
                node3 Ready false
                node4 Ready false
                """#
        ),
        RealOutput(
            #"node ls --format json"#,
            output: #"""
                {"Availability":"Active","EngineVersion":"simulated","Hostname":"node1","ID":"w5cqnzvi7yq6me34ulak2ynvo","ManagerStatus":"Leader","Self":true,"Status":"Ready","TLSStatus":"Ready"}
                {"Availability":"Active","EngineVersion":"simulated","Hostname":"node2","ID":"yjmze3cw7m6oksoesfbeqmr0t","ManagerStatus":"Reachable","Self":false,"Status":"Ready","TLSStatus":"Ready"}
                {"Availability":"Active","EngineVersion":"simulated","Hostname":"node3","ID":"eovdownaf0hh4623uuqddm55p","ManagerStatus":"Reachable","Self":false,"Status":"Ready","TLSStatus":"Ready"}
                {"Availability":"Drain","EngineVersion":"simulated","Hostname":"node4","ID":"urvfbym810739js8zpfuqrzni","ManagerStatus":"","Self":false,"Status":"Ready","TLSStatus":"Ready"}
                """#
        ),
        RealOutput(
            #"node ps"#,
            output: #"""
                ID             NAME                                   IMAGE            NODE      DESIRED STATE   CURRENT STATE           ERROR                       PORTS
                w78gel5suw7j   crashing.1                             shop/app:crash   node1     Shutdown        Failed 3 minutes ago    "task: non-zero exit (1)"   
                g358me3gy1xc    \_ crashing.1                         shop/app:crash   node1     Shutdown        Failed 3 minutes ago    "task: non-zero exit (1)"   
                r45rz4si1b1f   limited.1                              nginx:1.27       node1     Running         Running 3 minutes ago                               *:9100->80/tcp,*:9100->80/tcp
                xlul2fw2uhbn   shop_agent.w5cqnzvi7yq6me34ulak2ynvo   alpine:3.20      node1     Running         Running 3 minutes ago                               
                y2toqzhavp18   shop_web.1                             nginx:alpine     node1     Running         Running 2 minutes ago                               
                """#
        ),
        RealOutput(
            #"node ps node2 node4"#,
            output: #"""
                ID             NAME                                       IMAGE          NODE      DESIRED STATE   CURRENT STATE            ERROR     PORTS
                k6fluoi4qxv8    \_ limited.2                              nginx:1.27     node2     Running         Running 3 minutes ago              *:9100->80/tcp,*:9100->80/tcp
                k6fluoi4qxv8    \_ limited.2                              nginx:1.27     node2     Running         Running 3 minutes ago              *:9100->80/tcp,*:9100->80/tcp
                pvz4251fxh0o    \_ once.yjmze3cw7m6oksoesfbeqmr0t         alpine:3.20    node2     Complete        Complete 3 minutes ago             
                pvz4251fxh0o    \_ once.yjmze3cw7m6oksoesfbeqmr0t         alpine:3.20    node2     Complete        Complete 3 minutes ago             
                i4tipcujqvp4    \_ shop_agent.yjmze3cw7m6oksoesfbeqmr0t   alpine:3.20    node2     Running         Running 3 minutes ago              
                i4tipcujqvp4    \_ shop_agent.yjmze3cw7m6oksoesfbeqmr0t   alpine:3.20    node2     Running         Running 3 minutes ago              
                n1a6epyvcipn    \_ shop_web.2                             nginx:alpine   node2     Running         Running 2 minutes ago              
                n1a6epyvcipn    \_ shop_web.2                             nginx:alpine   node2     Running         Running 2 minutes ago              
                """#
        ),
        RealOutput(
            #"node ps nope node4 -q"#,
            errors: #"""
                Error response from daemon: node nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"node ps nope"#,
            errors: #"""
                Error response from daemon: node nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"node ls --filter name=node1 --filter name=node2 -q"#,
            output: #"""
                w5cqnzvi7yq6me34ulak2ynvo
                yjmze3cw7m6oksoesfbeqmr0t
                """#
        ),
        RealOutput(
            #"node ls --filter node.label=zone -q"#,
            output: #"""
                urvfbym810739js8zpfuqrzni
                """#
        ),
        RealOutput(
            #"node ls --filter label=zone=dc1 --format '{{.Hostname}}'"#,
            output: #"""
                node1
                node2
                node3
                """#
        ),
        RealOutput(
            #"node ls --filter membership=accepted --format '{{.ID}} {{if .Self}}*{{end}}'"#,
            output: #"""
                w5cqnzvi7yq6me34ulak2ynvo *
                yjmze3cw7m6oksoesfbeqmr0t 
                eovdownaf0hh4623uuqddm55p 
                urvfbym810739js8zpfuqrzni 
                """#
        ),
        RealOutput(
            #"node ls --filter membership=foo"#,
            errors: #"""
                Error response from daemon: Invalid membership filter: 'foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"node ls --format 'table {{.Hostname}}\t{{.Self}}\t{{.ManagerStatus}}'"#,
            output: #"""
                HOSTNAME             MANAGER STATUS
                node1      true      Leader
                node2      false     Reachable
                node3      false     Reachable
                node4      false     
                """#
        ),
        RealOutput(
            #"node ls --format 'table {{.ID}} {{.Hostname}}'"#,
            output: #"""
                ID HOSTNAME
                w5cqnzvi7yq6me34ulak2ynvo node1
                yjmze3cw7m6oksoesfbeqmr0t node2
                eovdownaf0hh4623uuqddm55p node3
                urvfbym810739js8zpfuqrzni node4
                """#
        ),
    ]
}
