import Basics
package import SwarmModel

/// Derives 64 hexadecimal digits from a string, for IDs that do not need to be stored.
package enum StableDigits {
    package static func text(of seed: String) -> String { id(of: seed).description }

    package static func id(of seed: String) -> ContainerID {
        var generator = SeededGenerator(seed: FNV.hash(seed.utf8))
        return ContainerID(using: &generator)
    }
}
