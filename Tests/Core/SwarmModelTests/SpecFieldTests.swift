import Basics
import Testing

@testable import SwarmModel

/// Tests the single list of spec fields.
///
/// No view can show a field that the list omits.
@Suite struct SpecFieldTests {
    private static func id<ID: ObjectIdentity>(_ seed: UInt64) -> ID {
        var random = SeededGenerator(seed: seed)
        return ID(using: &random)
    }

    /// A container spec with a non-default value in every property.
    private static var container: ContainerSpec {
        var container = ContainerSpec(image: "web:1")
        container.labels = ["tier": "front"]
        container.command = ["run"]
        container.args = ["-v"]
        container.hostname = "h"
        container.environment = ["A=1"]
        container.directory = "/w"
        container.user = "u"
        container.groups = ["g"]
        container.stopSignal = "SIGINT"
        container.stopGracePeriod = .seconds(3)
        container.tty = true
        container.openStdin = true
        container.readOnly = true
        container.initProcess = true
        var mount = Mount(source: "data", target: "/data", readOnly: true)
        mount.volumeLabels = ["a": "b"]
        mount.volumeDriver = DriverSpec(name: "nfs", options: ["o": "p"])
        mount.volumeNoCopy = true
        mount.volumeSubpath = "sub"
        mount.bindPropagation = "rslave"
        mount.bindNonRecursive = true
        mount.tmpfsMode = 0o700
        mount.tmpfsOptions = [["exec"], ["a", "b"]]
        mount.tmpfsSizeBytes = 1 << 20
        container.mounts = [mount]
        container.healthCheck = HealthConfig(
            test: ["CMD", "ok"],
            interval: .seconds(1),
            timeout: .seconds(2),
            retries: 3,
            startPeriod: .seconds(4),
            startInterval: .seconds(5)
        )
        container.hosts = ["1.1.1.1 a"]
        container.dns.nameservers = ["1.1.1.1"]
        container.dns.search = ["local"]
        container.dns.options = ["ndots:1"]
        container.secrets = [
            SecretReference(id: id(1), name: "key", file: FileTarget(name: "k", uid: "1", gid: "2"))
        ]
        container.configs = [
            ConfigReference(
                id: id(2),
                name: "conf",
                file: FileTarget(name: "c", uid: "1", gid: "2")
            )
        ]
        container.sysctls = ["net.x": "1"]
        container.capabilitiesAdded = ["CAP_A"]
        container.capabilitiesDropped = ["CAP_B"]
        container.ulimits = [Ulimit(name: "nofile", soft: 1, hard: 2)]
        container.isolation = "hyperv"
        container.oomScoreAdjustment = 1
        var privileges = Privileges(credentials: .file("f"), noNewPrivileges: true)
        var context = Privileges.SELinuxContext()
        (context.user, context.role, context.type, context.level) = ("u", "r", "t", "l")
        context.isDisabled = true
        privileges.seLinux = context
        privileges.seccomp = Privileges.Seccomp(mode: .custom, profile: Array("{}".utf8))
        privileges.appArmor = .disabled
        container.privileges = privileges
        return container
    }

    private static var resources: ResourceRequirements {
        var resources = ResourceRequirements(
            limits: ResourceLimits(nanoCPUs: 5, memoryBytes: 6, pids: 7),
            reservations: Resources(
                nanoCPUs: 8,
                memoryBytes: 9,
                generic: [.discrete(kind: "gpu", value: 1), .named(kind: "fpga", value: "x")]
            )
        )
        resources.swapBytes = 10
        resources.memorySwappiness = 11
        return resources
    }

