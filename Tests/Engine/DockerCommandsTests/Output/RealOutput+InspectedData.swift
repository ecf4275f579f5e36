extension RealOutput {
    static let inspectedData: [RealOutput] = [
        RealOutput(
            #"config inspect shop_site"#,
            output: #"""
                [
                    {
                        "ID": "q7b3b7tgibrmnfs3xmito24g0",
                        "Version": {
                            "Index": 53
                        },
                        "CreatedAt": "2026-12-20T14:15:21.152029207Z",
                        "UpdatedAt": "2026-12-20T14:15:21.152029207Z",
                        "Spec": {
                            "Name": "shop_site",
                            "Labels": {
                                "com.docker.stack.namespace": "shop"
                            },
                            "Data": "aGVsbG8gc2l0ZQo="
                        }
                    }
                ]
                """#
        ),
        RealOutput(
            #"config inspect -f '{{.Spec.Data}} {{printf "%s" .Spec.Data}}' shop_site"#,
            output: #"""
                [104 101 108 108 111 32 115 105 116 101 10] hello site

                """#
        ),
        RealOutput(
            #"config inspect -f '{{.Foo}}' shop_site"#,
            output: #"""

                """#,
            errors: #"""
                template parsing error: template: :1:2: executing "" at <.Foo>: map has no entry for key "Foo"
                """#,
            status: 1
        ),
        RealOutput(
            #"config inspect --pretty shop_site"#,
            output: #"""
                ID:			q7b3b7tgibrmnfs3xmito24g0
                Name:			shop_site
                Labels:
                 - com.docker.stack.namespace=shop
                Created at:            	2026-12-20 14:15:21.152029207 +0000 utc
                Updated at:            	2026-12-20 14:15:21.152029207 +0000 utc
                Data:
                hello site

                """#
        ),
        RealOutput(
            #"config inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error response from daemon: config nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"config inspect shop_site --format '{{json .Spec}} {{.Spec.Templating}} {{.Spec.Labels}}'"#,
            output: #"""
                {"Name":"shop_site","Labels":{"com.docker.stack.namespace":"shop"},"Data":"aGVsbG8gc2l0ZQo="} <nil> map[com.docker.stack.namespace:shop]
                """#
        ),
        RealOutput(
            #"secret inspect shop_token"#,
            output: #"""
                [
                    {
                        "ID": "xjg2a2knbbu3yhs95he6b7i7q",
                        "Version": {
                            "Index": 49
                        },
                        "CreatedAt": "2026-12-20T14:15:21.128052909Z",
                        "UpdatedAt": "2026-12-20T14:15:21.128052909Z",
                        "Spec": {
                            "Name": "shop_token",
                            "Labels": {
                                "com.docker.stack.namespace": "shop"
                            }
                        }
                    }
                ]
                """#
        ),
        RealOutput(
            #"secret inspect --pretty shop_token"#,
            output: #"""
                ID:              xjg2a2knbbu3yhs95he6b7i7q
                Name:              shop_token
                Labels:
                 - com.docker.stack.namespace=shop
                Driver:            
                Created at:        2026-12-20 14:15:21.128052909 +0000 utc
                Updated at:        2026-12-20 14:15:21.128052909 +0000 utc
                """#
        ),
        RealOutput(
            #"secret inspect nope"#,
            output: #"""
                []
                """#,
            errors: #"""
                Error response from daemon: secret nope not found
                """#,
            status: 1
        ),
        RealOutput(
            #"secret inspect shop_token --format '{{.Spec.Name}} {{.Spec.Driver}} {{.Version}}'"#,
            output: #"""
                shop_token <nil> 49
                """#
        ),
    ]
}
