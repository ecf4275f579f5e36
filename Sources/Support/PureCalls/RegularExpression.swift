import CPCRE2
import Synchronization

/// A PCRE2 pattern that ignores case and has no captures.
///
/// A search has a step limit, so a hostile pattern cannot block the caller. A search that reaches
/// the limit finds no further match, and sets ``hasReachedLimit``.
package final class RegularExpression: Hashable, Sendable {
    package struct SyntaxError: Error {
        package enum Kind: Sendable {
            case missingBracket, missingParenthesis, unmatchedParenthesis, nothingToRepeat, other
        }

        package let kind: Kind
        /// PCRE2's message.
        package let message: String
        /// The UTF-8 offset at which PCRE2 stopped.
        package let offset: Int
    }

    package static let libraryVersion = "\(PCRE2_MAJOR).\(PCRE2_MINOR)"

    private static let memoryLimit = 32 << 20
    /// The steps of one search, which take about half a second.
    private static let stepLimit = 500_000_000

    private let source: String
    /// Matching does not change a compiled pattern, so threads can share it (pcre2api(3)).
    nonisolated(unsafe) private let code: OpaquePointer
    private let limitReached = Atomic(false)

    /// Whether any search has ended early, and may have missed a match.
    package var hasReachedLimit: Bool { limitReached.load(ordering: .relaxed) }

    package init(_ source: String) throws(SyntaxError) {
        let syntax = PCRE2_UTF | PCRE2_CASELESS | PCRE2_DOTALL | PCRE2_DOLLAR_ENDONLY
        let limits = PCRE2_NO_AUTO_CAPTURE | PCRE2_NEVER_BACKSLASH_C
        var (error, offset): (Int32, Int) = (0, 0)
        let length = source.utf8.count
        guard let code = pcre2_compile_8(source, length, syntax | limits, &error, &offset, nil)
        else {
            let message = String(unsafeUninitializedCapacity: 256) {
                max(0, Int(pcre2_get_error_message_8(error, $0.baseAddress, $0.count)))
            }
            throw SyntaxError(kind: Self.kind(of: error), message: message, offset: offset)
        }
        // The interpreter needs quadratic time for `\S+x` in a long word, such as a line of JSON.
        pcre2_jit_compile_8(code, PCRE2_JIT_COMPLETE)
        self.source = source
        self.code = code
    }

    deinit { pcre2_code_free_8(code) }

    package static func == (lhs: RegularExpression, rhs: RegularExpression) -> Bool {
        lhs.source == rhs.source
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(source) }

    package func isFound(in text: String) -> Bool { !matches(in: text, limit: 1).isEmpty }

    /// Returns the UTF-8 ranges of the matches that are not empty.
    package func ranges(in text: String) -> [Range<Int>] {
        matches(in: text, limit: .max, options: PCRE2_NOTEMPTY)
    }

    private func matches(in text: String, limit: Int, options: UInt32 = 0) -> [Range<Int>] {
        let data = pcre2_match_data_create_8(1, nil)
        let context = pcre2_match_context_create_8(nil)
        var stack: OpaquePointer?
        defer {
            pcre2_match_data_free_8(data)
            pcre2_match_context_free_8(context)
            pcre2_jit_stack_free_8(stack)
        }
        // PCRE2's limit restarts at each position of the text.
        let length = text.utf8.count
        let steps = min((length + 100) * (length + 100), Self.stepLimit / (length + 1))
        pcre2_set_match_limit_8(context, UInt32(steps))
        pcre2_set_heap_limit_8(context, UInt32(Self.memoryLimit / 1_024))

        var found: [Range<Int>] = []
        let options = options | PCRE2_NO_UTF_CHECK
        while found.count < limit {
            let start = found.last?.upperBound ?? 0
            let result = pcre2_match_8(code, text, length, start, options, data, context)
            // Allocating a stack takes longer than most searches.
            if result == PCRE2_ERROR_JIT_STACKLIMIT, stack == nil {
                stack = pcre2_jit_stack_create_8(Self.memoryLimit, Self.memoryLimit, nil)
                pcre2_jit_stack_assign_8(context, nil, stack.map(UnsafeMutableRawPointer.init))
                if stack != nil { continue }
            }
            if result < PCRE2_ERROR_NOMATCH { limitReached.store(true, ordering: .relaxed) }
            guard result >= 0, let offsets = pcre2_get_ovector_pointer_8(data),
                offsets[0] <= offsets[1]
            else { break }
            found.append(offsets[0]..<offsets[1])
        }
        return found
    }

    private static func kind(of error: Int32) -> SyntaxError.Kind {
        switch error {
        case PCRE2_ERROR_MISSING_SQUARE_BRACKET: .missingBracket
        case PCRE2_ERROR_MISSING_CLOSING_PARENTHESIS: .missingParenthesis
        case PCRE2_ERROR_UNMATCHED_CLOSING_PARENTHESIS: .unmatchedParenthesis
        case PCRE2_ERROR_QUANTIFIER_INVALID: .nothingToRepeat
        default: .other
        }
    }
}
