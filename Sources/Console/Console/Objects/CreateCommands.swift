import Operations
import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel

/// Console commands that create configs, secrets and networks.
enum CreateCommands {
    static let all: [Command] = [
        Command(
            "create config|secret|network NAME [FILE]",
            "create a config or secret from a file, or an overlay network",
            docker: "docker config create NAME FILE",
            arguments: [.arguments(["config", "secret", "network"]), .text, .file],
            counts: 2...3
        ) { model, call throws(PromptError) in
            let name = call.word(1)
            let path = call.word(2)
            switch (call.word(0), path.isEmpty) {
            case ("network", true): return try model.ask(.createNetwork(name), call: call)
            case ("config", false):
                return try model.ask(.createFromFile(.config, name: name, path: path), call: call)
            case ("secret", false):
                return try model.ask(.createFromFile(.secret, name: name, path: path), call: call)
            default:
                throw PromptError(
                    "usage: create config NAME FILE, create secret NAME FILE, create network NAME"
                )
            }
        }
    ]
}

extension DialogBuilder {
    func createContents(
        _ kind: FileObjectKind,
        name: String,
        path: String
    ) -> DialogContent {
        var contents = DialogContent(
            title: "Create \(word: kind.rawValue) \(name)",
            docker: "docker \(kind.rawValue) create \(name) \(path)",
            verb: "Create"
        )
        contents.addLine("The current content of \(path) is stored and cannot be changed later.")
        if kind == .secret {
            contents.addLine("The secret is encrypted on disk and is never shown again.")
        }
        if let rejection = NameRules.rejection(ofDataName: name) {
            contents.rejection = LocalizedText(rejection.message)
        }
        contents.action = DialogAction(forecast: .without(.nothingMoves)) {
            [.createFromFile(kind, name: name, path: path, $0.record($1))]
        }
        return contents
    }

    func createNetworkContents(_ name: String) -> DialogContent {
        var contents = DialogContent(
            title: "Create network \(name)",
            docker: "docker network create --driver overlay \(name)",
            verb: "Create"
        )
        contents.addLine(
            "Creates an overlay network with a subnet from the cluster's address pool."
        )
        contents.use(plan(.createNetwork(name)))
        return contents
    }
}

extension CreateCommands {
    static func rotateData(
        _ kind: FileObjectKind,
        _ model: inout ConsoleModel,
        _ call: Command.Call
    ) throws(PromptError) -> [ConsoleEffect] {
        guard call.arguments.count >= 3 else {
            throw PromptError("usage: rotate \(kind.rawValue) NAME FILE [NEWNAME]")
        }
        let reference = try model.resolver().object(kind.rawValue, call.word(1))
        guard let cluster = model.cluster else { return [] }
        let rotation = DataRotation(
            kind: kind,
            name: cluster.name(of: reference).string,
            newName: call.arguments.count > 3 ? call.word(3) : nil,
            path: call.word(2),
            in: cluster.store
        )
        return try model.ask(.rotateData(rotation), call: call)
    }
}
