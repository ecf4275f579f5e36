import ArgumentParser
import ClusterSession
import Compose
import Grammar
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// `skep stack export STACK`: writes a running stack as a Compose file.
struct StackExportCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write a running stack as a Compose file.",
        discussion: """
            Writes stack.yml and the stack's configs to a directory. Secrets are declared as \
            external. A file with other contents is never overwritten.

            Examples:
              skep stack export shop
              skep stack export shop -o exported
            """
    )

    @Argument(help: ArgumentHelp("Name of the stack.", valueName: "stack"), completion: .stacks)
    var name: String

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Directory to write. (default: STACK-stack)", valueName: "directory"),
        completion: .directory
    )
    var output: String?

    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let snapshot = await session.snapshot()
            try snapshot.requireOriginal()
            try snapshot.requireAccess(to: ["network", "config"])
            let store = try await session.addingPredefinedNetworks(to: snapshot.store)
            let name =
                (try? NameResolver(changing: snapshot, progress).stack(self.name)) ?? self.name
            let services = store.services.filter { $0.stack == name }
            guard !services.isEmpty else { throw RunError(noSuch: "stack", name) }
            let approved = services.map { service in
                var copy = service
                copy.spec =
                    service.approvedRelease(in: store, now: snapshot.now)?.spec ?? service.userSpec
                copy.spec = copy.spec.pinned(by: service.spec.pin)
                return copy
            }
            let stack = store.stackSpecs(of: approved, named: name)
            let file =
                (output ?? name.replacing(scalar: "/", with: "_") + "-stack") + "/"
                + StackExport.fileName
            let export = try MovedStack.export(stack, to: file, for: store)
            let unfinished = services.compactMap { $0.unfinishedUpdateWarning(in: snapshot) }
            for warning in unfinished + export.warnings { progress.warn(warning) }
            progress.note("wrote \(file)")
            return .done
        }
    }
}
