import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore

// Restores a stack to an earlier deployment.
extension StackRequest {
    /// Creates a request that restores a recorded deployment and removes the services that were
    /// added later.
    ///
    /// - Throws: `notKept` if the record has no specs, or `invalidStackName`.
    package init(
        restoring record: StackRecord,
        as name: String,
        sendsRegistryAuth: Bool = false
    ) throws(StackError) {
        guard record.services != nil else { throw .notKept(record.number) }
        let options = StackOptions(
            prune: true,
            resolveImage: .never,
            sendsRegistryAuth: sendsRegistryAuth
        )
        do throws(ComposeError) {
            try self.init(.empty, as: name, options: options)
        } catch {
            throw .compose(error)
        }
        self.record = record
    }

    /// The files that define the services.
    package var files: [String] {
        if let record { return record.files }
        return stack.services.map(\.location.file).reduce(into: []) { files, file in
            if !files.contains(file) { files.append(file) }
        }
    }

    /// The full names, with the stack prefix, of the services that exist after the deployment.
    package var serviceNames: [String] {
        record?.services?.map(\.name) ?? stack.services.map { name.scoped($0.name) }
    }
}

extension StackSteps {
    /// One failing step for each restored service that can no longer run.
    var rollbackObstacles: [Step] {
        guard let record = request.record else { return [] }
        return restored(record).compactMap { spec in
            let stored = store.service(named: spec.name)
            guard
                let spec = keepingVolumes(spec, of: stored).withoutRerun(
                    replacing: stored,
                    in: store,
                    now: now
                )
            else { return nil }
            let error: StackError
            switch RollbackObstacle(of: spec, for: stored, networks: record.networks, in: store) {
            // The service steps check the ports, because the undo can free some.
            case nil, .portInUse: return nil
            case .missingSecret(let name):
                error = .missingObject(.secret, name, deploy: record.number)
            case .missingConfig(let name):
                error = .missingObject(.config, name, deploy: record.number)
            case .missingNetwork(let name):
                error = .missingObject(.network, name, deploy: record.number)
            case let obstacle?:
                error = .invalid("cannot roll back \(spec.name): \(obstacle.text.english)")
            }
            return Step(item: .init(kind: .service, name: spec.name, change: .refused(error)))
        }
    }

    /// Returns the record's specs with the current IDs of the objects that they refer to.
    func restored(_ record: StackRecord) -> [ServiceSpec] {
        (record.services ?? []).compactMap { recorded in
            let spec = recorded.adapted(to: nil, networks: record.networks, in: store)
            // Creating a job that has been removed would run it again.
            return store.service(named: spec.name) == nil
                ? spec.withoutRerun(replacing: nil, in: store, now: now) : spec
        }
    }
}
