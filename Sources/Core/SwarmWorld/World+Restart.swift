import Agents
import Basics

extension World {
    /// An empty cluster that replaces this one after all machines have left.
    ///
    /// It has a new ID and new tokens, and starts at the same moment.
    package var restarted: World {
        var random = random
        var world = World(
            seed: random.next(),
            catalog: agents.catalog,
            name: name,
            epoch: agents.epoch,
            preloadsImages: agents.preloadsImages,
            links: topology.defaults,
            replicas: agents.replicas
        )
        _ = world.apply(.timePassed, at: now)
        return world
    }
}
