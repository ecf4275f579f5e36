import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Implements `service ls` and `stack services`.
struct ServiceList {
    private static let form = ListForm(
        titles: [
            "ID": "ID", "Name": "NAME", "Mode": "MODE", "Replicas": "REPLICAS", "Image": "IMAGE",
            "Ports": "PORTS",
        ],
        columns: ["ID", "Name", "Mode", "Replicas", "Image", "Ports"],
        raw: [
            ("id:", "ID"), ("name:", "Name"), ("mode:", "Mode"), ("replicas:", "Replicas"),
            ("image:", "Image"), ("ports:", "Ports"),
        ]
    )

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let services = try services(line.filters())
        return ShellRun.Outcome(output: try text(services, line))
    }

    /// Lists the services of one stack.
    func output(_ line: Invocation, stack: String) throws(DockerCommandError) -> ShellRun.Outcome {
        var filters = try line.filters()
        filters.values["label", default: []].append("\(StackLabel.namespace)=\(stack)")
        let services = try services(filters)
        if services.isEmpty {
            return ShellRun.Outcome(errors: "Nothing found in stack: \(stack)\n")
        }
        return ShellRun.Outcome(output: try text(services, line))
    }

    private func services(_ filters: EngineFilters) throws(DockerCommandError) -> [Service] {
        do throws(EngineError) {
            try engine.requireManager()
            return engine.store.services(keptBy: try ServiceFilters(engine: filters))
                .sorted { NaturalOrder.isLess($0.name, $1.name) }
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }

    private func text(_ services: [Service], _ line: Invocation) throws(DockerCommandError)
        -> String
    {
        try Self.form.text(services.map(row), ListForm.Request(line))
    }

    private func row(_ service: Service) -> TemplateRow {
        let counts = engine.store.counts(of: service.id)
        return TemplateRow(
            "*service.serviceContext",
            [
                "ID": .string(service.id.short),
                "Name": .string(service.name),
                "Mode": .string(service.spec.mode.name.replacing("-", with: " ")),
                "Replicas": .string(CommandLineText.replicas(counts, of: service.spec)),
                "Image": .string(service.spec.task.container.image.asShownImage),
                "Ports": .string(PublishedRanges.text(service.endpoint?.ports ?? [])),
            ]
        )
    }
}

/// The PORTS column of `service ls`: the ingress ports, with consecutive ports merged into ranges.
enum PublishedRanges {
    private struct Range {
        var published: ClosedRange<UInt32>
        var target: ClosedRange<UInt32>
        var transport: PortConfig.TransportProtocol

        /// Returns whether a port extends the range.
        ///
        /// Several published ports may share one target port.
        func isContinued(by port: PortConfig) -> Bool {
            let isRange = target.lowerBound != target.upperBound
            return transport == port.transport
                && port.publishedPort.isNext(to: published.upperBound)
                && port.targetPort.isNext(to: target.upperBound)
                && !(isRange && port.targetPort == target.upperBound)
        }

        var text: String {
            "*:\(Self.text(published))->\(Self.text(target))/\(transport.rawValue)"
        }

        private static func text(_ range: ClosedRange<UInt32>) -> String {
            range.count > 1 ? "\(range.lowerBound)-\(range.upperBound)" : "\(range.lowerBound)"
        }
    }

    static func text(_ ports: [PortConfig]) -> String {
        let sorted = ports.filter { $0.publishMode == .ingress && $0.publishedPort > 0 }.sorted {
            ($0.transport.rawValue, $0.publishedPort) < ($1.transport.rawValue, $1.publishedPort)
        }
        var ranges: [Range] = []
        for port in sorted {
            if var last = ranges.last, last.isContinued(by: port) {
                last.published = last.published.lowerBound...port.publishedPort
                last.target = last.target.lowerBound...port.targetPort
                ranges[ranges.count - 1] = last
            } else {
                ranges.append(
                    Range(
                        published: port.publishedPort...port.publishedPort,
                        target: port.targetPort...port.targetPort,
                        transport: port.transport
                    )
                )
            }
        }
        return ranges.map(\.text).joined(separator: ", ")
    }
}

extension UInt32 {
    /// Returns whether this port equals `port` or directly follows it.
    fileprivate func isNext(to port: UInt32) -> Bool { self >= port && self - port <= 1 }
}
