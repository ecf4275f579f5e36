import Basics

/// A text filter such as `grep`, `head` or `sort`.
///
/// The filter receives complete lines as they arrive and returns its output for them.
struct TextTool: Codable, Sendable {
    enum Work: Codable, Sendable {
        /// `cat`, with or without line numbers.
        case copy(numbers: Bool, line: Int)
        case tee([String])
        case grep(Grep)
        case sed(Sed)
        case head(lines: Int?, bytes: Int?, left: Int)
        /// `tail`, which keeps the last lines or prints from a given line onward.
        case tail(Tail)
        case count(Count)
        case sort(Sort)
        case unique(Unique)
        case cut(Cut)
        case translate(Translation)
        case reverse(lines: Bool, kept: [[UInt8]])
        case base64(decodes: Bool, kept: [UInt8])
        case arguments(Arguments)
    }

    /// `xargs`, which turns its input into the arguments of a command.
    struct Arguments: Codable, Sendable {
        var command: [String]
        var most: Int?
        var placeholder: String?
        var isNullSeparated = false
        var kept: [UInt8] = []

        /// Keeps the field names that saved data already uses.
        private enum CodingKeys: String, CodingKey {
            case placeholder = "place"
            case command, most, isNullSeparated, kept
        }
    }

    struct Tail: Codable, Sendable {
        var lines: Int?
        var bytes: Int?
        var from: Int?
        var seen = 0
        var kept: [[UInt8]] = []
    }

    struct Count: Codable, Sendable {
        var letters: String
        var lines = 0
        var words = 0
        var bytes = 0
        var characters = 0
        var isInWord = false
        var total = [0, 0, 0, 0]
    }

    var work: Work
    var name: String
    var code: Int32 = 0
    /// Whether the filter needs no more input, like `head` after its last line.
    var isDone = false
    /// Whether the output includes file names because there are several files.
    var hasNames = false
    /// The flags `grep -r`, `grep -s` and `sed -i`, in that order.
    var isRecursive = false
    var hidesMissing = false
    var changesFiles = false
    private(set) var source = ""
    private(set) var sourceCount = 0

    init(_ name: String, _ work: Work) {
        self.name = name
        self.work = work
    }

    /// Whether the filter needs complete lines.
    var takesLines: Bool {
        switch work {
        case .copy(let numbers, _): numbers
        case .tee, .base64, .translate, .arguments, .count: false
        case .head(_, let bytes, _): bytes == nil
        case .tail(let tail): tail.bytes == nil
        default: true
        }
    }

    /// Starts the next input file.
    mutating func begin(_ source: String) -> [UInt8] {
        self.source = source == "-" ? "(standard input)" : source
        sourceCount += 1
        switch work {
        case .head, .tail:
            guard hasNames else { return [] }
            let shown = source == "-" ? "standard input" : source
            return Array(((sourceCount > 1 ? "\n" : "") + "==> \(shown) <==\n").utf8)
        default: return []
        }
    }

    /// Processes complete lines, or arbitrary bytes if the filter does not need lines.
    mutating func take(_ bytes: [UInt8]) throws(ExceededLimit) -> [UInt8] {
        switch work {
        case .copy(false, _), .tee: return bytes
        case .base64(let decodes, let kept):
            work = .base64(decodes: decodes, kept: kept + bytes)
            return []
        case .arguments(var arguments):
            arguments.kept += bytes
            work = .arguments(arguments)
            return []
        case .translate(var translation):
            defer { work = .translate(translation) }
            return translation.take(bytes)
        case .count(var count):
            count.add(bytes)
            work = .count(count)
            return []
        case .head(nil, let most?, let left):
            let piece = Array(bytes.prefix(left))
            work = .head(lines: nil, bytes: most, left: left - piece.count)
            isDone = left <= piece.count
            return piece
        case .tail(var tail) where tail.bytes != nil:
            let all = (tail.kept.first ?? []) + bytes
            tail.kept = [Array(all.suffix(tail.bytes ?? 0))]
            work = .tail(tail)
            return []
        default: return try takeLines(bytes)
        }
    }

    private mutating func takeLines(_ bytes: [UInt8]) throws(ExceededLimit) -> [UInt8] {
        var result: [UInt8] = []
        var start = 0
        while start < bytes.count, !isDone {
            let end = bytes[start...].firstIndex(of: 0x0A) ?? bytes.count
            try take(line: Array(bytes[start..<end]), hasEnd: end < bytes.count, &result)
            start = end + 1
        }
        return result
    }

