package import SwarmModel

extension Route {
    /// What is said of a call that a real engine answers and skep does not; `nil` for any other.
    ///
    /// There is no ``Route`` for it: nothing is looked up, whatever it names.
    package static func refusal(method: String, parts: [String]) -> EngineError? {
        words(method, parts).map { EngineError(status: 501, message: $0) }
    }

    private static func words(_ method: String, _ parts: [String]) -> String? {
        switch (method, parts.first ?? "", parts.count, parts.last ?? "") {
        case ("GET", "containers", 4, "ws"):
            "skep attaches without web sockets: POST /containers/ID/attach does it"
        case ("POST", "build", 2, "prune"), ("POST", "session", 1, _), ("POST", "grpc", 1, _):
            "skep builds as the classic builder does: set DOCKER_BUILDKIT=0"
        case ("GET", "images", _, "attestations"), ("POST", "images", _, "push"):
            "skep asks no registry: docker save writes an image to a file"
        case ("GET", "images", 2, "search"): "skep asks no registry: its images are simulated"
        case ("PUT", "volumes", 2, _): "skep has no cluster volumes"
        case ("POST", "plugins", _, _), ("GET", "plugins", 2, "privileges"):
            "skep asks no registry: docker plugin create makes a plugin of a folder"
        default: nil
        }
    }
}
