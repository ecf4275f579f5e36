package import ClusterSession
import Operations
import Stacks

extension StackDeployment {
    /// Sends the deployment without any output or wait, as another client of the demo would.
    package func send(to session: any ClusterSession) async throws {
        let silence = HostingConsole(session, on: RunChannel { _ in })
        let loop = OperationLoop<Self>(
            session: session,
            progress: silence,
            interval: .milliseconds(5)
        )
        if let error = try await loop.run(self).error { throw error }
    }
}
