import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Types the Docker commands from a learner's Swarm notes at the console's prompt.
    @Suite struct DockerNotesTests {
        /// The expected result of a command.
        enum Outcome {
            /// The command immediately prints these texts.
            case messages([String])
            /// The command asks for confirmation with this button, then prints these texts.
            case asksFirst(String, [String])
            /// The command asks for confirmation and responds only with a message.
            case asksAlone(String, String)
            /// The command shows a plan and then asks for confirmation.
            case plans
            /// The command opens a shell, in which each of these lookups must succeed.
            case opensShell([String])

            static func answers(_ texts: String...) -> Outcome { .messages(texts) }
            static func asks(_ button: String, _ texts: String...) -> Outcome {
                .asksFirst(button, texts)
            }
        }

        typealias Step = (line: String, outcome: Outcome)

        /// Chapter 12: creates, updates and rolls back a service, and connects other services over
        /// a network.
        private static let services: [Step] = [
            ("docker swarm init", .answers("already part of a swarm", "docker node ls")),
            (
                "docker swarm join --token SWMTKN-1-3-21kdfsdkfjsdfslvlnfvld-fdvdfvv "
                    + "192.168.65.3:2377", .answers("already part of a swarm")
            ),
            ("docker swarm join-token worker", .answers("docker swarm join --token SWMTKN-1-")),
            ("docker swarm join-token manager", .answers("To add a manager to this swarm")),
            ("docker node ls", .answers("node1", "Leader", "node5")),
            (
                "docker service create -name timecheck --replicas 1 diamol/ch12-timecheck:1.0",
                .answers("unknown shorthand flag: 'n' in -name", "Did you mean --name?")
            ),
            (
                "docker service create --name timecheck --replicas 1 diamol/ch12-timecheck:1.0",
                .asks("Create", "docker service ps timecheck")
            ),
            ("docker service ls", .answers("timecheck", "diamol/ch12-timecheck:1.0")),
            ("docker service ps timecheck", .answers("timecheck.1", "Running")),
            ("docker container rm -f $(docker container ls --last 1 -q)", .asks("Kill")),
            ("docker service ps timecheck", .answers("\\_ timecheck.1")),
            ("docker service logs --since 10s timecheck", .answers()),
            (
                "docker service inspect timecheck -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}'",
                .answers("diamol/ch12-timecheck:1.0")
            ),
            ("docker service update --image diamol/ch12-timecheck:2.0 timecheck", .asks("Update")),
            ("docker service ps timecheck", .answers("diamol/ch12-timecheck:2.0")),
            ("docker service logs --since 20s timecheck", .answers()),
            ("docker service update --rollback timecheck", .asks("Roll back", "timecheck")),
            ("docker service ps timecheck", .answers("diamol/ch12-timecheck:1.0")),
            ("docker service logs --since 25s timecheck", .answers()),
            ("docker service rm timecheck", .asks("Remove", "timecheck")),
            ("docker network create --driver overlay iotd-net", .asks("Create")),
            (
                "docker service create --detach --replicas 3 --network iotd-net --name iotd "
                    + "diamol/ch09-image-of-the-day", .asks("Create")
            ),
            (
                "docker service create --detach --replicas 2 --network iotd-net --name accesslog "
                    + "diamol/ch09-access-log", .asks("Create")
            ),
            ("docker service ls", .answers("accesslog", "iotd")),
            (
                "docker container exec -it $(docker container ls --last 1 -q) sh",
                .opensShell(["nslookup iotd", "nslookup accesslog"])
            ),
            (
                "docker service create --detach --name image-gallery --network iotd-net "
                    + "--publish 8010:80 --replicas 2 diamol/ch09-image-gallery", .asks("Create")
            ),
            ("docker service ls", .answers("image-gallery", "*:8010->80/tcp")),
            (
                "docker network --driver overlay test-12",
                .answers("Did you mean 'docker network create --driver overlay test-12'?")
            ),
            ("docker network create --driver overlay test-12", .asks("Create")),
            (
                "docker service create --detach --replicas 3 --network test-12 --name num-api "
                    + "diamol/numbers-api:v3", .asks("Create")
            ),
            (
                "docker service create --detach --replicas 3 --network test-12 --publish 8020:80 "
                    + "--name num-web diamol/numbers-web:v3", .asks("Create")
            ),
        ]

        /// Chapter 13: adds replicas, a config, a secret and a volume on a labeled node to a stack.
        private static let stacks: [Step] = [
            ("cd ./ch13/exercises", .answers()),
            ("docker stack deploy -c ./todo-list/v1.yml todo", .plans),
            ("docker stack ls", .answers("todo")),
            ("docker service ls", .answers("todo_todo-web", "*:8080->80/tcp")),
            ("docker stack deploy -c ./todo-list/v2.yml todo", .plans),
            ("docker service ps todo_todo-web", .answers("todo_todo-web.2")),
            ("docker stack services todo", .answers("todo_todo-web")),
            ("docker stack ps todo", .answers("todo_todo-web.1")),
            ("docker stack rm todo", .asksAlone("Remove", "Remove stack todo: done")),
            (
                "docker config create todo-list-config ./todo-list/configs/config.json",
                .asks("Create")
            ),
            ("docker config ls", .answers("todo-list-config")),
            ("docker config inspect --pretty todo-list-config", .answers("LogLevel")),
            ("docker stack deploy -c ./todo-list/v3.yml todo", .plans),
            ("docker stack services todo", .answers("todo_todo-web")),
            (
                "docker secret create todo-list-secret ./todo-list/secrets/secrets.json",
                .asks("Create")
            ),
            ("docker secret inspect --pretty todo-list-secret", .answers("todo-list-secret")),
            ("docker stack deploy -c ./todo-list/v4.yml todo", .plans),
            ("docker stack ps todo", .answers("todo_todo-web.1")),
            (
                "docker node update --label-add storage=raid $(docker node ls -q)",
                .answers("requires 1 argument", "repeated for each argument")
            ),
            ("docker node update --label-add storage=raid node2", .asks("Update", "node2")),
            ("docker volume ls -q", .answers()),
            ("docker stack deploy -c ./todo-list/v5.yml todo", .plans),
            ("docker volume ls -q", .answers()),
            ("docker stack deploy -c ./todo-list/v6.yml todo", .plans),
            ("docker stack ps todo", .answers("diamol/postgres:11.6")),
        ]

        /// Returns the command that merges chapter 14's Compose files, whose number grows with each
        /// step.
        private static func joined(_ files: String, _ options: String = "") -> Step {
            let names = files.split(separator: " ").map { "-f ./numbers/\($0).yml " }.joined()
            return ("docker-compose \(names)\(options)config > stack.yml", .answers())
        }

        private static let deploys: Step = ("docker stack deploy -c stack.yml numbers", .plans)
        private static let inspects: Step = (
            "docker service inspect --pretty numbers_numbers-api",
            .answers("Name:", "UpdateConfig:", "RollbackConfig:")
        )

        /// Chapter 14: updates a stack, including a bad release, and drains, removes and promotes
        /// nodes.
        private static let updates: [Step] = [
            ("cd ../../ch14/exercises", .answers()),
            joined("docker-compose prod"),
            deploys,
            ("docker stack services numbers", .answers("global", "diamol/numbers-web:v1")),
            joined("docker-compose prod prod-healthcheck v2", "--log-level ERROR "),
            deploys,
            ("docker stack ps numbers", .answers("diamol/numbers-api:v2")),
            joined(
                "docker-compose prod prod-healthcheck prod-update-config v3",
                "--log-level ERROR "
            ),
            deploys,
            ("docker stack ps numbers", .answers("diamol/numbers-api:v3")),
            inspects,
            joined("docker-compose prod prod-healthcheck prod-update-config v5-bad"),
            deploys,
            inspects,
            joined(
                "docker-compose prod prod-healthcheck prod-update-config prod-rollback-config v5-bad"
            ),
            deploys,
            inspects,
            joined("docker-compose prod-full v5", "--log-level ERROR "),
            deploys,
            inspects,
            (
                "docker swarm init --advertise-addr $ip",
                .answers("variable expansion ($ip) is not supported")
            ),
            ("docker node update --availability drain node5", .asks("Drain", "node5")),
            ("docker node update --availability drain node3", .asks("Drain", "node3")),
            ("docker swarm leave --force", .asks("Leave", "Node left the swarm.")),
            // The remaining managers elect a leader in the meantime.
            ("docker node update --availability active node5", .asks("Activate", "node5")),
            ("docker node promote node5", .asks("Promote", "promoted to a manager")),
            ("docker node ls", .answers("Unreachable", "node5")),
        ]

        /// Commands that deploy and remove a stack inside shell pipelines and lists.
        private static let chained: [Step] = [
            (
                "docker-compose -f ./numbers/docker-compose.yml config "
                    + "| docker stack deploy -c - more && docker stack services more",
                .asks("Deploy", "Creating service more_numbers-api", "replicated")
            ),
            (
                "docker stack rm more && docker stack ls | grep -c more",
                .asks("Remove", "Removing service more_numbers-api")
            ),
        ]

        @Test func `the commands in a learner's notes work as described`() throws {
            let home = try Home()
            for (path, chapter) in [("todo-list", "ch13"), ("numbers", "ch14")] {
                let directory = home.directory.appending(path: "\(chapter)/exercises")
                try FileManager.default.createDirectory(
                    at: directory,
                    withIntermediateDirectories: true
                )
                let source = URL(filePath: #filePath).deletingLastPathComponent()
                    .appending(path: "../../../stacks/\(path)").standardized
                try FileManager.default.copyItem(at: source, to: directory.appending(path: path))
            }
            let skep = try Skep.start(
                ["--state", home.state, "--speed", "10", "--seed", "7"],
                in: home
            )
            try skep.see("An empty cluster")
            try skep.type("<down><enter>")
            try skep.see("node1", "leader")
            let steps = Self.services + Self.stacks + Self.updates + Self.chained
            for (line, outcome) in steps {
                try type(line, in: skep)
                switch outcome {
                case .messages(let texts): try see(texts, under: line, in: skep)
                case .asksFirst(let button, let texts):
                    try skep.agree(to: button)
                    try see(texts, under: line, in: skep)
                case .asksAlone(let button, let message):
                    try skep.agree(to: button)
                    try skep.see(message)
                case .plans:
                    try deploy(in: skep)
                case .opensShell(let lines):
                    try skep.see("/ #")
                    for line in lines {
                        skep.send(Array("\(line)\r".utf8))
                        try skep.see("Name:", String(line.split(separator: " ").last ?? ""))
                    }
                    skep.send(Array("exit\r".utf8))
                    try see([], under: "docker container exec", in: skep)
                }
                // Without a leader, the next commands would time out waiting for one.
                if line.contains("swarm leave") {
                    try skep.see("no fault tolerance", "leader node")
                }
            }
            // The console may still be rolling back the failed update.
            try skep.leave(isForced: true)
        }

        /// Confirms a plan, and plans again if Swarm rolled back a service in the meantime.
        private func deploy(in skep: TerminalSession) throws {
            var isEmpty = false
            try skep.wait(for: "the plan") { screen in
                isEmpty = screen.contains("No changes.")
                return isEmpty || screen.contains("press enter to confirm and deploy")
            }
            // On a busy machine, the plan can read the file before the previous command writes it.
            if isEmpty { try skep.type("r") }
            try skep.see("press enter to confirm and deploy")
            try skep.type("<enter>")
            // The notes deploy again while the previous update is still running.
            try skep.see("[ Deploy")
            try skep.agree(
                to: skep.picture.contains("[ Deploy anyway ]") ? "Deploy anyway" : "Deploy"
            )
            var isOutdated = false
            try skep.wait(for: "the result of the deployment") { screen in
                isOutdated = screen.contains("press r to plan again")
                return isOutdated || screen.contains("is deployed")
            }
            guard isOutdated else { return }
            try skep.type("r")
            try deploy(in: skep)
        }

        private func type(_ line: String, in skep: TerminalSession) throws {
            skep.send(Array(":\(line)\r".utf8))
        }

        /// Waits until a command has finished and its output contains all of `words`.
        private func see(_ texts: [String], under line: String, in skep: TerminalSession) throws {
            try skep.wait(for: "\(texts) under \(line)") { screen in
                let rows = screen.lines.map { $0.trimming("│ ") }
                guard let start = rows.lastIndex(where: { $0.hasPrefix("$ ") }),
                    rows[start].hasPrefix("$ " + line.prefix(60)), !rows[start...].contains("…")
                else { return false }
                // Skip the echoed command, which can span several rows.
                let typed = ("$ " + line).filter { $0 != " " }
                let response = rows[start...].joined().filter { $0 != " " }.dropFirst(typed.count)
                return texts.allSatisfy { response.contains($0.filter { $0 != " " }) }
            }
        }
    }
}

extension String {
    fileprivate func trimming(_ characters: String) -> String {
        trimmingCharacters(in: CharacterSet(charactersIn: characters))
    }
}