    private mutating func take(line: [UInt8], hasEnd: Bool, _ result: inout [UInt8])
        throws(ExceededLimit)
    {
        let whole = hasEnd ? line + [0x0A] : line
        switch work {
        case .copy(_, let number):
            work = .copy(numbers: true, line: number + 1)
            result += Array("\(ShellUtilities.padded(number + 1, 6))\t".utf8) + whole
        case .grep(var grep):
            result += try grep.take(line, hasNames ? source : nil)
            if grep.count > 0, grep.isQuiet || grep.count >= grep.most { isDone = true }
            work = .grep(grep)
        case .sed(var sed):
            result += try sed.take(line)
            isDone = sed.hasQuit
            work = .sed(sed)
        case .head(let lines, let bytes, let left):
            if left <= 0 {
                isDone = true
                return
            }
            result += whole
            work = .head(lines: lines, bytes: bytes, left: left - 1)
            isDone = left <= 1
        case .tail(var tail):
            tail.seen += 1
            if let from = tail.from {
                if tail.seen >= from { result += whole }
            } else {
                tail.kept.append(whole)
                if tail.kept.count > 2 * (tail.lines ?? 10) + 16 {
                    tail.kept.removeFirst(tail.kept.count - (tail.lines ?? 10))
                }
            }
            work = .tail(tail)
        case .sort(var sort):
            sort.lines.append(line)
            work = .sort(sort)
        case .unique(var unique):
            result += unique.take(line)
            work = .unique(unique)
        case .cut(let cut): result += cut.cut(line)
        case .reverse(let lines, let kept):
            if lines {
                work = .reverse(lines: true, kept: kept + [line])
            } else {
                result +=
                    Array(String(String(decoding: line, as: UTF8.self).reversed()).utf8) + [0x0A]
            }
        default: result += whole
        }
    }

    /// Ends the current input file.
    mutating func endSource() -> [UInt8] {
        switch work {
        case .head(let lines, let bytes, _):
            work = .head(lines: lines, bytes: bytes, left: lines ?? bytes ?? 10)
            isDone = false
        case .tail(var tail):
            let last = tail.bytes == nil ? Array(tail.kept.suffix(tail.lines ?? 10)) : tail.kept
            tail.kept = []
            tail.seen = 0
            work = .tail(tail)
            return last.flatMap { $0 }
        case .grep(var grep):
            let shown = grep.endSource(source, hasNames: hasNames)
            work = .grep(grep)
            return shown
        case .count(var count):
            let shown = count.line(sourceCount == 1 && source == "(standard input)" ? "" : source)
            work = .count(count)
            return shown
        default: break
        }
        return []
    }

    /// Returns the remaining output after all input has been read.
    mutating func finish() throws(ExceededLimit) -> [UInt8] {
        switch work {
        case .grep(let grep):
            if code == 0 { code = grep.hasFound ? 0 : 1 }
            if grep.isQuiet, grep.hasFound { code = 0 }
            return []
        case .sort(let sort): return sort.result
        case .unique(var unique): return unique.finish()
        case .count(let count): return hasNames ? count.sum : []
        case .reverse(true, let kept): return kept.reversed().flatMap { $0 + [0x0A] }
        case .sed(var sed): return try sed.finish()
        case .base64(let decodes, let kept):
            if decodes {
                let text = String(decoding: kept.filter { $0 > 0x20 }, as: UTF8.self)
                guard let bytes = Base64.decode(text) else {
                    code = 1
                    return []
                }
                return bytes
            }
            let text = Array(Base64.encode(kept).utf8)
            return stride(from: 0, to: text.count, by: 76)
                .flatMap { Array(text[$0..<min($0 + 76, text.count)]) + [0x0A] }
        default: return []
        }
    }
}

extension TextTool.Count {
    mutating func add(_ new: [UInt8]) {
        bytes += new.count
        for byte in new {
            if byte == 0x0A { lines += 1 }
            if byte & 0xC0 != 0x80 { characters += 1 }
            let isBlank = byte == 0x20 || (0x09...0x0D).contains(byte)
            if !isBlank, !isInWord { words += 1 }
            isInWord = !isBlank
        }
    }

    private func shown(_ values: [Int], _ name: String) -> [UInt8] {
        let desired = zip(["l", "w", "m", "c"], values).filter { letters.contains($0.0) }.map(\.1)
        let isPlain = desired.count == 1
        let text = desired.map { isPlain ? "\($0)" : ShellUtilities.padded($0, 9) }.joined(
            separator: isPlain ? "" : " "
        )
        return Array((text + (name.isEmpty ? "" : " " + name) + "\n").utf8)
    }

    /// Returns the counts for one file and resets them.
    mutating func line(_ name: String) -> [UInt8] {
        let values = [lines, words, characters, bytes]
        for (index, value) in values.enumerated() { total[index] += value }
        (lines, words, bytes, characters, isInWord) = (0, 0, 0, 0, false)
        return shown(values, name)
    }

    var sum: [UInt8] { shown(total, "total") }
}
