import NodeAccess
import NodeCalls

extension NodeEngines {
    /// Asks the nodes, and also passes their replies to the page of a console.
    func ask(
        _ call: StorageCall,
        _ progress: any FrontEnd,
        receive: @escaping @Sendable (StorageReply) -> Void
    ) async {
        await ask(.storage(call)) { reply in
            guard case .storage(let reply) = reply else { return }
            progress.console?.channel.report(.storage(reply))
            receive(reply)
        }
    }
}
