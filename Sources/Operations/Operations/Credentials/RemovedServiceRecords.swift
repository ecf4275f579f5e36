package import Basics
package import SwarmModel
package import SwarmStore

/// The writes that delete the credentials of removed services from skep's records.
package struct RemovedServiceRecords: Sendable {
    /// Replaces a credential in a spec, which must then never be deployed.
    private static let marker = "****deleted"

    /// The commands for each config, which create a copy before they remove the original.
    package private(set) var steps: [(subject: String, commands: [ClusterCommand])] = []
    /// The known IDs of those services, because a service list can lag behind a config list.
    package private(set) var services: Set<ServiceID> = []

    /// `excludedStack` is being removed, which would leave a new copy of an entry behind.
    package init(in store: Store, now: Moment, excludedStack: String? = nil) {
        for config in store.configs(where: ReleaseRecord.isRecord) {
            guard let id = config.spec.labels[ReleaseRecord.label].flatMap({ ServiceID($0) }),
                store.service(id) == nil
            else { continue }
            services.insert(id)
            steps.append(("config \(config.name)", [.removeConfig(config.id)]))
        }
        let entries = store.configs { StackEntry.isRecord($0) && !StackEntry.isPart($0) }
        for stack in entries.compactMap(\.stack).uniqued()
        where stack != excludedStack && DeploymentRecord(of: stack, in: store) == nil {
            clean(entries.filter { $0.stack == stack }, of: stack, in: store, now: now)
        }
    }

    /// Whether a spec from a stack's history has lost its credentials.
    static func hasCleaned(_ spec: ServiceSpec) -> Bool {
        (try? OrderedJSON.compact(spec))?.contains(marker) == true
    }

    private mutating func clean(_ configs: [Config], of stack: String, in store: Store, now: Moment)
    {
        func isRemoved(_ name: String) -> Bool { store.service(named: name)?.name != name }
        // Comparing the entries with the cluster is slow, and most stacks have nothing to delete.
        let candidates = configs.compactMap { config -> (Config, JSONValue)? in
            guard let json = StackEntry.contents(of: config, in: store) else { return nil }
            return Self.cleaned(json, of: isRemoved) == json ? nil : (config, json)
        }
        guard !candidates.isEmpty else { return }
        let needed = StackLog(of: stack, in: store, now: now).restorableServices
        for (config, json) in candidates {
            let cleaned = Self.cleaned(json) { isRemoved($0) && !needed.contains($0) }
            guard cleaned != json, let entry = StackEntry(config, in: store) else { continue }
            services.formUnion(
                (entry.accepted ?? [:]).filter { isRemoved($0.key) }.compactMap {
                    ServiceID($0.value)
                }
            )
            let subject = "the credentials of removed services from config \(config.name)"
            steps.append((subject, entry.replacing(config, with: cleaned, in: store)))
        }
    }

    private static func cleaned(_ entry: JSONValue, of isRemoved: (String) -> Bool) -> JSONValue {
        var environment: [String] = []
        func cleaned(_ spec: JSONValue) -> JSONValue {
            guard let name = spec["Name"]?.text, isRemoved(name) else { return spec }
            environment += spec.environment ?? []
            var mask = CredentialMask(replacement: marker)
            return mask.json(spec)
        }
        var result = entry
        result["Services"] = entry["Services"].map { .array($0.elements.map(cleaned)) }
        for key in ["Before", "LastGood"] {
            result[key] = entry[key].map { table in
                .object(table.members.map { .init(key: $0.key, value: cleaned($0.value)) })
            }
        }
        result["Changes"] = entry["Changes"].map { lines in
            JSONValue(
                lines.elements.compactMap(\.text).map { line in
                    // A line starts like `~ service shop_web: `.
                    let words = line.prefix { $0 != ":" }.split(separator: " ")
                    guard words.count == 3, words[1] == "service", isRemoved(String(words[2]))
                    else {
                        return line
                    }
                    var mask = CredentialMask()
                    mask.learn(environment, in: line)
                    return mask.change(line)
                }
            )
        }
        return result
    }
}

extension StackLog {
    /// The services that the next undo would bring back, or that a deployment is still creating.
    fileprivate var restorableServices: Set<String> {
        // An undo also reverts the failed deployments before the latest.
        let failed = inEffect.dropLast().reversed().prefix(while: hasFailed)
        let reverted = failed + inEffect.suffix(1) + entries.suffix(1)
        let pruned = reverted.flatMap(\.changes).filter { $0.sent == nil }.map(\.name)
        let sending = StackEntry.all(of: stack, in: store).filter {
            $0.format == .writtenFirst && $0.accepted == nil && now - $0.createdAt < .seconds(3_600)
        }
        return Set(pruned + sending.flatMap(\.changes).map(\.name))
    }
}
