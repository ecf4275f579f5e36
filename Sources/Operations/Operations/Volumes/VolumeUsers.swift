package import SwarmModel

extension Sequence<Service> {
    /// Returns the services whose tasks can mount a volume.
    package func users(ofVolume name: String) -> [Service] {
        filter { !$0.spec.mounts(ofVolume: name).isEmpty }
    }
}

extension ServiceSpec {
    /// Returns the mounts whose name or template stands for a volume, in one slot or in any.
    package func mounts(ofVolume volume: String, slot: UInt64? = nil) -> [Mount] {
        task.container.mounts.filter { mount in
            guard mount.isNamedVolume else { return false }
            return mount.hasTemplate
                ? canExpand(mount.source, to: volume, slot: slot) : mount.source == volume
        }
    }

    /// An action that depends on the task or the node can expand to any text.
    private func canExpand(_ template: String, to volume: String, slot: UInt64?) -> Bool {
        // Each element is what remains of the name after one way to match the parts so far.
        var remainders: Set = [volume[...]]
        func match(_ text: some StringProtocol) {
            remainders = Set(
                remainders.filter { $0.starts(with: text) }.map { $0.dropFirst(text.count) }
            )
        }
        func skip(atLeast minimum: Int, while isAllowed: (Character) -> Bool) {
            remainders = Set(
                remainders.flatMap { rest in
                    stride(from: minimum, through: rest.prefix(while: isAllowed).count, by: 1).map {
                        rest.dropFirst($0)
                    }
                }
            )
        }
        var rest = template[...]
        while let start = rest.firstRange(of: "{{"),
            var end = rest[start.upperBound...].firstRange(of: "}}")
        {
            match(rest[..<start.lowerBound])
            switch rest[start.upperBound..<end.lowerBound].filter({ $0 != " " }) {
            case ".Service.Name": match(name)
            case ".Task.Slot" where mode.replicas != nil:
                if let slot { match("\(slot)") } else { skip(atLeast: 1, while: \.isNumber) }
            case let action:
                // The text inside a block may be left out.
                if ["if", "with", "range", "-"].contains(where: action.hasPrefix) {
                    end = rest.ranges(of: "}}").last ?? end
                }
                skip(atLeast: 0) { _ in true }
            }
            rest = rest[end.upperBound...]
        }
        return remainders.contains(rest)
    }
}

extension Mount {
    package var hasTemplate: Bool { source.utf8.contains(UInt8(ascii: "{")) }
}
