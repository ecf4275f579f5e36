import ArgumentParser
import Basics
import ClusterSession
import Console
import Operations
import SwarmModel

/// `skep scale SERVICE=N…`.
struct ScaleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Give services another number of replicas."
    )

    @Argument(help: ArgumentHelp("Services with their numbers.", valueName: "service=replicas"))
    var scales: [String]

    @Flag(help: "Wait until all replicas run.")
    var wait = false

    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        for word in scales where Self.parts(of: word) == nil {
            throw ValidationError("\(word): SERVICE=N is wanted, as in web=3")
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
        let wishes = scales.compactMap(Self.parts)
        try await waiting.run(on: target, progress) { session in
            let work = ServiceWork(session: session, progress: progress)
            let store = await session.snapshot().store
            // All names are looked at before anything is done.
            let services = try wishes.map { try ServiceSelection.one($0.name, in: store) }
            var replicas: [ServiceID: UInt64] = [:]
            for (service, wish) in zip(services, wishes) {
                replicas[service.id] = wish.replicas
                let isNew = try await work.change(service, .scale(wish.replicas))
                progress.note(
                    isNew
                        ? "\(service.name) scaled to \(wish.replicas)"
                        : "\(service.name) has \(wish.replicas) already"
                )
            }
            let watch = try await work.watch(services, replicas: replicas)
            return try await output.finish(
                watch,
                waits: wait,
                RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            )
        }
    }
}
