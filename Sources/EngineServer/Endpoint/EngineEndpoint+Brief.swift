import EngineAPI

extension EngineEndpoint {
    /// The maximum body size of a command that is handled inline.
    private static let bodyMaximum = 65_536

    /// Whether the request is fast enough to handle inline without delaying other clients.
    ///
    /// A command waits for the disk, but readers of the cluster would wait for that write anyway.
    func isBrief(_ request: APIRequest) -> Bool {
        switch Route.find(request.method, request.target.parts)?.cost {
        case .brief: true
        case .list: roster.listsAreShort && request.target.query["status"] == nil
        case .command: request.body.count <= Self.bodyMaximum
        case .long, nil: false
        }
    }
}
