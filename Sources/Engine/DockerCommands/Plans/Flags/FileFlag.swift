import SwarmModel

/// A secret or config to attach to a service, referenced by name.
struct TypedFile: Hashable, Sendable {
    var name = ""
    var target = FileTarget(name: "")
}

/// Parses `app` or `source=app,target=/etc/app.json,uid=33,gid=33,mode=0440`.
///
/// - Source: docker/cli `opts/swarmopts/config.go` and `secret.go`.
enum FileFlag {
    static func secret(_ text: String) throws(InvalidValue) -> TypedFile {
        try read(text, "secret")
    }
    static func config(_ text: String) throws(InvalidValue) -> TypedFile {
        try read(text, "config")
    }

    private static func read(_ text: String, _ kind: String) throws(InvalidValue) -> TypedFile {
        let fields = try CommaFields.read(text)
        if fields.count == 1, !fields[0].contains("=") {
            return TypedFile(name: fields[0], target: FileTarget(name: fields[0]))
        }
        var file = TypedFile()
        for field in fields {
            let (key, value) = CommaFields.pair(field)
            guard let value, !key.isEmpty else {
                throw InvalidValue("invalid field '\(field)' must be a key=value pair")
            }
            switch key.lowercased() {
            case "source", "src": file.name = value
            case "target": file.target.name = value
            case "uid": file.target.uid = value
            case "gid": file.target.gid = value
            case "mode": file.target.mode = try mode(value)
            default: throw InvalidValue("invalid field in \(kind) request: \(key)")
            }
        }
        if file.name.isEmpty { throw InvalidValue("source is required") }
        if file.target.name.isEmpty { file.target.name = file.name }
        return file
    }

    private static func mode(_ text: String) throws(InvalidValue) -> UInt32 {
        do throws(InvalidValue) {
            return try NumberFlag.unsigned32(text)
        } catch {
            throw InvalidValue("invalid mode specified: \(error.reason)")
        }
    }
}
