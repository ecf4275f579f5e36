import Basics
import Localization
import Reports
import SwarmModel

/// Console commands for services.
enum ServiceCommands {
    /// `--with-registry-auth`, which every command that updates a service accepts.
    static let auth = [ServiceFlag.withRegistryAuth.rawValue]

    static let all: [Command] = [
        Command(
            "scale SERVICE N",
            "set the number of replicas",
            docker: "docker service scale SERVICE=N",
            arguments: [.service, .text],
            flags: auth,
            counts: 1...2
        ) { model, call throws(CommandRejection) in
            // Also accept Docker's syntax, web=5.
            let parts = call.arguments.flatMap { $0.split(separator: "=").map(String.init) }
            let service = try model.resolver().service(parts.first ?? "")
            let number = parts.count > 1 ? parts[1] : nil
            if let number, UInt64(number) == nil {
                throw CommandRejection("invalid replica count: \(number)")
            }
            return try model.ask(.scale(service.id).with(call.flags), input: number, call: call)
        },
        Command(
            "image SERVICE IMAGE",
            "change the image of a service",
            docker: "docker service update --image IMAGE SERVICE",
            arguments: [.service, .text],
            flags: ServiceFlag.allCases.map(\.rawValue),
            counts: 1...2
        ) { model, call throws(CommandRejection) in
            // Also accept the subcommand's syntax, web=nginx:1.27.
            let parts = call.arguments.flatMap { $0.split(separator: "=").map(String.init) }
            let service = try model.resolver().service(parts.first ?? "")
            let image = parts.dropFirst().first
            if let image, ImageReference(image) == nil {
                throw CommandRejection("invalid image reference: \(image)")
            }
            return try model.ask(.image(service.id).with(call.flags), input: image, call: call)
        },
        Command(
            "env SERVICE KEY=VALUE",
            "set an environment variable, or remove it with KEY-",
            docker: "docker service update --env-add KEY=VALUE SERVICE",
            arguments: [.service, .text],
            flags: auth,
            counts: 1...2
        ) { model, call throws(CommandRejection) in
            let service = try model.resolver().service(call.word(0))
            let edit = call.arguments.count > 1 ? call.word(1) : nil
            if let edit, EnvironmentEdit(edit) == nil {
                throw CommandRejection("invalid argument \(edit): expected KEY=VALUE or KEY-")
            }
            return try model.ask(
                .environment(service.id).with(call.flags),
                input: edit,
                call: call
            )
        },
        onService(
            "update",
            "force an update, which replaces every task",
            "docker service update --force SERVICE",
            aliases: ["restart"],
            flags: auth
        ) { .forceUpdate($0) },
        Command(
            "rollback SERVICE [RELEASE]",
            "roll back to the previous good release, or to the release with that number",
            docker: "skep rollout undo SERVICE",
            arguments: [.service, .text],
            counts: 1...2
        ) { model, call throws(CommandRejection) in
            let service = try model.resolver().service(call.word(0))
            let number = Int(call.word(1))
            if call.arguments.count > 1, number == nil {
                throw CommandRejection("\(call.word(1)) is not a release number")
            }
            return try model.ask(.rollback(service.id, to: number), call: call)
        },
        Command("cleanup", "remove leftover temporary changes from services and nodes") {
            model,
            call throws(CommandRejection) in try model.ask(.cleanup(nil), call: call)
        },
        onService(
            "resume",
            "resume a paused update",
            "skep rollout resume SERVICE",
            flags: auth
        ) { .resumeUpdate($0) },
        Command(
            "kill TASK",
            "kill a task's container",
            docker: "docker container rm -f CONTAINER",
            arguments: [.task],
            counts: 1...1
        ) { model, call throws(CommandRejection) in
            let task = try model.resolver().task(call.word(0))
            return try model.ask(.killContainer(task.id), call: call)
        },
        Command(
            "requests SERVICE N",
            "send N requests to a service (simulated clusters only)",
            docker: "curl http://NODE:PORT/",
            arguments: [.service, .text],
            counts: 2...2
        ) { model, call throws(CommandRejection) in
            try model.requireSimulation()
            let service = try model.resolver().service(call.word(0))
            guard let count = Int(call.word(1)), count > 0 else {
                throw CommandRejection("invalid number of requests: \(call.word(1))")
            }
            if let reason = model.situation.standstill { throw CommandRejection(reason) }
            return [
                model.start(
                    .sendRequests(service.id, count: count),
                    title: "Send \(count) requests to \(service.name)",
                    docker: "curl http://NODE:PORT/",
                    subject: .service(service.id),
                    origin: (":" + call.line).safe
                )
            ]
        },
        Command(
            "pause-update SERVICE",
            "pause an update; resume continues it",
            aliases: ["hold"],
            docker: "skep rollout pause SERVICE",
            arguments: [.service],
            flags: ServiceCommands.auth,
            counts: 1...1
        ) { model, call throws(CommandRejection) in
            let service = try model.resolver().service(call.word(0))
            return try model.ask(.holdUpdate(service.id).with(call.flags), call: call)
        },
    ]

    private static func onService(
        _ name: String,
        _ summary: LocalizedText,
        _ docker: String,
        aliases: [String] = [],
        flags: [String] = [],
        _ change: @escaping @Sendable (ServiceID) -> Change
    ) -> Command {
        Command(
            "\(name) SERVICE",
            summary,
            aliases: aliases,
            docker: docker,
            arguments: [.service],
            flags: flags,
            counts: 1...1
        ) { model, call throws(CommandRejection) in
            let service = try model.resolver().service(call.word(0))
            return try model.ask(change(service.id).with(call.flags), call: call)
        }
    }
}
