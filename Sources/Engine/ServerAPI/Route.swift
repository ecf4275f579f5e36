/// A supported Engine API call, with the object name or ID from its URL path.
package enum Route: Hashable, Sendable {
    case reading(Reading)
    case change(Change)
    case swarm(Swarm)
    case container(Container)
    case exec(Exec)
    case image(Image)
    case stream(Stream)

    /// Whether the call needs one machine's containers, images, networks, volumes or plugins.
    package var concernsMachine: Bool {
        switch self {
        case .container, .exec, .image, .swarm(.info): true
        case .stream(let call):
            switch call {
            case .events, .serviceLogs, .taskLogs: false
            default: true
            }
        case .reading(let call):
            switch call {
            case .networks, .network, .volumes, .volume, .plugins, .plugin: true
            default: false
            }
        case .change(let call):
            switch call {
            case .createNetwork, .removeNetwork, .pruneNetworks, .createVolume, .removeVolume,
                .pruneVolumes, .createPlugin, .enablePlugin, .disablePlugin, .setPlugin,
                .removePlugin:
                true
            default: false
            }
        case .swarm: false
        }
    }

    /// Calls that only read the cluster's current state.
    package enum Reading: Hashable, Sendable {
        case ping, version, authenticate
        case swarm, unlockKey
        case nodes, node(String)
        case services, service(String)
        case tasks, task(String)
        case secrets, secret(String)
        case configs, config(String)
        case networks, network(String)
        case volumes, volume(String)
        case plugins, plugin(String)
        case distribution(String)
    }

    /// Calls that create, update or remove an object.
    package enum Change: Hashable, Sendable {
        case updateNode(String), removeNode(String)
        case createService, updateService(String), removeService(String)
        case createSecret, updateSecret(String), removeSecret(String)
        case createConfig, updateConfig(String), removeConfig(String)
        case createNetwork, removeNetwork(String), pruneNetworks
        case createVolume, removeVolume(String), pruneVolumes
        case createPlugin, enablePlugin(String), disablePlugin(String), setPlugin(String)
        case removePlugin(String)
    }

    /// Calls for swarm membership and settings.
    package enum Swarm: Hashable, Sendable {
        case info, initialize, join, leave, update, unlock
    }

    package enum Container: Hashable, Sendable {
        case list, inspect(String), top(String)
        case create, remove(String), prune, resize(String)
        case act(ContainerAction, String)
        case connect(network: String), disconnect(network: String)
        case changes(String), export(String), commit
        case files(String), fileStatus(String), putFiles(String)
    }

    /// An action on an existing container.
    package enum ContainerAction: String, Hashable, Sendable, CaseIterable {
        case start, stop, restart, kill, pause, unpause, rename, update
    }

    /// Calls that run commands in containers.
    package enum Exec: Hashable, Sendable {
        case create(container: String), start(String), resize(String), inspect(String)
    }

    package enum Image: Hashable, Sendable {
        case list, inspect(String), history(String), remove(String), tag(String), prune
        case usage
        case save, saveOne(String), load
    }

    /// Calls with a streamed response.
    package enum Stream: Hashable, Sendable {
        case events
        case serviceLogs(String), taskLogs(String), containerLogs(String)
        case statistics(String), wait(String), attach(String)
        case pull, build
    }

    /// Whether the request body contains files and may therefore be large.
    package var takesFiles: Bool {
        switch self {
        case .stream(.pull), .stream(.build), .image(.load), .container(.putFiles),
            .change(.createPlugin):
            true
        default: false
        }
    }
}
