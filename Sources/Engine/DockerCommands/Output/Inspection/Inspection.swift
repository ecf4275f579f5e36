import Basics
import ClusterSession
import GoTemplate
import SwarmModel
import SwarmStore

/// An `inspect` command for one object type or any type, with the lookup result for each name.
struct Inspection {
    let engine: TargetEngineState
    /// The object type; `nil` means any type.
    let kind: InspectedKind?
    let objects: [InspectedObject]
    /// The value of `--format`, or `pretty` for `--pretty`.
    private let format: String

    /// - Throws: Docker's error for conflicting formats or an unknown type.
    init(_ line: Invocation, engine: TargetEngineState) throws(DockerCommandError) {
        self.engine = engine
        let kind = line.command.count > 1 ? InspectedKind(rawValue: line.command[0]) : nil
        self.kind = kind
        let isPretty = line.isOn("pretty")
        var format = line.value("format") ?? ""
        if kind == .service, isPretty, !format.isEmpty {
            throw DockerCommandError("--format is incompatible with human friendly format")
        }
        if isPretty { format = "pretty" }
        if let kind, kind.isPretty, format.hasPrefix("pretty"), format != "pretty" {
            let start = kind == .service ? "Cannot" : "cannot"
            throw DockerCommandError(
                "\(start) supply extra formatting options to the pretty template"
            )
        }
        if kind == .service, format.hasPrefix("raw") { format.removeFirst("raw".count) }
        self.format = format
        let finder = ObjectFinder(engine: engine)
        if let kind {
            objects = line.arguments.map {
                InspectedObject(kind: kind, finding: finder.inspected($0, kind))
            }
        } else {
            let kinds = try InspectedKind.kinds(typed: line.value("type"))
            objects = line.arguments.map { finder.inspected($0, amongst: kinds) }
        }
    }

    /// Builds the output.
    ///
    /// - Parameter texts: The JSON of the objects. An object without JSON is treated as not found.
    /// - Returns: The output for the objects found, followed by errors for the missing objects.
    /// - Throws: An error that prevents any output.
    func response(_ texts: [ObjectReference: String]) throws(DockerCommandError) -> ShellRun.Outcome
    {
        if format == "pretty", kind?.isPretty == true { return try prettyResponse(texts) }
        let template: DockerTemplate?
        do throws(TemplateError) {
            template = ["", "json"].contains(format) ? nil : try DockerTemplate(format)
        } catch {
            throw DockerCommandError(
                "template parsing error: \(error)",
                status: kind?.templateStatus ?? 64
            )
        }
        var output = ""
        var values: [JSONValue] = []
        var failures: [String] = []
        for object in objects {
            do throws(DockerCommandError) {
                let value = try value(of: object, texts)
                if let template {
                    output += try text(of: value, object.kind, template) + "\n"
                } else {
                    values.append(value)
                }
            } catch {
                failures.append(error.message)
            }
        }
        if template == nil { output = list(values) + "\n" }
        if output.isEmpty { output = "\n" }
        if failures.isEmpty { return ShellRun.Outcome(output: output) }
        return ShellRun.Outcome(DockerCommandError(failures.joined(separator: "\n")), after: output)
    }

    private func value(
        of object: InspectedObject,
        _ texts: [ObjectReference: String]
    ) throws(DockerCommandError) -> JSONValue {
        switch object.finding {
        case .missing(let failure): throw failure
        case .text(let value): return value
        case .object(let reference, let name):
            guard let text = texts[reference], let value = try? JSONValue(bytes: Array(text.utf8))
            else { throw object.kind.failure(missing: name) }
            guard case .service(let id) = reference, let service = engine.store.service(id) else {
                return value
            }
            return value.withDefaults(of: service, epoch: engine.snapshot.epoch)
                .ordered(as: object.kind.type)
        }
    }

    private func text(
        of value: JSONValue,
        _ kind: InspectedKind,
        _ template: DockerTemplate
    ) throws(DockerCommandError) -> String {
        do throws(TemplateError) {
            let (text, failure) = template.attempt(.data(value, kind.type))
            guard let failure else { return text }
            if !keepsText(kind) { throw failure }
            return try template.text(of: .data(value, .any))
        } catch {
            throw DockerCommandError("template parsing error: \(error)")
        }
    }

