package import SwarmModel

extension Route {
    /// Returns the error for a call that Docker supports and skep does not, or `nil` for any other
    /// call.
    ///
    /// These calls have no ``Route``, so the objects that they name are never looked up.
    package static func rejection(method: String, parts: [String]) -> EngineError? {
        text(method, parts).map { EngineError(status: 501, message: $0) }
    }

    private static func text(_ method: String, _ parts: [String]) -> String? {
        switch (method, parts.first ?? "", parts.count, parts.last ?? "") {
        case ("GET", "containers", 4, "ws"):
            "skep cannot attach over WebSocket. Use POST /containers/ID/attach"
        case ("POST", "build", 2, "prune"), ("POST", "session", 1, _), ("POST", "grpc", 1, _):
            "skep supports only the classic builder. Set DOCKER_BUILDKIT=0"
        case ("GET", "images", _, "attestations"), ("POST", "images", _, "push"):
            "skep does not contact registries. Use docker save to write an image to a file"
        case ("GET", "images", 2, "search"):
            "skep does not contact registries because its images are simulated"
        case ("PUT", "volumes", 2, _): "skep does not support cluster volumes"
        case ("POST", "plugins", _, _), ("GET", "plugins", 2, "privileges"):
            """
            skep does not contact registries. Use docker plugin create to create a plugin from \
            a directory
            """
        default: nil
        }
    }
}
