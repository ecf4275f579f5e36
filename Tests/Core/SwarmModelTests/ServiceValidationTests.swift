import Basics
import SwarmModel
import Testing

/// Tests the validation of service specs, including the messages and the order of the checks.
@Suite struct ServiceValidationTests {
    private var random = SeededGenerator(seed: 5)

    private func rejection(
        _ change: (inout ServiceSpec) -> Void
    ) -> String? {
        var spec = ServiceSpec(
            name: "web",
            task: TaskSpec(container: ContainerSpec(image: "web:1"))
        )
        change(&spec)
        return ServiceValidation.rejection(of: spec)?.message
    }

    private func invalid(_ text: String) -> String {
        "rpc error: code = InvalidArgument desc = \(text)"
    }

    @Test func `VAL-10 enforces minimum CPU and memory in limits and reservations`() {
        #expect(rejection { $0.task.resources.limits.nanoCPUs = 1_000_000 } == nil)
        #expect(
            rejection { $0.task.resources.limits.nanoCPUs = 999_999 }
                == invalid("invalid cpu value 0.000999999: Must be at least 0.001")
        )
        #expect(
            rejection { $0.task.resources.reservations.nanoCPUs = 10_000 }
                == invalid("invalid cpu value 1e-05: Must be at least 0.001")
        )
        #expect(
            rejection { $0.task.resources.limits.nanoCPUs = -1_000_000_000 }
                == invalid("invalid cpu value -1: Must be at least 0.001")
        )
        #expect(
            rejection { $0.task.resources.reservations.memoryBytes = 1_048_576 }
                == invalid("invalid memory value 1048576: Must be at least 4MiB")
        )
        #expect(rejection { $0.task.resources.limits.memoryBytes = 4_194_304 } == nil)
    }

    @Test func `VAL-10 accepts any generic resources`() {
        #expect(
            rejection {
                $0.task.resources.reservations.generic = [
                    .named(kind: "gpu", value: "uuid"), .discrete(kind: "ssd", value: -3),
                ]
            } == nil
        )
    }

    @Test func `VAL-11 rejects a negative restart delay or window`() {
        #expect(
            rejection { $0.task.restart = RestartPolicy(delay: .seconds(-1)) }
                == invalid("TaskSpec: restart-delay cannot be negative")
        )
        #expect(
            rejection { $0.task.restart = RestartPolicy(window: .seconds(-1)) }
                == invalid("TaskSpec: restart-window cannot be negative")
        )
        #expect(rejection { $0.task.restart = RestartPolicy(delay: .zero, window: .zero) } == nil)
    }

    @Test func `VAL-12 rejects an invalid constraint with the code Unknown`() {
        #expect(
            rejection { $0.task.placement.constraints = ["node.role = manager"] }
                == "rpc error: code = Unknown desc = constraint expected one operator from ==, !="
        )
        #expect(rejection { $0.task.placement.constraints = ["bogus.key == 1"] } == nil)
    }

    @Test func `VAL-13 checks the bounds of update configs but not of rollback configs`() {
        #expect(
            rejection { $0.update = UpdateConfig(delay: .seconds(-1)) }
                == invalid("TaskSpec: update-delay cannot be negative")
        )
        #expect(
            rejection { $0.update = UpdateConfig(monitor: .seconds(-1)) }
                == invalid("TaskSpec: update-monitor cannot be negative")
        )
        for ratio in [Float(-0.1), 1.1] {
            #expect(
                rejection { $0.update = UpdateConfig(maxFailureRatio: ratio) }
                    == invalid(
                        "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1"
                    )
            )
        }
        #expect(rejection { $0.rollback = UpdateConfig(delay: .seconds(-1)) } == nil)
        #expect(rejection { $0.rollback = UpdateConfig(maxFailureRatio: 7) } == nil)
    }

    @Test func `VAL-14 requires a runtime that services support`() {
        #expect(rejection { $0.task.runtime = .missing } == invalid("TaskSpec: missing runtime"))
        #expect(
            rejection { $0.task.runtime = .attachment(container: "abc") }
                == "rpc error: code = Unimplemented desc = RuntimeSpec: unimplemented runtime in "
                + "service spec"
        )
        #expect(rejection { $0.task.runtime = .plugin(PluginSpec(remote: "a/b")) } == nil)
    }

    @Test func `VAL-16 a generic runtime requires a kind and a payload`() {
        func rejection(_ kind: String, _ payload: GenericRuntime.Payload?) -> String? {
            self.rejection {
                $0.task.runtime = .generic(GenericRuntime(kind: kind, payload: payload))
            }
        }
        let full = GenericRuntime.Payload(typeURL: "x", value: [1])
        #expect(rejection("ab", full) == invalid(#"Generic runtime: Invalid name "ab""#))
        #expect(
            rejection("Container", full)
                == invalid(#"Generic runtime: "Container" is a reserved name"#)
        )
        #expect(
            rejection("attachment", full)
                == invalid(#"Generic runtime: "attachment" is a reserved name"#)
        )
        #expect(rejection("job", nil) == invalid("Generic runtime is missing payload"))
        #expect(
            rejection("job", .init(typeURL: "", value: [1]))
                == invalid("Generic runtime is missing payload type")
        )
        #expect(
            rejection("job", .init(typeURL: "x", value: []))
                == invalid("Generic runtime has an empty payload")
        )
        #expect(rejection("job", full) == nil)
    }

    @Test func `VAL-15 validates templates first`() {
        #expect(
            rejection {
                $0.task.container.image = ""
                $0.task.container.environment = ["A={{.Foo}}"]
            }
                == invalid(
                    "expanding env failed: expanding env \"A={{.Foo}}\": template: expansion:1:2: "
                        + "executing \"expansion\" at <.Foo>: can't evaluate field Foo in type "
                        + "*template.Context"
                )
        )
        #expect(
            rejection { $0.task.container.hostname = "{{.Node" }
                == invalid(
                    "expanding hostname failed: template: expansion:1: unclosed action"
                )
        )
        #expect(
            rejection { $0.task.container.mounts = [Mount(source: "{{x}}", target: "/a")] }
                == invalid(
                    "expanding mounts failed: expanding mount source \"{{x}}\": template: "
                        + "expansion:1: function \"x\" not defined"
                )
        )
        #expect(
            rejection {
                $0.task.container.environment = ["L={{.Service.Labels.tier}}"]
            }?.contains("map has no entry for key \"tier\"") == true,
            "the stand-in has no labels"
        )
    }

    @Test(arguments: [
        "web", "web:1.0", "a/b/c:x", "localhost:5000/a", "Reg.example/a_b/c__d", "a--b",
    ])
    func `VAL-15 accepts valid image references`(image: String) {
        #expect(rejection { $0.task.container.image = image } == nil)
    }

    @Test(arguments: [
        "Web", "web:", "web:.a", "a//b", "a_-b", "a..b", "-a", "a/B", "web@sha256:12",
        "web:bad tag",
        String(repeating: "a", count: 64),
    ])
    func `VAL-15 rejects invalid image references`(image: String) {
        #expect(
            rejection { $0.task.container.image = image }
                == invalid("ContainerSpec: \"\(image)\" is not a valid repository/tag")
        )
    }

    @Test func `VAL-15 validates the image, mounts and health check in that order`() {
        #expect(
            rejection {
                $0.task.container.image = ""
                $0.task.container.mounts = [Mount(target: "/a"), Mount(target: "/a")]
            } == invalid("ContainerSpec: image reference must be provided")
        )
        #expect(
            rejection {
                $0.task.container.mounts = [
                    Mount(target: "/1"), Mount(target: "/{{.Task.Slot}}"),
                ]
            } == invalid("ContainerSpec: duplicate mount point: /1"),
            "targets are compared as they are expanded"
        )
        let short = Duration.microseconds(1)
        let checks: [(HealthConfig, String)] = [
            (HealthConfig(interval: short), "Interval"), (HealthConfig(timeout: short), "Timeout"),
            (HealthConfig(startPeriod: short), "StartPeriod"),
            (HealthConfig(startInterval: short), "StartInterval"),
        ]
        for (check, name) in checks {
            #expect(
                rejection { $0.task.container.healthCheck = check }
                    == invalid("ContainerSpec: \(name) in HealthConfig cannot be less than 1ms")
            )
        }
        #expect(
            rejection { $0.task.container.healthCheck = HealthConfig(retries: -1) }
                == invalid("ContainerSpec: Retries in HealthConfig cannot be negative")
        )
        #expect(
            rejection { $0.task.container.healthCheck = HealthConfig(interval: .milliseconds(1)) }
                == nil
        )
    }

    @Test func `VAL-17 rejects negative counts and jobs with an update config`() {
        #expect(
            rejection { $0.mode = .replicated(replicas: .max) }
                == invalid("Number of replicas must be non-negative")
        )
        #expect(
            rejection { $0.mode = .replicatedJob(maxConcurrent: .max, totalCompletions: 1) }
                == invalid("Maximum concurrent jobs must not be negative")
        )
        #expect(
            rejection { $0.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: .max) }
                == invalid("Total completed jobs must not be negative")
        )
        #expect(
            rejection { $0.mode = .replicatedJob(maxConcurrent: 9, totalCompletions: 1) } == nil
        )
        #expect(
            rejection {
                $0.mode = .globalJob
                $0.update = UpdateConfig()
            } == invalid("Jobs may not have an update config")
        )
    }

    @Test mutating func `VAL-25 secret references require a name, a target and a unique file`() {
        let id = SecretID(using: &random)
        func rejection(_ references: [SecretReference]) -> String? {
            self.rejection { $0.task.container.secrets = references }
        }
        let file = FileTarget(name: "app")
        #expect(
            rejection([SecretReference(id: id, name: "", file: file)])
                == invalid("malformed secret reference")
        )
        #expect(
            rejection([SecretReference(id: id, name: "a", file: nil)])
                == invalid("malformed secret reference, no target provided")
        )
        #expect(
            rejection([SecretReference(id: id, name: "a", file: FileTarget(name: ""))])
                == invalid("malformed file secret reference, invalid target file name provided")
        )
        #expect(
            rejection([
                SecretReference(id: id, name: "a", file: file),
                SecretReference(id: id, name: "b", file: file),
            ])
                == invalid("secret references 'a' and 'b' have a conflicting target: 'app'")
        )
    }

    @Test mutating func `VAL-26 validates config references likewise, but allows runtime targets`()
    {
        let id = ConfigID(using: &random)
        let secret = SecretID(using: &random)
        func rejection(_ references: [ConfigReference]) -> String? {
            self.rejection {
                $0.task.container.configs = references
                $0.task.container.secrets = [
                    SecretReference(id: secret, name: "s", file: FileTarget(name: "app"))
                ]
            }
        }
        let file = FileTarget(name: "app")
        #expect(
            rejection([
                ConfigReference(id: id, name: "a", file: file),
                ConfigReference(id: id, name: "b", file: nil),
            ]) == nil,
            "a secret may have the same file"
        )
        #expect(
            rejection([ConfigReference(id: id, name: "", file: file)])
                == invalid("malformed config reference")
        )
        #expect(
            rejection([ConfigReference(id: id, name: "a", file: FileTarget(name: ""))])
                == invalid("malformed file config reference, invalid target file name provided")
        )
        #expect(
            rejection([
                ConfigReference(id: id, name: "a", file: file),
                ConfigReference(id: id, name: "b", file: file),
            ])
                == invalid("config references 'a' and 'b' have a conflicting target: 'app'")
        )
    }

    @Test mutating func `VAL-27 a credential spec config must be referenced with a runtime target`()
    {
        let id = ConfigID(using: &random)
        func rejection(_ file: FileTarget?) -> String? {
            self.rejection {
                $0.task.container.privileges = Privileges(credentials: .config(id))
                $0.task.container.configs = [ConfigReference(id: id, name: "c", file: file)]
            }
        }
        #expect(rejection(nil) == nil)
        #expect(
            rejection(FileTarget(name: "c"))
                == invalid(
                    "CredentialSpec references config '\(id)', but that config isn't in config "
                        + "references with RuntimeTarget"
                )
        )
    }

    @Test func `VAL-18 published ports are unique by number and protocol`() {
        func rejection(_ ports: [PortConfig]) -> String? {
            self.rejection { $0.endpoint = EndpointSpec(ports: ports) }
        }
        let one = PortConfig(targetPort: 80, publishedPort: 8080)
        var other = PortConfig(transport: .udp, targetPort: 80, publishedPort: 8080)
        #expect(rejection([one, other]) == nil)
        other = PortConfig(targetPort: 81, publishedPort: 8080, publishMode: .host)
        #expect(
            rejection([one, other])
                == invalid("EndpointSpec: duplicate published ports provided")
        )
        #expect(rejection([PortConfig(targetPort: 80), PortConfig(targetPort: 80)]) == nil)
    }

    @Test func `VAL-18 ALC-33 dnsrr allows only host-mode ports`() {
        func rejection(_ mode: PortConfig.PublishMode) -> String? {
            self.rejection {
                $0.endpoint = EndpointSpec(
                    mode: .dnsrr,
                    ports: [PortConfig(targetPort: 80, publishMode: mode)]
                )
            }
        }
        #expect(rejection(.host) == nil)
        #expect(
            rejection(.ingress)
                == invalid(
                    "EndpointSpec: port published with ingress mode can't be used with dnsrr mode"
                )
        )
    }

    @Test func `VAL-17 validates name, task, mode, update and endpoint in that order`() {
        var spec = ServiceSpec(name: "-", mode: .replicated(replicas: .max))
        spec.update = UpdateConfig(delay: .seconds(-1))
        spec.endpoint = EndpointSpec(
            mode: .dnsrr,
            ports: [PortConfig(targetPort: 80)]
        )
        spec.task.resources.limits.nanoCPUs = 1
        spec.task.restart = RestartPolicy(delay: .seconds(-1))
        let steps: [(message: String, fix: (inout ServiceSpec) -> Void)] = [
            ("name must be valid", { $0.name = "web" }),
            ("invalid cpu value", { $0.task.resources.limits.nanoCPUs = 0 }),
            ("restart-delay", { $0.task.restart = nil }),
            ("image reference", { $0.task.container.image = "web" }),
            ("Number of replicas", { $0.mode = .global }),
            ("update-delay", { $0.update = nil }),
            ("dnsrr mode", { $0.endpoint = nil }),
        ]
        for (text, repair) in steps {
            let message = ServiceValidation.rejection(of: spec)?.message
            #expect(message?.contains(text) == true, "\(text): \(message ?? "accepted")")
            repair(&spec)
        }
        #expect(ServiceValidation.rejection(of: spec) == nil)
    }
}
