package import Machines
package import SwarmModel

extension EngineExec {
    /// Parses the body of `POST /containers/ID/exec`.
    package init(_ request: APIRequest, in container: ContainerID, number: UInt64)
        throws(EngineError)
    {
        let body = try request.json()
        let arguments = body["Cmd"]?.elements.compactMap(\.text) ?? []
        if arguments.isEmpty {
            throw EngineError(status: 400, message: "No exec command specified")
        }
        let id = StableDigits.text(of: "exec \(container) \(number)")
        self.init(id: id, container: container, arguments: arguments)
        isTerminal = body["Tty"]?.flag ?? false
        wantsInput = body["AttachStdin"]?.flag ?? false
        environment = body["Env"]?.elements.compactMap(\.text) ?? []
        user = body["User"]?.text ?? ""
        directory = body["WorkingDir"]?.text ?? ""
    }

    package var inspection: JSONValue {
        [
            "ID": .string(id),
            "Running": .bool(isRunning),
            "ExitCode": exitCode.map { JSONValue($0) } ?? .null,
            "ProcessConfig": [
                "tty": .bool(isTerminal),
                "entrypoint": .string(arguments.first ?? ""),
                "arguments": JSONValue(Array(arguments.dropFirst())),
                "privileged": false,
            ],
            "OpenStdin": .bool(wantsInput),
            "OpenStderr": true, "OpenStdout": true, "CanRemove": false,
            "ContainerID": .string(container.description),
            "DetachKeys": .string(detachKeys),
            "Pid": JSONValue(isRunning ? 27 : 0),
        ]
    }
}
