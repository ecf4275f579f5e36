/// A parsed shell line: its commands, their order and their redirections.
package struct ShellScript: Hashable, Sendable {
    /// The operator that connects a pipeline to the previous pipeline.
    package enum Link: String, Hashable, Sendable {
        case always = ";"
        case ifSucceeded = "&&"
        case ifFailed = "||"
    }

    /// Commands connected by pipes, from left to right.
    package struct Pipeline: Hashable, Sendable {
        package var link = Link.always
        package var stages: [[ShellWord]] = []
        package var target: Target?
    }

    /// The file that output is redirected to.
    package struct Target: Hashable, Sendable {
        package let file: ShellWord
        /// Whether the operator is `>>` rather than `>`.
        package let isAppended: Bool
    }

    package var pipelines: [Pipeline] = []
}

/// A word before substitution.
package struct ShellWord: Hashable, Sendable {
    package enum Part: Hashable, Sendable {
        case text(String)
        /// A command substitution, `$(…)`.
        ///
        /// Unquoted output is split into words.
        indirect case output(ShellScript, isQuoted: Bool)
    }

    package var parts: [Part] = []

    mutating func append(_ text: String) {
        if case .text(let before)? = parts.last {
            parts[parts.count - 1] = .text(before + text)
        } else {
            parts.append(.text(text))
        }
    }
}
