import Basics
import SwarmModel
import YAMLText

/// A value in the catalog file, with its location.
struct CatalogField {
    let key: String
    let node: YAMLElement
    let path: String
    let file: String

    var line: Int { node.location.line }
    /// Whether the key has no value.
    var isNull: Bool { node.isNull }
    var isList: Bool { node.items != nil }
    /// The value, if it is a scalar.
    var scalar: String? { node.text }

    func error(_ problem: ImageCatalogError.Problem) -> ImageCatalogError {
        ImageCatalogError(file: file, line: line, path: path, problem: problem)
    }

    func expected(_ form: String) -> ImageCatalogError {
        error(.badValue(scalar ?? "…", expected: form))
    }

    // MARK: Parsing

    func text() throws(ImageCatalogError) -> String {
        guard let scalar else { throw error(.notAText) }
        return scalar
    }

    func list() throws(ImageCatalogError) -> [CatalogField] {
        guard let items = node.items else { throw error(.notAList) }
        return items.enumerated().map { index, item in
            CatalogField(key: key, node: item, path: "\(path)[\(index)]", file: file)
        }
    }

    func texts() throws(ImageCatalogError) -> [String] {
        var texts: [String] = []
        for item in try list() { texts.append(try item.text()) }
        return texts
    }

    func reader(keys: [String]?) throws(ImageCatalogError) -> CatalogFieldReader {
        try CatalogFieldReader(node, path: path, file: file, keys: keys)
    }

    func bool() throws(ImageCatalogError) -> Bool {
        switch try text().lowercased() {
        case "true", "yes", "on": return true
        case "false", "no", "off": return false
        default: throw expected("true or false")
        }
    }

    func integer(_ range: ClosedRange<Int>) throws(ImageCatalogError) -> Int {
        guard let number = Int(try text()), range.contains(number) else {
            throw expected("an integer from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    func duration() throws(ImageCatalogError) -> Duration {
        guard let duration = GoDuration.parse(try text()), duration >= .zero else {
            throw expected("a duration such as 500ms, 2s or 1m30s")
        }
        return duration
    }

    /// Parses a duration such as `2s`, or a range such as `1s..3s`.
    func range() throws(ImageCatalogError) -> DurationRange {
        let text = try text()
        let form = "a duration such as 2s, or a range such as 1s..3s"
        guard let dots = text.firstRange(of: "..") else { return DurationRange(try duration()) }
        guard let low = GoDuration.parse(String(text[..<dots.lowerBound])),
            let high = GoDuration.parse(String(text[dots.upperBound...])), low >= .zero, low <= high
        else { throw expected(form) }
        return DurationRange(low, high)
    }

    /// Parses a size such as `73MB`, `1.2GB` or `900kB`, or a number of bytes.
    func size() throws(ImageCatalogError) -> Int64 {
        guard let size = ByteSize.decimal(try text(), atMost: 1_000_000_000_000_000) else {
            throw expected("a size such as 73MB")
        }
        return size
    }

    func rate() throws(ImageCatalogError) -> Double {
        guard let rate = Double(try text()), rate >= 0, rate <= 10_000 else {
            throw expected("a number of requests per second from 0 to 10000")
        }
        return rate
    }

    func template() throws(ImageCatalogError) -> LogTemplate {
        let source = try text()
        do { return try LogTemplate(source) } catch {
            let fields = LogTemplate.Field.keywords.joined(separator: ", ")
            switch error {
            case .unclosed(let rest): throw self.error(.badTemplate(rest, expected: "closed by }}"))
            case .unknownField(let field):
                throw self.error(.badTemplate(field, expected: "one of \(fields)"))
            }
        }
    }

    /// Parses `KEY: value` pairs in file order.
    func pairs() throws(ImageCatalogError) -> [(name: String, value: String)] {
        var pairs: [(String, String)] = []
        for field in try reader(keys: nil).all { pairs.append((field.key, try field.text())) }
        return pairs
    }

    func conditions() throws(ImageCatalogError) -> [EnvironmentCondition] {
        try pairs().map { EnvironmentCondition(name: $0.name, value: $0.value) }
    }
}

/// Reads the fields of one mapping, rejecting unknown keys.
struct CatalogFieldReader {
    /// The fields in file order.
    let all: [CatalogField]
    private let location: ImageCatalogError

    // Creates a reader that allows the given `keys`, or any key if `keys` is `nil`.
    init(
        _ node: YAMLElement,
        path: String,
        file: String,
        keys: [String]?
    ) throws(ImageCatalogError) {
        location = ImageCatalogError(
            file: file,
            line: node.location.line,
            path: path,
            problem: .notAMapping
        )
        guard let members = node.members else {
            if node.text?.isEmpty == true {
                all = []
                return
            }
            throw location
        }
        var fields: [CatalogField] = []
        for member in members {
            let key = member.key.text ?? ""
            let line = member.key.location.line
            if let keys, !keys.contains(key) {
                let nearest = NearestWord.nearest(to: key, among: keys)
                throw ImageCatalogError(
                    file: file,
                    line: line,
                    path: path,
                    problem: .unknownKey(key, nearest: nearest)
                )
            }
            let inner = path.isEmpty ? key : "\(path) › \(key)"
            fields.append(CatalogField(key: key, node: member.value, path: inner, file: file))
        }
        all = fields
    }

    /// Returns the value of a key, or `nil` if the key is missing or null.
    func take(_ key: String) -> CatalogField? {
        all.first { $0.key == key && !$0.isNull }
    }

    func missing(_ keys: String) -> ImageCatalogError {
        var error = location
        error.problem = .missingKey(keys)
        return error
    }
}
