extension RealOutput {
    static let containers: [RealOutput] = [
        RealOutput(
            #"container ls"#,
            output: #"""
                CONTAINER ID   IMAGE          COMMAND                  CREATED         STATUS                   PORTS                                     NAMES
                7accbc3587ad   nginx:1.27     "nginx -g 'daemon of…"   3 minutes ago   Up 3 minutes             0.0.0.0:9100->80/tcp, [::]:9100->80/tcp   limited.1.r45rz4si1b1f1s1vuqmuhkc1w
                8582f09ec464   alpine:3.20    "sleep 1000"             3 minutes ago   Up 3 minutes                                                       shop_agent.w5cqnzvi7yq6me34ulak2ynvo.xlul2fw2uhbnooziiobemx8v6
                f0ce3aee7ad9   nginx:alpine   ""                       3 minutes ago   Up 3 minutes (healthy)   80/tcp                                    shop_web.1.y2toqzhavp18zd08xjddywuh0
                """#
        ),
        RealOutput(
            #"container ls -a"#,
            output: #"""
                CONTAINER ID   IMAGE            COMMAND                  CREATED         STATUS                     PORTS                                     NAMES
                7afead89a4fb   shop/app:crash   ""                       3 minutes ago   Exited (1) 3 minutes ago                                             crashing.1.w78gel5suw7j3pfc5iz7jug47
                7accbc3587ad   nginx:1.27       "nginx -g 'daemon of…"   3 minutes ago   Up 3 minutes               0.0.0.0:9100->80/tcp, [::]:9100->80/tcp   limited.1.r45rz4si1b1f1s1vuqmuhkc1w
                8582f09ec464   alpine:3.20      "sleep 1000"             3 minutes ago   Up 3 minutes                                                         shop_agent.w5cqnzvi7yq6me34ulak2ynvo.xlul2fw2uhbnooziiobemx8v6
                f0ce3aee7ad9   nginx:alpine     ""                       3 minutes ago   Up 3 minutes (healthy)     80/tcp                                    shop_web.1.y2toqzhavp18zd08xjddywuh0
                7b5e7e951018   shop/app:crash   ""                       3 minutes ago   Exited (1) 3 minutes ago                                             crashing.1.g358me3gy1xcvnp7pr9ren0cb
                """#
        ),
        RealOutput(
            #"container ls --last 1 -q"#,
            output: #"""
                7afead89a4fb
                """#
        ),
        RealOutput(
            #"container ls -l --no-trunc"#,
            output: #"""
                CONTAINER ID                                                       IMAGE            COMMAND   CREATED         STATUS                     PORTS     NAMES
                7afead89a4fbd6566c2d5d13d3f4f1da2817edaae5e887a5addd2bd4e706ca1e   shop/app:crash   ""        3 minutes ago   Exited (1) 3 minutes ago             crashing.1.w78gel5suw7j3pfc5iz7jug47
                """#
        ),
        RealOutput(
            #"container ls -q --format x"#,
            output: #"""
                7accbc3587ad
                8582f09ec464
                f0ce3aee7ad9
                """#,
            errors: #"""
                WARNING: Ignoring custom format, because both --format and --quiet are set.
                """#
        ),
        RealOutput(
            #"container ls --format '{{.Foo}}'"#,
            errors: #"""
                failed to execute template: template: :1:2: executing "" at <.Foo>: can't evaluate field Foo in type *formatter.ContainerContext
                """#,
            status: 1
        ),
        RealOutput(
            #"container ls --format '{{foo}}'"#,
            errors: #"""
                failed to parse template: template: :1: function "foo" not defined
                """#,
            status: 1
        ),
        RealOutput(
            #"container ls --filter status=foo"#,
            errors: #"""
                Error response from daemon: invalid filter 'status=foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"container ls --filter name=timecheck --format '{{.Names}} {{.State}} {{.Ports}}'"#
        ),
        RealOutput(
            #"container ls --filter name=limited --format 'table {{.Image}}\t{{.Mounts}}\t{{.Networks}}\t{{.Size}}'"#,
            output: #"""
                IMAGE        MOUNTS    NETWORKS   SIZE
                nginx:1.27   /etc      ingress    0B
                """#
        ),
        RealOutput(
            #"container ls --filter name=limited --format raw"#,
            output: #"""
                container_id: 7accbc3587ad
                image: nginx:1.27
                command: "nginx -g 'daemon of…"
                created_at: 2026-12-20 14:15:21 +0000 UTC
                state: running
                status: Up 3 minutes
                names: limited.1.r45rz4si1b1f1s1vuqmuhkc1w
                labels: com.docker.swarm.node.id=w5cqnzvi7yq6me34ulak2ynvo,com.docker.swarm.service.id=d7vynjjjjqn04wwq1rdjuajex,com.docker.swarm.service.name=limited,com.docker.swarm.task.id=r45rz4si1b1f1s1vuqmuhkc1w,com.docker.swarm.task.name=limited.1.r45rz4si1b1f1s1vuqmuhkc1w,com.docker.swarm.task=
                ports: 0.0.0.0:9100->80/tcp, [::]:9100->80/tcp

                """#
        ),
        RealOutput(
            #"container ls --filter name=limited --format json"#,
            output: #"""
                {"Command":"\"nginx -g 'daemon of…\"","CreatedAt":"2026-12-20 14:15:21 +0000 UTC","ID":"7accbc3587ad","Image":"nginx:1.27","Labels":"com.docker.swarm.node.id=w5cqnzvi7yq6me34ulak2ynvo,com.docker.swarm.service.id=d7vynjjjjqn04wwq1rdjuajex,com.docker.swarm.service.name=limited,com.docker.swarm.task.id=r45rz4si1b1f1s1vuqmuhkc1w,com.docker.swarm.task.name=limited.1.r45rz4si1b1f1s1vuqmuhkc1w,com.docker.swarm.task=","LocalVolumes":"0","Mounts":"/etc","Names":"limited.1.r45rz4si1b1f1s1vuqmuhkc1w","Networks":"ingress","Platform":null,"Ports":"0.0.0.0:9100-\u003e80/tcp, [::]:9100-\u003e80/tcp","RunningFor":"3 minutes ago","Size":"0B","State":"running","Status":"Up 3 minutes"}
                """#
        ),
        RealOutput(
            #"container ls --format '{{.ID}}: {{.Command}}'"#,
            output: #"""
                7accbc3587ad: "nginx -g 'daemon of…"
                8582f09ec464: "sleep 1000"
                f0ce3aee7ad9: ""
                """#
        ),
        RealOutput(
            #"container ls --format '{{.Names}} {{.Label "com.docker.swarm.service.name"}}'"#,
            output: #"""
                limited.1.r45rz4si1b1f1s1vuqmuhkc1w limited
                shop_agent.w5cqnzvi7yq6me34ulak2ynvo.xlul2fw2uhbnooziiobemx8v6 shop_agent
                shop_web.1.y2toqzhavp18zd08xjddywuh0 shop_web
                """#
        ),
        RealOutput(
            #"container ls --no-trunc --format '{{.Command}} {{.Mounts}}'"#,
            output: #"""
                "nginx -g 'daemon off;'" /etc
                "sleep 1000" 
                "" shop_data
                """#
        ),
        RealOutput(
            #"container ls --filter ancestor=nginx:alpine -q"#,
            output: #"""
                f0ce3aee7ad9
                """#
        ),
        RealOutput(
            #"container ls --filter ancestor=alpine -q"#,
            output: #"""
                8582f09ec464
                """#
        ),
        RealOutput(
            #"container ls --filter health=healthy -q"#,
            output: #"""
                f0ce3aee7ad9
                """#
        ),
        RealOutput(
            #"container ls --filter network=shop_front -q"#,
            output: #"""
                8582f09ec464
                f0ce3aee7ad9
                """#
        ),
        RealOutput(
            #"container ls --filter volume=/var/lib/data -q"#,
            output: #"""
                f0ce3aee7ad9
                """#
        ),
        RealOutput(
            #"container ls --filter publish=9100 -q"#,
            output: #"""
                7accbc3587ad
                """#
        ),
        RealOutput(
            #"container ls --filter exited=1 -q"#,
            output: #"""
                7afead89a4fb
                7b5e7e951018
                """#
        ),
        RealOutput(
            #"container ls --filter label=com.docker.stack.namespace=shop -q"#,
            output: #"""
                8582f09ec464
                f0ce3aee7ad9
                """#
        ),
        RealOutput(
            #"container ls -a --filter since=7accbc3587ad -q"#,
            output: #"""
                7afead89a4fb
                """#
        ),
        RealOutput(
            #"container ls -a --filter before=nope -q"#,
            errors: #"""
                Error response from daemon: No such container: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"container ls -a --filter status=exited --format '{{.State}} {{.Names}}'"#,
            output: #"""
                exited crashing.1.w78gel5suw7j3pfc5iz7jug47
                exited crashing.1.g358me3gy1xcvnp7pr9ren0cb
                """#
        ),
        RealOutput(
            #"container ls -q --format json"#,
            output: #"""
                7accbc3587ad
                8582f09ec464
                f0ce3aee7ad9
                """#,
            errors: #"""
                WARNING: Ignoring custom format, because both --format and --quiet are set.
                """#
        ),
        RealOutput(
            #"container ls -q --format raw"#,
            output: #"""
                container_id: 7accbc3587ad
                container_id: 8582f09ec464
                container_id: f0ce3aee7ad9
                """#,
            errors: #"""
                WARNING: Ignoring custom format, because both --format and --quiet are set.
                """#
        ),
        RealOutput(
            #"image ls alpine"#,
            output: #"""
                REPOSITORY   TAG       IMAGE ID       CREATED         SIZE
                alpine       3.20      cc5c20f7d4b2   3 minutes ago   8MB
                alpine       edge      68d219d47c30   3 minutes ago   8MB
                alpine       latest    0a17499079b4   3 minutes ago   8MB
                """#
        ),
        RealOutput(
            #"image ls --digests --filter reference=nginx:1*"#,
            output: #"""
                REPOSITORY   TAG       DIGEST    IMAGE ID       CREATED         SIZE
                nginx        1.27      <none>    eb49ab5dfdd3   3 minutes ago   188MB
                """#
        ),
        RealOutput(
            #"image ls -q --no-trunc nginx:alpine"#,
            output: #"""
                sha256:039221a1af1fe6862053b6865f5dd420f1b4b267d3c5d6ab6d2b20c6c1beddeb
                """#
        ),
        RealOutput(
            #"image ls --format json alpine:3.20"#,
            output: #"""
                {"Containers":"N/A","CreatedAt":"2026-12-20 14:15:14 +0000 UTC","CreatedSince":"3 minutes ago","Digest":"\u003cnone\u003e","ID":"cc5c20f7d4b2","Repository":"alpine","SharedSize":"N/A","Size":"8MB","Tag":"3.20","UniqueSize":"N/A","VirtualSize":"8MB"}
                """#
        ),
        RealOutput(
            #"image ls --filter dangling=true"#,
            output: #"""
                REPOSITORY   TAG       IMAGE ID   CREATED   SIZE
                """#
        ),
        RealOutput(
            #"image ls --format '{{.Repository}}:{{.Tag}} {{.Size}}' alpine:3.20"#,
            output: #"""
                alpine:3.20 8MB
                """#
        ),
        RealOutput(
            #"image ls nosuch"#,
            output: #"""
                REPOSITORY   TAG       IMAGE ID   CREATED   SIZE
                """#
        ),
    ]
}
