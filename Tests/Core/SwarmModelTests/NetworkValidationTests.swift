import Basics
import SwarmModel
import Testing

/// Tests the validation of network, secret, config and cluster specs.
@Suite struct NetworkValidationTests {
    private func rejection(_ change: (inout NetworkSpec) -> Void) -> String? {
        var spec = NetworkSpec(name: "app")
        change(&spec)
        return NetworkValidation.rejection(of: spec, plugins: ["weave"])?.message
    }

    private func invalid(_ text: String) -> String {
        "rpc error: code = InvalidArgument desc = \(text)"
    }

    @Test func `VAL-60 validates ingress, name, label and driver in that order`() {
        #expect(
            rejection {
                $0.name = "-"
                $0.ingress = true
                $0.attachable = true
            } == invalid("ingress network cannot be attachable")
        )
        #expect(
            rejection {
                $0.name = "-"
                $0.labels = [predefinedNetworkLabel: ""]
            } == invalid("name must be valid as a DNS name component")
        )
        #expect(
            rejection {
                $0.labels = [predefinedNetworkLabel: ""]
                $0.driver = DriverSpec(name: "nosuch")
            }
                == "rpc error: code = PermissionDenied desc = label \(predefinedNetworkLabel) is for "
                + "internally created predefined networks and cannot be applied by users"
        )
        #expect(
            rejection { $0.driver = DriverSpec(name: "nosuch") } == #"plugin "nosuch" not found"#
        )
        #expect(
            rejection {
                $0.ingress = true
                $0.driver = DriverSpec(name: "bridge")
            }
                == "rpc error: code = Unimplemented desc = only overlay driver is currently "
                + "supported for ingress network"
        )
        for driver in ["", "overlay", "bridge", "host", "macvlan", "ipvlan", "weave"] {
            #expect(rejection { $0.driver = DriverSpec(name: driver) } == nil)
        }
    }

    @Test(arguments: [
        (Subnet(subnet: "10.1.0.0/16", range: "10.1.2.0/24", gateway: "10.1.0.1"), nil),
        (Subnet(subnet: "10.1.0.5/16"), nil),
        (Subnet(subnet: "10.1.0.0"), "ipam configuration: invalid subnet 10.1.0.0"),
        (Subnet(subnet: ""), "ipam configuration: invalid subnet "),
        (
            Subnet(subnet: "10.1.0.0/16", range: "x"),
            "ipam configuration: invalid range x"
        ),
        (
            Subnet(subnet: "10.1.0.0/16", range: "10.2.0.0/24"),
            "ipam configuration: subnet 10.1.0.0/16 does not contain range 10.2.0.0/24"
        ),
        (
            Subnet(subnet: "10.1.0.0/16", gateway: "10.1.0.0/16"),
            "ipam configuration: invalid gateway 10.1.0.0/16"
        ),
        (
            Subnet(subnet: "10.1.0.0/16", gateway: "10.2.0.1"),
            "ipam configuration: subnet 10.1.0.0/16 does not contain gateway 10.2.0.1"
        ),
    ])
    func `VAL-60 validates address pools`(pool: Subnet, text: String?) {
        #expect(rejection { $0.subnets = [pool] } == text.map(invalid))
    }

    @Test func `SEC-3 a secret with a driver requires a driver name but no data`() {
        func rejection(_ driver: String) -> String? {
            let spec = SecretSpec(
                name: "s",
                data: .sealed([], size: 0),
                driver: DriverSpec(name: driver)
            )
            return DataValidation.rejection(of: spec)?.message
        }
        #expect(rejection("") == invalid("secret driver must have a name"))
        #expect(rejection("vault") == nil)
    }

    @Test func `SEC-4 only the labels of secrets and configs can be updated`() {
        var random = SeededGenerator(seed: 1)
        let message = invalid("only updates to Labels are allowed")
        let secret = Secret(
            id: SecretID(using: &random),
            spec: SecretSpec(name: "s", data: .sealed([1], size: 1))
        )
        func secretRejection(_ name: String, _ hasSameData: Bool?) -> String? {
            DataValidation.rejection(ofUpdating: secret, name: name, hasSameData: hasSameData)?
                .message
        }
        #expect(secretRejection("s", nil) == nil)
        #expect(secretRejection("s", true) == nil)
        #expect(secretRejection("s", false) == message)
        #expect(secretRejection("t", nil) == message)
        let config = Config(
            id: ConfigID(using: &random),
            spec: ConfigSpec(name: "c", data: [1, 2])
        )
        func configRejection(_ spec: ConfigSpec) -> String? {
            DataValidation.rejection(ofUpdating: config, to: spec)?.message
        }
        #expect(configRejection(ConfigSpec(name: "c", labels: ["a": "b"], data: [])) == nil)
        #expect(configRejection(ConfigSpec(name: "c", data: [1, 2])) == nil)
        #expect(configRejection(ConfigSpec(name: "c", data: [1])) == message)
        #expect(configRejection(ConfigSpec(name: "d", data: [1, 2])) == message)
    }

    @Test func `SEC-2 VAL-2 empty data names and empty object names have different errors`() {
        #expect(
            NameRules.rejection(ofDataName: "")?.message == invalid("name must be provided")
        )
        #expect(
            NameRules.rejection(ofObjectName: "")?.message == invalid("meta: name must be provided")
        )
    }

    @Test func `VAL-70 rejects a changed cluster name and a negative heartbeat period`() {
        var spec = ClusterSpec()
        spec.name = "other"
        #expect(
            ClusterValidation.rejection(of: spec)?.message
                == invalid("modification of cluster name is not allowed")
        )
        spec.heartbeatPeriod = Moment(nanoseconds: -1)
        #expect(
            ClusterValidation.rejection(of: spec)?.message
                == invalid("heartbeat time period cannot be a negative duration")
        )
        #expect(ClusterValidation.rejection(of: ClusterSpec()) == nil)
    }
}
