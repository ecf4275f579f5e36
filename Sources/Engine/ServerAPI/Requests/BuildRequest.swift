package import Basics
package import Machines
package import SwarmModel

extension BuildRequest {
    /// Parses a `POST /build` request.
    ///
    /// - Throws: 400 for an invalid build context or Dockerfile.
    package init(_ request: APIRequest, at now: WallTime) throws(EngineError) {
        let query = request.target.query
        if query["version"] == "2" {
            throw EngineError(
                status: 501,
                message: "skep supports only the classic builder. Set DOCKER_BUILDKIT=0"
            )
        }
        if let remote = query["remote"], !remote.isEmpty {
            throw EngineError(
                status: 501,
                message: "skep cannot fetch the remote build context \(remote)"
            )
        }
        if let platform = query["platform"], !platform.isEmpty {
            let parts = platform.split(separator: "/")
            guard parts.first == "linux" else {
                throw EngineError(
                    status: 400,
                    message:
                        "\"\(platform)\": unknown operating system or architecture: invalid platform"
                )
            }
        }
        try self.init(
            try BuildContext(request.body, dockerfile: query["dockerfile"] ?? "", at: now)
        )
        for name in query.all("t") where !name.isEmpty {
            guard ImageReference(name) != nil else {
                throw EngineError(
                    status: 400,
                    message:
                        "invalid argument \"\(name)\" for \"-t, --tag\" flag: invalid reference format"
                )
            }
            names.append(FamiliarName.tagged(name))
        }
        arguments = try Self.texts(query["buildargs"])
        labels = try Self.texts(query["labels"])
        cacheSources = try Self.json(query["cachefrom"])?.elements.compactMap(\.text) ?? []
        usesCache = !query.flag("nocache")
        target = query["target"] ?? ""
        networkMode = query["networkmode"] ?? ""
        extraHosts = query.all("extrahosts")
        removesContainers = query["rm"] == nil || query.flag("rm") || query.flag("forcerm")
        isQuiet = query.flag("q")
    }

    private static func json(_ text: String?) throws(EngineError) -> JSONValue? {
        guard let text, !text.isEmpty else { return nil }
        do throws(JSONError) {
            return try JSONParser.parse(Array(text.utf8))
        } catch {
            throw EngineError(status: 400, message: error.description)
        }
    }

    private static func texts(_ text: String?) throws(EngineError) -> [String: String] {
        let members = try json(text)?.members ?? []
        return Dictionary(
            members.compactMap { member in member.value.text.map { (member.key, $0) } }
        ) { $1 }
    }
}

extension BuildEvent {
    /// One line of the response.
    package var wireForm: JSONValue {
        switch self {
        case .text(let text): ["stream": .string(text)]
        case .image(let id): ["aux": ["ID": .string(id)]]
        case .failure(let message, let code):
            [
                "errorDetail": code.map { ["code": JSONValue($0), "message": .string(message)] }
                    ?? ["message": .string(message)],
                "error": .string(message),
            ]
        }
    }
}
