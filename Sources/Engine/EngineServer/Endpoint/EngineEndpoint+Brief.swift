import ServerAPI

extension EngineEndpoint {
    /// The maximum body size in bytes of a write request that is handled on the event loop.
    private static let bodyMaximum = 65_536

    /// Whether the request is fast enough to handle on the event loop without delaying other
    /// clients.
    ///
    /// A write request waits for the disk, but concurrent reads would wait for that write anyway.
    func isBrief(_ request: APIRequest) -> Bool {
        switch Route.find(request.method, request.target.parts)?.cost {
        case .brief: true
        case .list: roster.listsAreShort && request.target.query["status"] == nil
        case .command: request.body.count <= Self.bodyMaximum
        case .long, nil: false
        }
    }
}
