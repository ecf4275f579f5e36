import Basics
import SwarmModel
import SwarmStore

/// Looks up the objects of a store.
struct StoreLookup: ObjectLookup {
    let store: Store
}

/// Performs a lookup as the Docker client does, rejecting an empty name before any request.
func looked<Object>(
    up kind: String,
    _ reference: String,
    _ find: (String) throws(EngineError) -> Object
) throws(DockerCommandError) -> Object {
    if reference.withoutOuterSpaces.isEmpty {
        throw DockerCommandError("invalid \(kind) name or ID: value is empty")
    }
    do throws(EngineError) {
        return try find(reference)
    } catch {
        throw DockerCommandError(fromDaemon: error)
    }
}
