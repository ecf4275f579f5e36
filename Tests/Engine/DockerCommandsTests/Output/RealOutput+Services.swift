extension RealOutput {
    static let services: [RealOutput] = [
        RealOutput(
            #"service ls"#,
            output: #"""
                ID             NAME         MODE             REPLICAS               IMAGE                       PORTS
                jngcamzgy9en   crashing     replicated       0/1                    shop/app:crash              
                d7vynjjjjqn0   limited      replicated       3/4 (max 1 per node)   nginx:1.27                  *:9000-9001->9000-9001/tcp
                w02igyf81val   once         replicated job   0/2 (2/2 completed)    alpine:3.20                 
                4ggcltr4eilc   shop_agent   global           3/3                    alpine:3.20                 
                ul8d2wmb6o1y   shop_web     replicated       2/2                    nginx:alpine                *:8080->80/tcp
                ig0rdyw7677d   timecheck    replicated       1/1                    diamol/ch12-timecheck:1.0   
                """#
        ),
        RealOutput(
            #"service ls -q"#,
            output: #"""
                jngcamzgy9en
                d7vynjjjjqn0
                w02igyf81val
                4ggcltr4eilc
                ul8d2wmb6o1y
                ig0rdyw7677d
                """#
        ),
        RealOutput(
            #"service ls --filter mode=global"#,
            output: #"""
                ID             NAME         MODE      REPLICAS   IMAGE         PORTS
                4ggcltr4eilc   shop_agent   global    3/3        alpine:3.20   
                """#
        ),
        RealOutput(
            #"service ls --filter label=tier --filter name=limited"#,
            output: #"""
                ID             NAME      MODE         REPLICAS               IMAGE        PORTS
                d7vynjjjjqn0   limited   replicated   3/4 (max 1 per node)   nginx:1.27   *:9000-9001->9000-9001/tcp
                """#
        ),
        RealOutput(
            #"service ls --filter name=none"#,
            output: #"""
                ID        NAME      MODE      REPLICAS   IMAGE     PORTS
                """#
        ),
        RealOutput(
            #"service ls --filter foo=bar"#,
            errors: #"""
                Error response from daemon: Invalid filter 'foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.Name}}: {{.Replicas}}'"#,
            output: #"""
                crashing: 0/1
                limited: 3/4 (max 1 per node)
                once: 0/2 (2/2 completed)
                shop_agent: 3/3
                shop_web: 2/2
                timecheck: 1/1
                """#
        ),
        RealOutput(
            #"service ls --format 'table {{.Name}}\t{{upper .Mode}}\t{{json .ID}}'"#,
            output: #"""
                NAME         MODE             ID
                crashing     REPLICATED       "jngcamzgy9en"
                limited      REPLICATED       "d7vynjjjjqn0"
                once         REPLICATED JOB   "w02igyf81val"
                shop_agent   GLOBAL           "4ggcltr4eilc"
                shop_web     REPLICATED       "ul8d2wmb6o1y"
                timecheck    REPLICATED       "ig0rdyw7677d"
                """#
        ),
        RealOutput(
            #"service ls --format json"#,
            output: #"""
                {"ID":"jngcamzgy9en","Image":"shop/app:crash","Mode":"replicated","Name":"crashing","Ports":"","Replicas":"0/1"}
                {"ID":"d7vynjjjjqn0","Image":"nginx:1.27","Mode":"replicated","Name":"limited","Ports":"*:9000-9001-\u003e9000-9001/tcp","Replicas":"3/4 (max 1 per node)"}
                {"ID":"w02igyf81val","Image":"alpine:3.20","Mode":"replicated job","Name":"once","Ports":"","Replicas":"0/2 (2/2 completed)"}
                {"ID":"4ggcltr4eilc","Image":"alpine:3.20","Mode":"global","Name":"shop_agent","Ports":"","Replicas":"3/3"}
                {"ID":"ul8d2wmb6o1y","Image":"nginx:alpine","Mode":"replicated","Name":"shop_web","Ports":"*:8080-\u003e80/tcp","Replicas":"2/2"}
                {"ID":"ig0rdyw7677d","Image":"diamol/ch12-timecheck:1.0","Mode":"replicated","Name":"timecheck","Ports":"","Replicas":"1/1"}
                """#
        ),
        RealOutput(
            #"service ls --format raw --filter name=limited"#,
            output: #"""
                id: d7vynjjjjqn0
                name: limited
                mode: replicated
                replicas: 3/4 (max 1 per node)
                image: nginx:1.27
                ports: *:9000-9001->9000-9001/tcp

                """#
        ),
        RealOutput(
            #"service ls -q --format raw"#,
            output: #"""
                id: jngcamzgy9en
                id: d7vynjjjjqn0
                id: w02igyf81val
                id: 4ggcltr4eilc
                id: ul8d2wmb6o1y
                id: ig0rdyw7677d
                """#
        ),
        RealOutput(
            #"service ls --format '{{.Foo}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <.Foo>: can't evaluate field Foo in type *service.serviceContext
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.Name'"#,
            errors: #"""
                template parsing error: template: :1: unclosed action
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{foo .Name}}'"#,
            errors: #"""
                template parsing error: template: :1: function "foo" not defined
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format 'table {{.Name}} {{pad .Mode 2 2}} {{len .Name}}'"#,
            output: #"""
                NAME   MODE   4
                crashing   replicated   8
                limited   replicated   7
                once   replicated job   4
                shop_agent   global   10
                shop_web   replicated   8
                timecheck   replicated   9
                """#
        ),
        RealOutput(
            #"service ls --format '{{range $i, $w := split .Name "_"}}{{if $i}}/{{end}}{{title $w}}{{else}}-{{end}}'"#,
            output: #"""
                Crashing
                Limited
                Once
                Shop/Agent
                Shop/Web
                Timecheck
                """#
        ),
        RealOutput(
            #"service ls --format '{{with .Ports}}{{.}}{{else}}none{{end}}'"#,
            output: #"""
                none
                *:9000-9001->9000-9001/tcp
                none
                none
                *:8080->80/tcp
                none
                """#
        ),
        RealOutput(
            #"service ls --format '{{/* names */ -}} {{.Name | printf "%-12s|"}}'"#,
            output: #"""
                crashing    |
                limited     |
                once        |
                shop_agent  |
                shop_web    |
                timecheck   |
                """#
        ),
        RealOutput(
            #"service ls --format '{{eq .Name 3}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <eq .Name 3>: error calling eq: incompatible types for comparison
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{join .Name ","}}'"#,
            errors: #"""
                template parsing error: template: :1:7: executing "" at <.Name>: wrong type for value; expected []string; got string
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.Name.Foo}}'"#,
            errors: #"""
                template parsing error: template: :1:7: executing "" at <.Name.Foo>: can't evaluate field Foo in type string
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps timecheck"#,
            output: #"""
                ID             NAME              IMAGE                       NODE      DESIRED STATE   CURRENT STATE            ERROR     PORTS
                qvsvfpxqauq3   timecheck.1       diamol/ch12-timecheck:1.0   node3     Running         Running 3 minutes ago              
                hvswfrrvn12w    \_ timecheck.1   diamol/ch12-timecheck:1.0   node3     Shutdown        Shutdown 3 minutes ago             
                """#
        ),
        RealOutput(
            #"service ps crashing"#,
            output: #"""
                ID             NAME             IMAGE            NODE      DESIRED STATE   CURRENT STATE          ERROR                       PORTS
                w78gel5suw7j   crashing.1       shop/app:crash   node1     Shutdown        Failed 3 minutes ago   "task: non-zero exit (1)"   
                g358me3gy1xc    \_ crashing.1   shop/app:crash   node1     Shutdown        Failed 3 minutes ago   "task: non-zero exit (1)"   
                """#
        ),
        RealOutput(
            #"service ps crashing --no-trunc"#,
            output: #"""
                ID                          NAME             IMAGE            NODE      DESIRED STATE   CURRENT STATE          ERROR                       PORTS
                w78gel5suw7j3pfc5iz7jug47   crashing.1       shop/app:crash   node1     Shutdown        Failed 3 minutes ago   "task: non-zero exit (1)"   
                g358me3gy1xcvnp7pr9ren0cb    \_ crashing.1   shop/app:crash   node1     Shutdown        Failed 3 minutes ago   "task: non-zero exit (1)"   
                """#
        ),
        RealOutput(
            #"service ps limited --no-resolve"#,
            output: #"""
                ID             NAME                          IMAGE        NODE                        DESIRED STATE   CURRENT STATE           ERROR                              PORTS
                r45rz4si1b1f   d7vynjjjjqn04wwq1rdjuajex.1   nginx:1.27   w5cqnzvi7yq6me34ulak2ynvo   Running         Running 3 minutes ago                                      *:9100->80/tcp,*:9100->80/tcp
                k6fluoi4qxv8   d7vynjjjjqn04wwq1rdjuajex.2   nginx:1.27   yjmze3cw7m6oksoesfbeqmr0t   Running         Running 3 minutes ago                                      *:9100->80/tcp,*:9100->80/tcp
                5qaq1nrg1pmy   d7vynjjjjqn04wwq1rdjuajex.3   nginx:1.27   eovdownaf0hh4623uuqddm55p   Running         Running 3 minutes ago                                      *:9100->80/tcp,*:9100->80/tcp
                y12sdnqscfb7   d7vynjjjjqn04wwq1rdjuajex.4   nginx:1.27                               Running         Pending 3 minutes ago   "no suitable node (host-mode p…"   
                """#
        ),
        RealOutput(
            #"service ps limited --filter node=node2"#,
            output: #"""
                ID             NAME        IMAGE        NODE      DESIRED STATE   CURRENT STATE           ERROR     PORTS
                k6fluoi4qxv8   limited.2   nginx:1.27   node2     Running         Running 3 minutes ago             *:9100->80/tcp,*:9100->80/tcp
                """#
        ),
        RealOutput(
            #"service ps nope once nada"#,
            output: #"""
                ID             NAME                             IMAGE         NODE      DESIRED STATE   CURRENT STATE            ERROR     PORTS
                n0ap6oft0fhf   once.1                           alpine:3.20   node3     Complete        Complete 3 minutes ago             
                pvz4251fxh0o   once.yjmze3cw7m6oksoesfbeqmr0t   alpine:3.20   node2     Complete        Complete 3 minutes ago             
                """#,
            errors: #"""
                no such service: nope
                no such service: nada
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps nope"#,
            errors: #"""
                no such service: nope
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps crashing --filter desired-state=shutdown -q"#,
            output: #"""
                w78gel5suw7j3pfc5iz7jug47
                g358me3gy1xcvnp7pr9ren0cb
                """#
        ),
        RealOutput(
            #"service ps crashing --filter bogus=1"#,
            errors: #"""
                Error response from daemon: Invalid filter 'bogus'
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps crashing --filter desired-state=foo"#,
            errors: #"""
                Error response from daemon: Invalid desired-state filter: 'foo'
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps crashing --filter node=nope"#,
            errors: #"""
                Error response from daemon: node nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"service ps timecheck --format json"#,
            output: #"""
                {"CurrentState":"Running 3 minutes ago","DesiredState":"Running","Error":"","ID":"qvsvfpxqauq3","Image":"diamol/ch12-timecheck:1.0","Name":"timecheck.1","Node":"node3","Ports":""}
                {"CurrentState":"Shutdown 3 minutes ago","DesiredState":"Shutdown","Error":"","ID":"hvswfrrvn12w","Image":"diamol/ch12-timecheck:1.0","Name":"timecheck.1","Node":"node3","Ports":""}
                """#
        ),
        RealOutput(
            #"service ps timecheck --format raw"#,
            output: #"""
                id: qvsvfpxqauq3
                name: timecheck.1
                image: diamol/ch12-timecheck:1.0
                node: node3
                desired_state: Running
                current_state: Running 3 minutes ago
                error: 
                ports: 

                id: hvswfrrvn12w
                name: timecheck.1
                image: diamol/ch12-timecheck:1.0
                node: node3
                desired_state: Shutdown
                current_state: Shutdown 3 minutes ago
                error: 
                ports: 

                """#
        ),
        RealOutput(
            #"service ls --filter mode=replicated --filter name=shop -q"#,
            output: #"""
                ul8d2wmb6o1y
                """#
        ),
        RealOutput(
            #"service ls --filter name=once --filter name=limited -q"#,
            output: #"""
                d7vynjjjjqn0
                w02igyf81val
                """#
        ),
        RealOutput(
            #"service ls --filter label=a=b -q"#,
            output: #"""
                d7vynjjjjqn0
                """#
        ),
        RealOutput(
            #"service ls --format '{{slice .ID 0 4}} {{println .Name}}'"#,
            output: #"""
                jngc crashing

                d7vy limited

                w02i once

                4ggc shop_agent

                ul8d shop_web

                ig0r timecheck

                """#
        ),
        RealOutput(
            #"service ls --format '{{$n := .Name}}{{if and (eq .Mode "global") $n}}{{$n}} runs everywhere{{else if eq $n "once"}}{{$n}} runs once{{end}}'"#,
            output: #"""


                once runs once
                shop_agent runs everywhere


                """#
        ),
        RealOutput(
            #"service ls --format '{{upper}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <upper>: wrong number of args for upper: want 1 got 0
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{upper 3}}'"#,
            errors: #"""
                template parsing error: template: :1:8: executing "" at <3>: expected string; found 3
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.Name "x"}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <.Name>: wrong number of args for Name: want 0 got 1
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{truncate .Name 4}}…\t{{.Mode}}'"#,
            output: #"""
                cras…	replicated
                limi…	replicated
                once…	replicated job
                shop…	global
                shop…	replicated
                time…	replicated
                """#
        ),
        RealOutput(
            #"service ls --format 'table {{.Name}}\t{{truncate .Image 5}}\t{{join (split .Name "_") "+"}}'"#,
            output: #"""
                NAME         IMAGE     NAME
                crashing     shop/     crashing
                limited      nginx     limited
                once         alpin     once
                shop_agent   alpin     shop+agent
                shop_web     nginx     shop+web
                timecheck    diamo     timecheck
                """#
        ),
        RealOutput(
            #"service ls --format '{{range .Name}}{{.}}{{end}}'"#,
            errors: #"""
                template parsing error: template: :1:8: executing "" at <.Name>: range can't iterate over crashing
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{if}}{{end}}'"#,
            errors: #"""
                template parsing error: template: :1: missing value for if
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{end}}'"#,
            errors: #"""
                template parsing error: template: :1: unexpected {{end}}
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{range split .Name "_"}}{{if eq . "shop"}}{{continue}}{{end}}{{.}}{{break}}{{end}}'"#,
            output: #"""
                crashing
                limited
                once
                agent
                web
                timecheck
                """#
        ),
        RealOutput(
            #"service ls --format '{{define "x"}}<{{.}}>{{end}}{{template "x" .Name}}'"#,
            output: #"""
                <crashing>
                <limited>
                <once>
                <shop_agent>
                <shop_web>
                <timecheck>
                """#
        ),
        RealOutput(
            #"service ls --format '{{html "<a>"}} {{js "a=b"}} {{urlquery "a b"}} {{print 1 2 "x" 3}} {{not true}} {{ne 1 2}} {{lt 1 2}}'"#,
            output: #"""
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                &lt;a&gt; a\u003Db a+b 1 2x3 false true true
                """#
        ),
        RealOutput(
            #"service ls --format '{{printf "%s|%5d|%-5d|%05d|%q|%v" .Name 3 3 3 .Mode true}}'"#,
            output: #"""
                crashing|    3|3    |00003|"replicated"|true
                limited|    3|3    |00003|"replicated"|true
                once|    3|3    |00003|"replicated job"|true
                shop_agent|    3|3    |00003|"global"|true
                shop_web|    3|3    |00003|"replicated"|true
                timecheck|    3|3    |00003|"replicated"|true
                """#
        ),
        RealOutput(
            #"service ls --format '{{ .Name }}{{- " " -}}  x'"#,
            output: #"""
                crashing x
                limited x
                once x
                shop_agent x
                shop_web x
                timecheck x
                """#
        ),
        RealOutput(
            #"service ls --format 'a\nb {{.Name}}'"#,
            output: #"""
                a
                b crashing
                a
                b limited
                a
                b once
                a
                b shop_agent
                a
                b shop_web
                a
                b timecheck
                """#
        ),
        RealOutput(
            #"service ls --format '{{len .}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <len .>: error calling len: len of type service.serviceContext
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{index .Name "a"}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <index .Name "a">: error calling index: cannot index slice/array with type string
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.ID | printf "%s-%s" .Name}}'"#,
            output: #"""
                crashing-jngcamzgy9en
                limited-d7vynjjjjqn0
                once-w02igyf81val
                shop_agent-4ggcltr4eilc
                shop_web-ul8d2wmb6o1y
                timecheck-ig0rdyw7677d
                """#
        ),
        RealOutput(
            #"service ls --format '{{json .Replicas}} {{json 3}} {{json (split .Name "_")}}'"#,
            output: #"""
                "0/1" 3 ["crashing"]
                "3/4 (max 1 per node)" 3 ["limited"]
                "0/2 (2/2 completed)" 3 ["once"]
                "3/3" 3 ["shop","agent"]
                "2/2" 3 ["shop","web"]
                "1/1" 3 ["timecheck"]
                """#
        ),
        RealOutput(
            #"service ls --format '{{nil}}'"#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <nil>: nil is not a command
                """#,
            status: 1
        ),
        RealOutput(
            #"service ls --format '{{.Name | len | printf "%03d"}}'"#,
            output: #"""
                008
                007
                004
                010
                008
                009
                """#
        ),
        RealOutput(
            #"service ls --format '{{title "a b-c d_e"}} {{lower "ABC"}}'"#,
            output: #"""
                A B-C D_e abc
                A B-C D_e abc
                A B-C D_e abc
                A B-C D_e abc
                A B-C D_e abc
                A B-C D_e abc
                """#
        ),
        RealOutput(
            #"service ps crashing --no-trunc --format '{{.ID}} {{.Name}} {{.Error}}'"#,
            output: #"""
                w78gel5suw7j3pfc5iz7jug47 crashing.1 "task: non-zero exit (1)"
                g358me3gy1xcvnp7pr9ren0cb crashing.1 "task: non-zero exit (1)"
                """#
        ),
        RealOutput(
            #"service ps crashing timecheck -q"#,
            output: #"""
                w78gel5suw7j3pfc5iz7jug47
                g358me3gy1xcvnp7pr9ren0cb
                qvsvfpxqauq393lay6qx46vp6
                hvswfrrvn12wxqkixjodktux4
                """#
        ),
        RealOutput(
            #"service ps limited --filter name=limited.1 --format '{{.ID}}'"#,
            output: #"""
                r45rz4si1b1f
                """#
        ),
        RealOutput(
            #"service ps d7vynj --format '{{.Node}}'"#,
            output: #"""
                node1
                node2
                node3

                """#
        ),
    ]
}