    private static var service: ServiceSpec {
        let update = UpdateConfig(
            parallelism: 2,
            delay: .seconds(1),
            failureAction: .continue,
            monitor: .seconds(2),
            maxFailureRatio: 0.5,
            order: .startFirst
        )
        let port = PortConfig(name: "http", targetPort: 80, publishedPort: 8080, publishMode: .host)
        return ServiceSpec(
            name: "web",
            labels: ["team": "a"],
            task: TaskSpec(
                container: container,
                resources: resources,
                restart: RestartPolicy(
                    condition: .onFailure,
                    delay: .seconds(1),
                    maxAttempts: 2,
                    window: .seconds(3)
                ),
                placement: Placement(
                    constraints: ["node.role==worker"],
                    preferences: ["node.labels.zone"],
                    platforms: [Platform(architecture: "amd64", os: "linux")],
                    maxReplicas: 2
                ),
                networks: [
                    NetworkAttachmentSpec(
                        target: id(3),
                        aliases: ["w"],
                        driverOptions: ["a": "b"]
                    )
                ],
                logDriver: DriverSpec(name: "syslog", options: ["tag": "t"]),
                forceUpdate: 1
            ),
            mode: .replicated(replicas: 3),
            update: update,
            rollback: update,
            endpoint: EndpointSpec(mode: .dnsrr, ports: [port])
        )
    }

    /// Returns the properties in which two values have the same description.
    private static func alike(_ one: Any, _ other: Any) -> [String] {
        let values = Mirror(reflecting: other).children.map { "\($0.value)" }
        return zip(Mirror(reflecting: one).children, values).compactMap { child, value in
            "\(child.value)" == value ? child.label : nil
        }
    }

    @Test func `the sample sets every property so that no field goes untested`() throws {
        let privileges = try #require(Self.container.privileges)
        let blocks = "emptyBlocks"
        #expect(Self.alike(Self.container, ContainerSpec()) == [blocks])
        #expect(Self.alike(Self.service.task, TaskSpec()) == ["runtime", blocks])
        #expect(Self.alike(Self.service, ServiceSpec(name: "")) == [])
        #expect(Self.alike(Self.container.mounts[0], Mount(target: "")) == ["kind", blocks])
        #expect(Self.alike(privileges, Privileges()) == [])
        #expect(Self.alike(Self.service.task.placement, Placement()) == [])
        #expect(Self.alike(Self.resources, ResourceRequirements()) == [])
    }

    /// Replacement values for enumerated fields, which do not accept arbitrary text.
    private static let others = [
        "continue": "pause", "start-first": "stop-first", "on-failure": "any", "dnsrr": "vip",
        "tcp": "udp", "host": "ingress", "volume": "bind", "custom": "unconfined",
        "disabled": "default", "e30=": "e3s=",
    ]

    /// Returns every single-value mutation of a JSON document, with its path.
    private static func changes(
        of value: JSONValue,
        at path: String = ""
    ) -> [(path: String, value: JSONValue)] {
        switch value {
        case .null: return []
        case .bool(let flag): return [(path, .bool(!flag))]
        case .number(let digits):
            return [
                (path, digits.contains(".") ? .number("0.25") : JSONValue((Int64(digits) ?? 0) + 1))
            ]
        case .string(let text):
            if let other = others[text] { return [(path, .string(other))] }
            let isID = text.utf8.count == 25 && !text.contains(" ")
            let begin = text.first == "1" ? "2" : "1"
            return [(path, .string(isID ? begin + text.dropFirst() : text + "x"))]
        case .array(let elements):
            return elements.indices.flatMap { index in
                changes(of: elements[index], at: "\(path)[\(index)]").map { change in
                    var elements = elements
                    elements[index] = change.value
                    return (change.path, .array(elements))
                }
            }
        case .object(let members):
            return members.flatMap { member in
                changes(of: member.value, at: "\(path).\(member.key)").map { change in
                    var value = value
                    value[member.key] = change.value
                    return (change.path, value)
                }
            }
        }
    }

