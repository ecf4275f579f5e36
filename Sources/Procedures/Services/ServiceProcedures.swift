import ClusterSession
package import Grammar
package import Operations
import Reports
import SwarmModel

package struct ScaleServices: Procedure {
    private let counts: [Assignment<UInt64>]

    package init(_ counts: [Assignment<UInt64>]) { self.counts = counts }

    package func run(in context: RunContext) async throws -> Outcome {
        let known = await context.selection
        let requests = try counts.map {
            ServiceRequest(.scale($0.value), of: try known.one($0.service).id)
        }
        return try await context.change("Scale", requests)
    }
}

package struct SetEnvironment: Procedure {
    private let service: String
    private let variables: [KeyEdit]

    package init(of service: String, _ variables: [KeyEdit]) {
        self.service = service
        self.variables = variables
    }

    package func run(in context: RunContext) async throws -> Outcome {
        let request = ServiceRequest(
            .environment(variables),
            of: try await context.selection.one(service).id
        )
        let plan = request.plan(in: await context.session.snapshot(), accepting: [])
        var context = context
        context.accepted += await context.session.consent(toFix: plan.commands.compactMap(\.spec))
        return try await context.change("Update", [request])
    }
}

package struct SetLabels: Procedure {
    /// The name of a node or a service, and the edits.
    private let words: [String]

    package init(_ words: [String]) { self.words = words }

    package func run(in context: RunContext) async throws -> Outcome {
        let resolver = NameResolver(changing: await context.session.snapshot(), context.progress)
        let (subject, edits) = try resolver.labelChange(words)
        if let id = subject.service {
            return try await context.change("Label", [ServiceRequest(.labels(edits), of: id)])
        }
        let requests = subject.node.map { [NodeRequest(.labels(edits), of: $0)] } ?? []
        return try await context.change("Label", requests) { _ in .done }
    }
}

package struct RestartServices: Procedure {
    private let names: [String]

    package init(_ names: [String]) { self.names = names }

    package func run(in context: RunContext) async throws -> Outcome {
        let snapshot = await context.session.snapshot()
        let known = await context.selection
        let named = names.compactMap { try? known.one($0).id }
        let services = try known.services(names).filter { service in
            guard Workload(of: service, in: snapshot.store, now: snapshot.now).exits,
                !named.contains(service.id)
            else { return true }
            context.progress.note("skipping \(service.name), which is meant to exit")
            return false
        }
        return try await context.change(
            "Restart",
            services.map { ServiceRequest(.restart, of: $0.id) }
        )
    }
}
