import Operations
import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel

/// Console commands for managers, join tokens and autolock.
enum SwarmCommands {
    static let all: [Command] = [
        Command(
            "managers",
            "list the managers with their Raft role, term, log index and reachability",
            aliases: ["quorum"],
            docker: "docker node ls --filter role=manager"
        ) { model, _ throws(PromptError) in
            model.openTable(.managers, fromRoot: true)
        },
        Command(
            "join-token worker|manager",
            "show the command and token for joining the swarm",
            docker: "docker swarm join-token worker",
            arguments: [.arguments(["manager", "worker"])],
            counts: 1...1
        ) { model, call throws(PromptError) in
            model.openText(.joinToken(try role(call.word(0), "join-token worker|manager")))
        },
        Command(
            "rotate worker|manager|unlock-key, rotate config|secret NAME FILE [NEWNAME]",
            "rotate a join token or the unlock key, or replace a config or secret in all services",
            docker: "docker swarm join-token --rotate worker",
            arguments: [
                .arguments(["config", "manager", "secret", "unlock-key", "worker"]), .config, .file,
                .text,
            ],
            counts: 1...4
        ) { model, call throws(PromptError) in
            if let kind = FileObjectKind(rawValue: call.word(0)) {
                return try CreateCommands.rotateData(kind, &model, call)
            }
            if call.word(0) == "unlock-key" { return try model.ask(.rotateUnlockKey, call: call) }
            guard call.arguments.count == 1 else {
                throw PromptError("usage: rotate worker|manager|unlock-key")
            }
            let role = try role(call.word(0), "rotate worker|manager|unlock-key")
            return try model.ask(.rotateToken(role), call: call)
        },
        Command(
            "lock on|off",
            "enable or disable autolock (restarted managers need the unlock key)",
            docker: "docker swarm update --autolock=true",
            arguments: [.arguments(["off", "on"])],
            counts: 1...1
        ) { model, call throws(PromptError) in
            guard ["on", "off"].contains(call.word(0)) else {
                throw PromptError("usage: lock on|off")
            }
            return try model.ask(.lock(call.word(0) == "on"), call: call)
        },
        Command(
            "unlock-key",
            "show the unlock key",
            docker: "docker swarm unlock-key"
        ) { model, _ throws(PromptError) in
            model.openText(.unlockKey(outdated: nil))
        },
        Command(
            "unlock [NODE] KEY",
            "unlock a restarted manager; omit NODE for a real engine",
            docker: "docker swarm unlock",
            arguments: [.node, .text],
            counts: 1...2
        ) { model, call throws(PromptError) in
            if call.arguments.count == 1 { return try model.unlock(key: call.word(0)) }
            let node = try model.resolver().node(call.word(0))
            return try model.ask(.unlock(node.id, key: call.word(1)), call: call)
        },
        NodeCommands.onNode(
            "leave",
            "make a node leave the swarm",
            "docker swarm leave --force"
        ) { .leave($0) },
        NodeCommands.onNode(
            "force-new-cluster",
            "recover from lost quorum by making one manager the only manager",
            "docker swarm init --force-new-cluster"
        ) { .forceNewCluster($0) },
    ]

    private static func role(
        _ word: String,
        _ usage: String
    ) throws(PromptError) -> NodeRole {
        guard let role = NodeRole(rawValue: word) else { throw PromptError("usage: \(usage)") }
        return role
    }
}
