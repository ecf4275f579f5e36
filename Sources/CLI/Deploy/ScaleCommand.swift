import ArgumentParser
import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel

/// `skep scale SERVICE=N…`: sets the replica counts of services.
struct ScaleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Scale one or more services.",
        discussion: """
            Sets the desired number of replicas, as `docker service scale` does.

            Examples:
              skep scale web=5
              skep scale shop_web=5 shop_api=3 --wait --timeout 5m
            """
    )

    @Argument(
        help: ArgumentHelp(
            "Service names and their desired replica counts.",
            valueName: "service=replicas"
        ),
        completion: .services
    )
    var scales: [String]

    @Flag(help: "Wait until all replicas are running.")
    var wait = false

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        for word in scales where Self.parts(of: word) == nil {
            throw ValidationError(
                "invalid argument \(word): expected SERVICE=REPLICAS, such as web=3"
            )
        }
    }

    private static func parts(of word: String) -> (name: String, replicas: UInt64)? {
        guard let equals = word.lastIndex(of: "="), equals != word.startIndex,
            let replicas = UInt64(word[word.index(after: equals)...])
        else { return nil }
        return (String(word[..<equals]), replicas)
    }

    func run() async throws {
        let progress = output.progress
        let requests = scales.compactMap(Self.parts)
        try await waiting.run(on: target, progress) { session in
            let work = ServiceWork(session: session, progress: progress, accepted: risks.accept)
            let snapshot = await session.snapshot()
            let store = snapshot.store
            // Resolve all names before changing any service.
            let services = try requests.map { try ServiceSelection.one($0.name, in: store) }
            // A move has set the count to 0, so that count would pass as "already scaled".
            let admission = Admission(snapshot, accepting: risks.accept)
            for (service, request) in zip(services, requests) where request.replicas == 0 {
                if let refusal = admission.refusal(ofChangingMoved: service) { throw refusal }
            }
            if dryRun.isSet {
                return try await work.preview(
                    zip(services, requests).map { ($0, .scale($1.replicas)) }
                )
            }
            var replicas: [ServiceID: UInt64] = [:]
            for (service, request) in zip(services, requests) {
                replicas[service.id] = request.replicas
                let isNew = try await work.change(service, .scale(request.replicas))
                progress.note(
                    isNew
                        ? "\(service.name) scaled to \(request.replicas)"
                        : "\(service.name) is already scaled to \(request.replicas)"
                )
            }
            let watch = try await work.watch(services, replicas: replicas)
            return try await output.finish(
                watch,
                waits: wait,
                waiting.wait(in: session, progress)
            )
        }
    }
}
