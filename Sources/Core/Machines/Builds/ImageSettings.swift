import Basics
import ContainerShell
package import SwarmModel

/// Instructions that change an image's configuration but not its files.
package enum ImageSettings {
    private static let changes: Set<String> = [
        "CMD", "ENTRYPOINT", "ENV", "EXPOSE", "HEALTHCHECK", "LABEL", "ONBUILD", "STOPSIGNAL",
        "USER",
        "VOLUME", "WORKDIR",
    ]

    /// Applies the instructions from `docker commit --change` or `docker import --change` to a
    /// configuration.
    ///
    /// - Throws: 400 for an instruction that changes more than the configuration.
    package static func applying(
        _ texts: [String],
        to config: JSONValue
    ) throws(EngineError) -> JSONValue {
        var config = config
        var hasCommand = false
        for line in try DockerfileReader(texts.joined(separator: "\n")).lines {
            guard changes.contains(line.name) else {
                throw .wrong("\(line.name) is not a valid change command")
            }
            _ = try apply(line, DockerfileWords(variables(of: config)), to: &config, &hasCommand)
        }
        return config
    }

    /// Returns an image's environment as a dictionary.
    package static func variables(of config: JSONValue) -> [String: String] {
        var variables: [String: String] = [:]
        for line in config["Env"]?.cellTexts ?? [] {
            let name = line.prefix { $0 != "=" }
            variables[String(name)] = String(line.dropFirst(name.count + 1))
        }
        return variables
    }

    /// Applies an instruction.
    ///
    /// - Parameters:
    ///   - line: the instruction.
    ///   - words: expands variables.
    ///   - config: the configuration to change.
    ///   - hasCommand: whether `CMD` was set. If not, `ENTRYPOINT` clears the base image's command.
    /// - Returns: the instruction as the history shows it, or `nil` if it changes more than the
    ///   configuration.
    /// - Throws: 400 for invalid arguments.
    package static func apply(
        _ line: DockerfileLine,
        _ words: DockerfileWords,
        to config: inout JSONValue,
        _ hasCommand: inout Bool
    ) throws(EngineError) -> String? {
        switch line.name {
        case "CMD", "ENTRYPOINT":
            let shell = config["Shell"]?.cellTexts ?? ["/bin/sh", "-c"]
            let command = line.list ?? shell + [line.text]
            let key = line.name == "CMD" ? "Cmd" : "Entrypoint"
            config[key] = JSONValue(command)
            if key == "Cmd" { hasCommand = true } else if !hasCommand { config["Cmd"] = .null }
            let list = command.map { goQuoted($0) }.joined(separator: " ")
            return "\(line.name) [\(list)]"
        case "ENV":
            var lines = config["Env"]?.cellTexts ?? []
            let pairs = words.pairs(line.text)
            for (name, value) in pairs {
                try check(name, line)
                lines.removeAll { $0.hasPrefix(name + "=") }
                lines.append("\(name)=\(value)")
            }
            config["Env"] = JSONValue(lines)
            return "ENV " + pairs.map { "\($0.name)=\($0.value)" }.joined(separator: " ")
        case "LABEL":
            var labels = config["Labels"]?.texts ?? [:]
            let pairs = words.pairs(line.text)
            for (name, value) in pairs {
                try check(name, line)
                labels[name] = value
            }
            config["Labels"] = JSONValue(labels)
            return "LABEL " + pairs.map { "\($0.name)=\($0.value)" }.joined(separator: " ")
        case "EXPOSE":
            let ports = words.arguments(line.text)
            for port in ports { try expose(port, &config) }
            return "EXPOSE " + ports.joined(separator: " ")
        case "VOLUME":
            let paths = line.list ?? words.arguments(line.text)
            for path in paths { config.setMember("Volumes", path, [:]) }
            return "VOLUME [\(paths.joined(separator: " "))]"
        case "USER":
            config["User"] = .string(words.word(line.text))
            return "USER " + words.word(line.text)
        case "WORKDIR":
            let old = config["WorkingDir"]?.text ?? ""
            let path = ContainerPath.absolute(words.word(line.text), from: old.isEmpty ? "/" : old)
            config["WorkingDir"] = .string(ContainerPath.plain(path))
            return "WORKDIR " + ContainerPath.plain(path)
        case "STOPSIGNAL":
            config["StopSignal"] = .string(words.word(line.text))
            return "STOPSIGNAL " + words.word(line.text)
        case "SHELL":
            guard let shell = line.list, !shell.isEmpty else {
                throw .wrong("SHELL requires the arguments to be in JSON form")
            }
            config["Shell"] = JSONValue(shell)
            return "SHELL [\(shell.joined(separator: " "))]"
        case "ONBUILD":
            config["OnBuild"] = JSONValue((config["OnBuild"]?.cellTexts ?? []) + [line.text])
            return "ONBUILD " + line.text
        case "HEALTHCHECK":
            config["Healthcheck"] = try health(line)
            return line.original
        case "MAINTAINER": return line.original
        default: return nil
        }
    }

    private static func check(_ name: String, _ line: DockerfileLine) throws(EngineError) {
        if name.isEmpty {
            throw .wrong(
                "dockerfile parse error line \(line.number): \(line.name) names can not be blank"
            )
        }
    }

    private static func expose(_ text: String, _ config: inout JSONValue) throws(EngineError) {
        let parts = text.split(separator: "/").map(String.init)
        let transport = parts.count > 1 ? parts[1].lowercased() : "tcp"
        let range = (parts.first ?? "").split(separator: "-").compactMap { UInt16($0) }
        guard let first = range.first, let last = range.last, first <= last, range.count <= 2,
            ["tcp", "udp", "sctp"].contains(transport)
        else { throw .wrong("invalid containerPort: \(text)") }
        // Add the ports in one batch because a range may contain thousands.
        var members = config["ExposedPorts"]?.members ?? []
        var known = Set(members.map(\.key))
        for name in (first...last).map({ "\($0)/\(transport)" })
        where known.insert(name).inserted {
            members.append(JSONValue.Member(key: name, value: [:]))
        }
        config["ExposedPorts"] = .object(members)
    }

    private static func health(_ line: DockerfileLine) throws(EngineError) -> JSONValue {
        let word = line.text.prefix { !$0.isWhitespace }.uppercased()
        if word == "NONE" { return ["Test": ["NONE"]] }
        guard word == "CMD" else {
            throw .wrong("Unknown type \"\(word)\" in HEALTHCHECK (try CMD)")
        }
        let command = DockerfileLine(
            name: "CMD",
            text: String(line.text.dropFirst(3).drop { $0.isWhitespace }),
            original: "",
            number: line.number
        )
        var check: JSONValue = [
            "Test": JSONValue(command.list.map { ["CMD"] + $0 } ?? ["CMD-SHELL", command.text])
        ]
        let keys = [
            ("interval", "Interval"), ("timeout", "Timeout"), ("start-period", "StartPeriod"),
            ("start-interval", "StartInterval"),
        ]
        for (flag, key) in keys {
            guard let text = line.flags[flag] else { continue }
            guard let time = GoDuration.parse(text) else {
                throw .wrong("time: invalid duration \"\(text)\"")
            }
            check[key] = JSONValue(time.nanoseconds)
        }
        if let text = line.flags["retries"] {
            guard let count = Int64(text), count >= 0 else {
                throw .wrong("--retries must be a number, not \"\(text)\"")
            }
            check["Retries"] = JSONValue(count)
        }
        return check
    }
}

extension JSONValue {
    /// Sets a member of a nested object, creating the object if necessary.
    mutating func setMember(_ key: String, _ name: String, _ value: JSONValue) {
        var members = (self[key]?.members ?? []).filter { $0.key != name }
        members.append(Member(key: name, value: value))
        self[key] = .object(members)
    }
}
