import Basics
package import SwarmModel

/// A change to one setting of a service that a ``Fix`` suggests.
package enum ServiceEdit: Hashable, Sendable {
    case addConstraint(String), removeConstraint(String)
    /// Removes the constraint of a ``DataPin``, which no stack file has.
    case removePin(String)
    case label(KeyEdit)
    case image(String)
    case addNetwork(String), removeNetwork(String)
    case removePort(PortConfig)
    case healthCommand(String), healthStartPeriod(String)
    case memoryLimit(String)
    case restartAlways, unlimitedRestarts, restartWindow(String)
    case updateOrder(UpdateConfig.Order)
    case registryAuth
    case logRotation
    /// An option that repeats a current setting, which docker would reset because of another edit.
    case keep(QuotedCommand)

    package static let toManager = addConstraint("node.role==manager")

    /// The option of `docker service update`.
    var option: QuotedCommand {
        switch self {
        case .addConstraint(let rule): "--constraint-add \(rule)"
        case .removeConstraint(let rule), .removePin(let rule): "--constraint-rm \(rule)"
        case .label(let edit): edit.labelOption
        case .image(let image): "--image \(image)"
        case .addNetwork(let name): "--network-add \(name)"
        case .removeNetwork(let name): "--network-rm \(name)"
        case .removePort(let port): "--publish-rm \(port.target)"
        case .healthCommand(let command): "--health-cmd \(command)"
        case .healthStartPeriod(let time): "--health-start-period \(time)"
        case .memoryLimit(let size): "--limit-memory \(size)"
        case .restartAlways: "--restart-condition any"
        case .unlimitedRestarts: "--restart-max-attempts 0"
        case .restartWindow(let time): "--restart-window \(time)"
        case .updateOrder(let order): "--update-order \(order.rawValue)"
        case .registryAuth: "--with-registry-auth"
        case .logRotation: "--log-driver json-file --log-opt max-size=10m"
        case .keep(let option): option
        }
    }

    func skepCommand(for service: String) -> QuotedCommand? {
        switch self {
        case .image(let image): "skep set image \(service + "=" + image)"
        // skep's own label command does not show the labels with its state.
        case .label(let edit) where !InternalLabel.contains(edit.name):
            "skep label service \(service) \(edit.argument)"
        default: nil
        }
    }

    /// A JSON string is valid YAML, and Compose reads `$$` as a dollar sign.
    private static func yaml(_ text: String) -> String {
        (try? OrderedJSON.compact(text.replacing(scalar: "$", with: "$$"))) ?? ""
    }

    /// The setting in Compose syntax, or `nil` if a stack file does not have it.
    var stackFileLine: String? {
        switch self {
        case .addConstraint(let rule): #"deploy: {placement: {constraints: [\#(Self.yaml(rule))]}}"#
        case .removeConstraint(let rule): #"remove the constraint "\#(rule)""#
        case .label(let edit):
            edit.value == nil ? nil : #"deploy: {labels: [\#(Self.yaml(edit.argument))]}"#
        case .image(let image): "image: \(image)"
        case .addNetwork(let name): "add the network \(name) to the service's networks"
        case .removePort(let port): "remove the port \(port.publishedPort):\(port.target)"
        case .healthCommand(let command): "healthcheck: {test: \(command)}"
        case .healthStartPeriod(let time): "healthcheck: {start_period: \(time)}"
        case .memoryLimit(let size): "deploy: {resources: {limits: {memory: \(size)}}}"
        case .restartAlways: "deploy: {restart_policy: {condition: any}}"
        case .unlimitedRestarts: "deploy: {restart_policy: {max_attempts: 0}}"
        case .restartWindow(let time): "deploy: {restart_policy: {window: \(time)}}"
        case .updateOrder(let order): "deploy: {update_config: {order: \(order.rawValue)}}"
        case .logRotation: "add max-size: 10m to the options under logging"
        case .removeNetwork, .removePin, .registryAuth, .keep: nil
        }
    }

    /// Whether Swarm replaces the tasks even if they can stay on their nodes.
    var replacesTasks: Bool {
        switch self {
        case .label, .updateOrder, .addConstraint, .removeConstraint, .removePin, .keep: false
        default: true
        }
    }

    func apply(to constraints: inout [String]) {
        switch self {
        case .addConstraint(let rule): constraints.append(rule)
        case .removeConstraint(let rule), .removePin(let rule): constraints.removeAll { $0 == rule }
        default: break
        }
    }
}

extension [ServiceEdit] {
    /// Adds the settings of a spec that `docker service update` would lose with these edits.
    ///
    /// - Source: docker/cli: cli/command/service/update.go.
    func keepingOtherSettings(of spec: ServiceSpec) -> [ServiceEdit] {
        self + flatMap { $0.lostOptions(of: spec) }.map { .keep($0) }
    }
}

extension ServiceEdit {
    fileprivate func lostOptions(of spec: ServiceSpec) -> [QuotedCommand] {
        switch self {
        case .logRotation:
            // `updateLogDriver` replaces all options.
            let options = (spec.task.logDriver?.options ?? [:]).filter { $0.key != "max-size" }
            return options.sorted { $0.key < $1.key }.map { "--log-opt \($0.key + "=" + $0.value)" }
        case .updateOrder where spec.update == nil:
            // docker creates an empty config, whose parallelism of 0 replaces all tasks at once.
            return ["--update-parallelism \(UpdateConfig.standard.parallelism)"]
        default: return []
        }
    }
}

extension PortConfig {
    /// The target port with its protocol, such as `80/tcp`.
    fileprivate var target: String { "\(targetPort)/\(transport.rawValue)" }
}

extension KeyEdit {
    /// The form that `skep label` takes.
    package var argument: String { value.map { "\(name)=\($0)" } ?? "\(name)-" }

    var labelOption: QuotedCommand {
        value == nil ? "--label-rm \(name)" : "--label-add \(argument)"
    }
}