    private func list(_ values: [JSONValue]) -> String {
        let list = JSONValue.array(values)
        let text = format == "json" ? list.compactText : (try? OrderedJSON.indented(list)) ?? "[]"
        return keepsText(kind) ? text : text.escapedForHTML
    }

    /// Returns whether Docker also has the engine's raw JSON, which it always has when it searches
    /// all types.
    private func keepsText(_ kind: InspectedKind?) -> Bool {
        self.kind == nil || kind?.keepsText == true
    }

    // MARK: - Pretty output

    private func prettyResponse(
        _ texts: [ObjectReference: String]
    ) throws(DockerCommandError) -> ShellRun.Outcome {
        var output = ""
        for object in objects {
            switch object.finding {
            // A missing object suppresses all output, including objects that were already found.
            case .missing(let failure): throw failure
            case .text: continue
            case .object(let reference, _):
                let json = texts[reference].flatMap { try? JSONValue(bytes: Array($0.utf8)) }
                output += pretty(reference, json) + "\n"
            }
        }
        return ShellRun.Outcome(output: output)
    }

    private func pretty(_ reference: ObjectReference, _ json: JSONValue?) -> String {
        let store = engine.store
        switch reference {
        case .service(let id):
            return store.service(id).map { PrettyService($0, engine: engine).text } ?? ""
        case .node(let id):
            return store.node(id).map { PrettyNode($0, engine: engine, json: json).text } ?? ""
        case .config(let id): return store.config(id).map { PrettyData(engine).text(of: $0) } ?? ""
        case .secret(let id): return store.secret(id).map { PrettyData(engine).text(of: $0) } ?? ""
        default: return ""
        }
    }
}

extension InspectedKind {
    /// Whether Docker supports `--pretty` for this type.
    fileprivate var isPretty: Bool {
        switch self {
        case .service, .node, .config, .secret: true
        case .network, .volume, .container, .image, .task: false
        }
    }
}

extension JSONValue {
    /// Returns the service with defaults filled in for omitted spec fields, as `service inspect`
    /// requests it.
    ///
    /// - Source: OBJ-42, API-7.
    fileprivate func withDefaults(of service: Service, epoch: WallTime) -> JSONValue {
        var shown = service
        shown.spec = service.spec.withDefaults
        guard var filled = try? JSONValue(encoding: EngineService(shown, epoch: epoch)) else {
            return self
        }
        // These sections are present even when they are empty.
        if var template = filled["Spec"]?["TaskTemplate"] {
            if template["ContainerSpec"] != nil, template["ContainerSpec"]?["DNSConfig"] == nil {
                template["ContainerSpec"]?["DNSConfig"] = [:]
            }
            for block in ["Resources", "Placement"] where template[block] == nil {
                template[block] = [:]
            }
            filled["Spec"]?["TaskTemplate"] = template
        }
        return filled.filled(by: self)
    }

    /// Returns the value with its members in the order that Go's encoder writes them.
    fileprivate func ordered(as type: GoType) -> JSONValue {
        switch (type, self) {
        case (.pointer(let target), _): return ordered(as: target)
        case (.list(let element), .array(let elements)):
            return .array(elements.map { $0.ordered(as: element) })
        case (.structure(let name), .object(let members)):
            let fields = GoTypes.flatFields(of: name)
            let known = fields.compactMap { field in
                (self[field.key] ?? (field.isAlwaysWritten ? field.type.zero : nil)).map {
                    Member(key: field.key, value: $0.ordered(as: field.type))
                }
            }
            return .object(
                known
                    + members.filter { member in
                        !fields.contains { $0.key == member.key }
                    }
            )
        default: return self
        }
    }

    /// Returns this object with its values overridden by those of another object.
    private func filled(by other: JSONValue) -> JSONValue {
        guard case .object(let members) = self, case .object(let others) = other else {
            return other
        }
        let mine = members.map { member in
            let value = other[member.key]
            return Member(key: member.key, value: value.map(member.value.filled) ?? member.value)
        }
        return .object(mine + others.filter { self[$0.key] == nil })
    }
}
