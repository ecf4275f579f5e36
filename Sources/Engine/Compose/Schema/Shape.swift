/// The type of value that is allowed at one position in a Compose file.
indirect enum Shape: Sendable {
    case anything
    case text
    /// A string or a number, stored as a string.
    ///
    /// As in Docker, booleans must be quoted.
    case scalar
    /// Like `scalar`, but may be null.
    case scalarOrNothing
    /// Like `scalar`, but null becomes an empty string.
    case scalarOrEmpty
    case boolean
    case integer(ClosedRange<Int64>)
    case number
    /// `1m30s`.
    case duration
    /// A size such as `100M`, stored as a string that holds the number of bytes.
    case size
    /// Like `size`, but stored as a number.
    case byteCount
    /// A number of CPU cores, as a string or a number.
    case cpus
    /// Permission bits; a string is parsed as octal.
    case mode
    case choice([String])
    case list(Shape)
    /// A mapping with user-defined keys.
    case dictionary(Shape)
    case record(Record)
    /// A value that also has a short syntax.
    case short(ShortForm, Shape)
}

/// A mapping with a fixed set of keys.
struct Record: Sendable {
    let fields: [String: SchemaField]
    /// Keys of the Compose Specification that the stack format does not support.
    let composeOnly: Set<String>
    /// Keys that Docker rejects, with Docker's advice.
    let forbidden: [String: String]
    /// Keys that `docker compose config` writes and Docker ignores, which are dropped.
    let skipped: Set<String>

    init(
        _ fields: [String: SchemaField],
        composeOnly: Set<String> = [],
        forbidden: [String: String] = [:],
        skipped: Set<String> = []
    ) {
        self.fields = fields
        self.composeOnly = composeOnly
        self.forbidden = forbidden
        self.skipped = skipped
    }
}

/// The value type, merge rule and effect of one key in a ``Record``.
struct SchemaField: Sendable {
    /// How Docker treats a service key.
    enum Effect: Sendable, Hashable {
        case used
        /// Listed in the "Ignoring unsupported options" warning.
        case unsupported
        /// Listed in the "Ignoring deprecated options" warning, with the reason.
        case deprecated(String)
        /// Silently dropped by Docker.
        case withoutEffect
    }

    let shape: Shape
    let merge: MergeRule
    let effect: Effect

    init(_ shape: Shape, merge: MergeRule = .deep, _ effect: Effect = .used) {
        self.shape = shape
        self.merge = merge
        self.effect = effect
    }
}

/// How a value from a later file is merged with the value from an earlier file.
enum MergeRule: Sendable, Hashable {
    /// Mappings are merged by key, lists are concatenated, and other values are replaced.
    case deep
    case replace
    /// Lists are concatenated.
    ///
    /// The last duplicate wins, but keeps the position of the first.
    case unique(UniqueKey)
    /// Logging options are merged only if both files use the same logging driver.
    case logging
}

/// The key that identifies duplicate entries in a list.
enum UniqueKey: Sendable, Hashable {
    /// The whole entry.
    case whole
    /// The address, published port, target port and protocol, but not the mode.
    case port
    /// The path inside the container; relative paths are resolved against the given directory.
    case target(directory: String)
    case subnet
}

/// The short syntaxes of Compose values.
enum ShortForm: Sendable, Hashable {
    /// A single string instead of a list with one item.
    case single
    /// `- NAME=value` instead of a mapping.
    case pairs
    /// A command line instead of a list of arguments.
    case arguments
    /// A shell command instead of `["CMD-SHELL", …]`.
    case healthTest
    /// A name instead of `{source: name}`.
    case source
    /// A string that stands for `path: string`.
    case path
    /// `8080:80` instead of `published` and `target`, including ranges.
    case ports
    /// `data:/path:ro` instead of type, source and target.
    case volume
    /// A list of names instead of a mapping.
    case names
    /// A mapping of names to conditions, where only the names are used.
    case keys
    /// One number for both the soft and the hard limit.
    case ulimit
    /// `external: {name: x}`, the legacy form of `name:`.
    case external
    /// A mapping, or a list with `=` or `:` as the separator, instead of `host:address`.
    case hosts
    /// A directory instead of `{context: directory}`.
    case build
}
