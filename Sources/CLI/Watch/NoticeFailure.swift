import EngineClient

/// The reason why a receiver did not accept a notification.
struct NoticeFailure: Sendable {
    enum Kind: Sendable {
        /// The receiver is down or busy, and would not accept any other notification.
        case unavailable
        /// The receiver rejects this content, and would do so again.
        case rejected
        /// The error can concern either the receiver or this notification.
        case unclear
    }

    let kind: Kind
    let message: String

    init(_ error: any Error) {
        message = "\(error)"
        guard let failure = error as? Webhook.RequestError else {
            kind = .unclear
            return
        }
        // A proxy returns 404 while the receiver restarts, so most 4xx statuses are not final.
        kind =
            switch failure.status {
            case nil, 408, 429, 502, 503, 504: .unavailable
            case 400, 413, 422: .rejected
            default: .unclear
            }
    }
}
