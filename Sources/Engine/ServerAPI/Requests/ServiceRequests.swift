import Basics
package import SwarmModel
import SwarmStore

// Converts service requests into cluster commands.
extension EngineView {
    package func createService(_ request: APIRequest) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        try requireManager()
        var spec = try serviceSpec(body)
        // Docker fills in this default, and clients can see it.
        if spec.task.container.isolation.isEmpty { spec.task.container.isolation = "default" }
        return .createService(spec)
    }

    package func updateService(
        _ reference: String,
        _ request: APIRequest
    ) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        let version = try request.target.query.version(of: "service")
        try requireManager()
        let service = try service(reference)
        switch request.target.query["rollback"] ?? "" {
        case "", "none": break
        case "previous": return .rollbackService(service.id, version: version)
        case let other:
            throw EngineError(status: 400, message: "unrecognized rollback option \(other)")
        }
        var spec = try serviceSpec(body)
        if spec.task.container.isolation.isEmpty {
            spec.task.container.isolation = service.spec.task.container.isolation
        }
        return .updateService(service.id, version: version, spec: spec)
    }

    package func removeService(_ reference: String) throws(EngineError) -> ClusterCommand {
        try requireManager()
        return .removeService(try service(reference).id)
    }

    /// Decodes the spec in a request body, replacing network names with IDs.
    private func serviceSpec(_ body: JSONValue) throws(EngineError) -> ServiceSpec {
        let template = body["TaskTemplate"]
        let hasOther = template?["PluginSpec"]?.isObject ?? false
        guard template?["ContainerSpec"]?.isObject ?? false, !hasOther else {
            throw EngineError(status: 400, message: "mismatched Runtime and *Spec fields")
        }
        try SpecValues.check(service: body)
        var spec = try APIRequest.decode(ServiceSpec.self, from: try withNetworkIDs(body))
        spec.drop(laterThan: form)
        if spec.task.resources.swapBytes != nil, spec.task.resources.limits.memoryBytes == 0 {
            throw EngineError(
                status: 400,
                message: "memory swap provided, but no memory-limit was set"
            )
        }
        return spec
    }

    /// Resolves network names to IDs.
    ///
    /// Older clients list networks outside the task template.
    private func withNetworkIDs(_ body: JSONValue) throws(EngineError) -> JSONValue {
        guard let template = body["TaskTemplate"] else { return body }
        var networks = template["Networks"]?.elements ?? []
        if networks.isEmpty { networks = body["Networks"]?.elements ?? [] }
        guard !networks.isEmpty else { return body }
        var resolved: [JSONValue] = []
        for network in networks {
            let target = network["Target"]?.text ?? ""
            resolved.append(network.setting("Target", .string(try networkID(of: target))))
        }
        return body.setting("TaskTemplate", template.setting("Networks", .array(resolved)))
    }

    /// Resolves a network.
    ///
    /// Docker returns 500 instead of 404 here, because the missing object is not the service.
    private func networkID(of reference: String) throws(EngineError) -> String {
        do throws(EngineError) {
            return try network(reference).id.description
        } catch {
            throw EngineError(
                status: error.status == 404 ? 500 : error.status,
                message: error.message
            )
        }
    }
}

extension ServiceSpec {
    /// Removes the fields that the client's API version does not have, as Docker does.
    ///
    /// - Source: moby daemon/server/router/swarm/helpers.go, `adjustForAPIVersion`.
    fileprivate mutating func drop(laterThan form: ResponseVersion) {
        if !form.has(52) {
            task.resources.swapBytes = nil
            task.resources.memorySwappiness = nil
        }
        if !form.has(46) {
            task.container.oomScoreAdjustment = 0
            for index in task.container.mounts.indices {
                task.container.mounts[index].tmpfsOptions = []
            }
        }
        if !form.has(44) {
            task.container.privileges?.seccomp = nil
            task.container.privileges?.appArmor = nil
        }
    }
}

extension JSONValue {
    var isObject: Bool {
        if case .object = self { return true }
        return false
    }
}
