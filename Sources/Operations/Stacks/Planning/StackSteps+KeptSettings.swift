import Basics
import Compose
import SwarmModel
import SwarmStore

// Finds the changed settings that Docker applies only when it creates an object.
extension StackSteps {
    /// The warnings about volumes, networks, secrets and configs that keep their old settings.
    var keptSettings: [StackNote] {
        let objects = (networks + secrets + configs).compactMap { step -> StackNote? in
            guard case .fixed(let fields) = step.item.change else { return nil }
            return .keptSettings(step.item.kind, name: step.item.name, fields: fields)
        }
        return objects + keptVolumes
    }

    /// A node reuses a volume that has the requested name, whatever its options are (moby:
    /// daemon/volume/service/store.go, `create`).
    ///
    /// An engine lists only its own volumes, so the deployed specs stand for those of other nodes.
    private var keptVolumes: [StackNote] {
        let specs = (try? request.stack.serviceSpecs(of: name, resolver: planned)) ?? []
        let desired = Dictionary(specs.flatMap(ownVolumes).map { ($0.source, $0) }) { $1 }
        var fields: [String: Set<String>] = [:]
        var current: [String: Set<NodeID>] = [:]
        for volume in store.volumes {
            guard let mount = desired[volume.name], isComparable(volume, with: mount) else {
                continue
            }
            let driver = DriverSpec(name: volume.driver, options: volume.options)
            let differences = mount.differences(from: driver)
            fields[volume.name, default: []].formUnion(differences)
            if differences.isEmpty { current[volume.name, default: []].insert(volume.node) }
        }
        for service in StackContents(of: name.text, in: store).services {
            for old in ownVolumes(of: service.spec) {
                guard let mount = desired[old.source] else { continue }
                if old.volumeLabels != mount.volumeLabels {
                    fields[old.source, default: []].insert("labels")
                }
                let nodes = Set(store.tasks(of: service.id).compactMap(\.nodeID))
                if current[old.source]?.isSuperset(of: nodes) == true { continue }
                fields[old.source, default: []].formUnion(mount.differences(from: old.volumeDriver))
            }
        }
        return fields.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }.map {
            .keptVolume(name: $0.key, fields: $0.value.sorted())
        }
    }

    /// Returns the mounts of the volumes that the stack defines, as opposed to external volumes.
    private func ownVolumes(of spec: ServiceSpec) -> [Mount] {
        spec.task.container.mounts.filter {
            $0.isNamedVolume && $0.volumeLabels[StackLabel.namespace] == name.text
        }
    }

    /// Whether a listed volume shows the options with which it was created.
    private func isComparable(_ volume: Volume, with mount: Mount) -> Bool {
        let options = mount.volumeDriver?.options ?? [:]
        if options.values.contains(where: { $0.contains("{{") }) { return false }
        // A node has no options for a plugin's volume that another node has created.
        return !volume.options.isEmpty || (volume.driver == "local" && request.facts.hasRealVolumes)
    }
}

extension Mount {
    /// Returns the keys of the Compose file in which this volume differs from an existing one.
    fileprivate func differences(from existing: DriverSpec?) -> [String] {
        let old = existing ?? DriverSpec()
        let new = volumeDriver ?? DriverSpec()
        return (old.volumePlugin == new.volumePlugin ? [] : ["driver"])
            + (old.options == new.options ? [] : ["driver_opts"])
    }
}

extension DriverSpec {
    fileprivate var volumePlugin: String {
        name.isEmpty ? "local" : name.replacing(/:latest$/, with: "")
    }
}