    @Test func `reports every spec change with its old and new values`() throws {
        let spec = Self.service
        let changes = Self.changes(of: try JSONValue(encoding: spec))
            .filter { !$0.path.hasSuffix(".Runtime") }
        #expect(changes.count > 80)
        for (path, json) in changes {
            let changed = try json.decoded(ServiceSpec.self)
            let found = SpecDifference.between(spec, changed)
            #expect(!found.isEmpty, "\(path)")
            #expect(
                found.allSatisfy { $0.field != "spec" && $0.before != $0.after },
                "\(path): \(found)"
            )
            let replaces = path.hasPrefix(".TaskTemplate") || path.hasPrefix(".EndpointSpec")
            let moves = path.hasPrefix(".TaskTemplate.Placement")
            let effect: TaskEffect = moves ? .misplaced : replaces ? .replaced : .none
            #expect(found.allSatisfy { $0.effect == effect }, "\(path)")
            #expect(spec.effect(of: changed) == effect, "\(path)")
        }
    }

    @Test func `reports no differences for equal specs or explicit defaults`() {
        let spec = Self.service
        #expect(SpecDifference.between(spec, spec) == [])
        var plain = ServiceSpec(name: "a")
        var full = plain
        full.update = .standard
        full.rollback = UpdateConfig(monitor: .zero)
        full.task.container.isolation = "default"
        #expect(SpecDifference.between(plain, full) == [])
        #expect(plain.effect(of: full) == .none)
        plain.task.container.isolation = "process"
        #expect(SpecDifference.between(plain, full).map(\.field) == ["isolation"])
    }

    private func differences(
        _ change: (inout ServiceSpec) -> Void,
        from base: ServiceSpec = SpecFieldTests.service
    ) -> [String] {
        var other = base
        change(&other)
        return SpecDifference.between(base, other) { _ in "back" }
            .map { "\($0.field): \($0.before.unmasked) → \($0.after.unmasked)" }
    }

    @Test func `compares maps and lists entry by entry`() {
        #expect(
            differences { $0.task.container.environment = ["A=2", "B=x=y"] }
                == ["environment A: 1 → 2", "environment B:  → x=y"]
        )
        #expect(
            differences { $0.task.container.mounts[0].source = "old" }
                == ["volumes /data: volume data (read only) → volume old (read only)"]
        )
        #expect(
            differences { $0.task.container.secrets[0].name = "key-v2" }
                == ["secrets k: key → key-v2"]
        )
        #expect(differences { $0.task.networks = [] } == ["networks: back → "])
        #expect(
            differences { $0.mode = .global } == ["mode: replicated → global", "replicas: 3 → "]
        )
    }

    @Test func `adds detail to distinguish values that would look the same`() {
        let (one, other) = (String(repeating: "a", count: 64), String(repeating: "b", count: 64))
        var pinned = Self.service
        pinned.task.container.image = "web:1@sha256:\(one)"
        #expect(
            differences({ $0.task.container.image = "web:1@sha256:\(other)" }, from: pinned)
                == ["image: web:1 (aaaaaaaaaaaa) → web:1 (bbbbbbbbbbbb)"]
        )
        #expect(
            differences({ $0.task.container.image = "web:2@sha256:\(other)" }, from: pinned)
                == ["image: web:1 → web:2"]
        )
        #expect(
            differences { $0.task.container.secrets[0].file?.mode = 0o400 }.first?
                .contains("mode 0400") == true
        )
    }

    @Test func `reports an added or removed empty block only if it has no other change`() {
        let plain = ServiceSpec(name: "a", task: TaskSpec(container: ContainerSpec(image: "web:1")))
        #expect(
            differences(
                {
                    $0.task.emptyBlocks = EmptyBlocks([.placement, .resources])
                    $0.task.container.privileges = Privileges()
                },
                from: plain
            ) == ["privileges:  → {}", "resources:  → {}", "placement:  → {}"]
        )
        #expect(
            differences({ $0.task.resources.limits.memoryBytes = 64 << 20 }, from: plain)
                == ["resources.limits.memory:  → 64M"]
        )
    }
}
