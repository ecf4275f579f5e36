extension RealOutput {
    static let inspectedNodes: [RealOutput] = [
        RealOutput(
            #"node inspect -f '{{.Status.State}} {{.Description.Hostname}} {{.Spec.Labels}}' self node4"#,
            output: #"""
                ready node1 map[]
                ready node4 map[zone:b]
                """#
        ),
        RealOutput(
            #"node inspect -f '{{.ManagerStatus.Leader}}' node4"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:16: executing "" at <.ManagerStatus.Leader>: nil pointer evaluating *swarm.ManagerStatus.Leader
                """#,
            status: 1
        ),
        RealOutput(
            #"node inspect -f '{{.Description.Resources.MemoryBytes}} {{.Description.Platform}} {{json .Description.Platform}}' node4"#,
            output: #"""
                8589934592 {x86_64 linux} {"Architecture":"x86_64","OS":"linux"}
                """#
        ),
        RealOutput(
            #"node inspect --pretty node1 node4"#,
            output: #"""
                ID:			w5cqnzvi7yq6me34ulak2ynvo
                Hostname:              	node1
                Joined at:             	2026-12-20 14:15:14.059851488 +0000 utc
                Status:
                 State:			Ready
                 Availability:         	Active
                 Address:		192.168.65.3
                Manager Status:
                 Address:		192.168.65.3:2377
                 Raft Status:		Reachable
                 Leader:		Yes
                Platform:
                 Operating System:	linux
                 Architecture:		x86_64
                Resources:
                 CPUs:			4
                 Memory:		8GiB
                Plugins:
                 Log:		json-file, local, journald, syslog, none
                 Network:		bridge, host, ipvlan, macvlan, null, overlay
                 Volume:		local
                Engine Version:		simulated
                Engine Labels:
                 - zone=dc1
                TLS Info:
                 TrustRoot:
                -----BEGIN CERTIFICATE-----
                MIIB
                -----END CERTIFICATE-----

                 Issuer Subject:	MBMxETAPBgNVBAMMCHN3YXJtLWNh
                 Issuer Public Key:	MCowBQYDK2VwAyEAYLXfwH+pXl+YCz4RSV6dD/iy4zBFWGRr2d/J/oiaqo8=
                ID:			urvfbym810739js8zpfuqrzni
                Labels:
                 - zone=b
                Hostname:              	node4
                Joined at:             	2026-12-20 14:15:14.101932796 +0000 utc
                Status:
                 State:			Ready
                 Availability:         	Drain
                 Address:		192.168.65.6
                Platform:
                 Operating System:	linux
                 Architecture:		x86_64
                Resources:
                 CPUs:			4
                 Memory:		8GiB
                Plugins:
                 Log:		json-file, local, journald, syslog, none
                 Network:		bridge, host, ipvlan, macvlan, null, overlay
                 Volume:		local
                Engine Version:		simulated
                Engine Labels:
                 - zone=dc2
                TLS Info:
                 TrustRoot:
                -----BEGIN CERTIFICATE-----
                MIIB
                -----END CERTIFICATE-----

                 Issuer Subject:	MBMxETAPBgNVBAMMCHN3YXJtLWNh
                 Issuer Public Key:	MCowBQYDK2VwAyEAYLXfwH+pXl+YCz4RSV6dD/iy4zBFWGRr2d/J/oiaqo8=
                """#
        ),
        RealOutput(
            #"node inspect --pretty nope"#,
            errors: #"""
                Error response from daemon: node nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"node inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error response from daemon: node nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"node inspect self --format '{{ .ManagerStatus.Addr }} {{.Spec.Role}} {{.Version.Index}}'"#,
            output: #"""
                192.168.65.3:2377 manager 29
                """#
        ),
        RealOutput(
            #"node inspect node1 node2 --format '{{.Description.Hostname}} {{.ManagerStatus.Leader}} {{range .Description.Engine.Plugins}}{{.Name}},{{end}}'"#,
            output: #"""
                node1 true json-file,local,journald,syslog,none,bridge,host,ipvlan,macvlan,null,overlay,local,
                node2 false json-file,local,journald,syslog,none,bridge,host,ipvlan,macvlan,null,overlay,local,
                """#
        ),
        RealOutput(
            #"node inspect --format '{{.Spec.Labels.zone}} {{.CreatedAt}}' node4"#,
            output: #"""
                b 2026-12-20 14:15:14.101932796 +0000 UTC
                """#
        ),
        RealOutput(
            #"node inspect --format '{{foo}}' node4"#,
            errors: #"""
                template parsing error: template: :1: function "foo" not defined
                """#,
            status: 1
        ),
        RealOutput(
            #"node inspect -f 'pretty x' node4"#,
            errors: #"""
                cannot supply extra formatting options to the pretty template
                """#,
            status: 1
        ),
    ]
}
