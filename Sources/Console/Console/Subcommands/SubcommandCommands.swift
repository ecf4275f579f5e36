import Cells
import Basics
import Localization
import Reports
import SwarmModel

/// The console commands that run the subcommand of the same name, with the same options.
///
/// Each subcommand that changes the cluster shows a preview and asks before its first change.
enum SubcommandCommands {
    static let all: [Command] = [
        Command(
            "backup [FILE]",
            "save the swarm's services, networks, configs and settings; backup! overwrites a file",
            arguments: [.file],
            counts: 0...2,
            takesForce: true,
            yieldsPrefixes: true
        ) { model, call throws(CommandRejection) in
            let time = Age.date(nanoseconds: model.now.nanoseconds).filter(\.isNumber)
            let file = call.arguments.last ?? "skep-backup-\(time).tar"
            let options = ["--output=\(file)"] + (call.isForced ? [] : ["--no-clobber"])
            return try model.run(
                SubcommandCall(["backup"] + options, title: "Back up the swarm"),
                isChange: false,
                call
            )
        },
        Command(
            "restore FILE [FLAGS]",
            "preview a backup's missing objects, then create them",
            arguments: [.file],
            counts: 1...20,
            yieldsPrefixes: true
        ) { model, call throws(CommandRejection) in
            let isChange = !call.arguments.contains { $0 == "--dry-run" || $0 == "--rehearse" }
            return try model.run(
                SubcommandCall(["restore"] + call.arguments, title: "Restore a backup"),
                isChange: isChange,
                call
            )
        },
        Command(
            "upgrade plan VERSION",
            "list the known problems of a Docker version, and an order for the nodes",
            arguments: [.arguments(["plan"]), .text],
            counts: 2...3,
            yieldsPrefixes: true
        ) { model, call throws(CommandRejection) in
            guard call.word(0) == "plan" else {
                throw CommandRejection("usage: upgrade plan VERSION")
            }
            let version = String((call.arguments.last ?? "").trimmingPrefix("--to="))
            return try model.run(
                SubcommandCall(["upgrade", "plan", "--to=\(version)"], title: "Plan an upgrade"),
                isChange: false,
                call
            )
        },
    ]

    static let actions: [Action] = [
        Action(
            "subcommand.stop",
            "Stop the operation",
            hint: "stop",
            keys: [.character("x"), .control("k")],
            in: [.subcommand],
            rejection: {
                $0.subcommand?.isRunning == true ? nil : "the operation has already ended"
            },
            perform: { model in model.shownSubcommand.map { model.stopSubcommand($0.id) } ?? [] }
        ),
        Action(
            "volume.move",
            "Move the volume and its service to another node",
            hint: "move",
            keys: [.character("M")],
            in: [.volumes],
            risk: .change,
            docker: "skep volume move VOLUME --to NODE",
            isForOne: true
        ) { model in
            guard case .volume(let name, let node)? = model.selection else { return [] }
            return model.ask(.moveVolume(name, from: node))
        },
    ]

    /// Runs `:volume move VOLUME [NODE | FLAGS]`.
    static func moveVolume(_ call: Command.Call, in model: inout ConsoleModel)
        throws(CommandRejection) -> [ConsoleEffect]
    {
        guard call.word(0) == "move" else {
            throw CommandRejection("usage: volume move VOLUME [NODE]")
        }
        guard call.arguments.count > 3 || call.arguments.contains(where: { $0.hasPrefix("-") })
        else {
            let volume = String(call.word(1).prefix { $0 != "@" })
            return try model.ask(
                .moveVolume(volume, from: nil),
                input: call.arguments.dropFirst(2).first,
                call: call
            )
        }
        let subcommand = SubcommandCall(
            ["volume"] + call.arguments,
            title: "Move volume \(call.word(1))"
        )
        // These options skip the subcommand's own question.
        guard call.arguments.contains(where: { $0 == "--abort" || $0 == "--force" }) else {
            return try model.run(subcommand, call)
        }
        return try model.ask(.subcommand(subcommand), call: call)
    }
}

extension ConsoleModel {
    /// Starts a subcommand from the prompt.
    ///
    /// One that `repairsQuorum` also runs while the managers do not respond.
    mutating func run(
        _ subcommand: SubcommandCall,
        isChange: Bool = true,
        repairsQuorum: Bool = false,
        _ call: Command.Call
    )
        throws(CommandRejection) -> [ConsoleEffect]
    {
        if isChange, let reason = repairsQuorum ? situation.whyReadOnly : situation.standstill {
            throw CommandRejection(reason)
        }
        return begin(subcommand, isChange: isChange, origin: (":" + call.line).safe)
    }
}
