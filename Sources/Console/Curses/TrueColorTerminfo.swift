import Basics
import FoundationEssentials

/// Adds RGB color support to a terminfo entry.
///
/// Most terminals support RGB colors, but their terminfo entries declare only 256. The modified
/// entry has color numbers from 256 up, which its `setaf` and `setab` expand to `38;2;r;g;b`. Each
/// channel has 31 levels, which are visually indistinguishable from 256. ncurses receives this
/// entry instead of the original.
enum TrueColorTerminfo {
    /// The number of levels for each of red, green and blue.
    private static let levels = 31
    private static let firstNumber = 256
    /// The total number of colors, which must fit in a signed 16-bit integer.
    static let colorCount = firstNumber + levels * levels * levels

    /// Returns the color number for an RGB color.
    static func number(red: UInt8, green: UInt8, blue: UInt8) -> Int {
        let parts = [red, green, blue].map { (Int($0) * (levels - 1) + 127) / 255 }
        return firstNumber + (parts[0] * levels + parts[1]) * levels + parts[2]
    }

    /// Returns a `TERMINFO` value that contains the entry inline.
    static func environmentValue(of entry: [UInt8]) -> String {
        "hex:" + entry.hexadecimal.uppercased()
    }

    /// Loads the compiled entry from the directories that common ncurses builds search.
    static func entry(of term: String, environment: [String: String]) -> [UInt8]? {
        guard let first = term.utf8.first, !term.contains("/") else { return nil }
        var directories: [String] = []
        if let own = environment["TERMINFO"] { directories.append(own) }
        if let home = environment["HOME"] { directories.append(home + "/.terminfo") }
        let listed = environment["TERMINFO_DIRS"] ?? ""
        directories += listed.split(separator: ":").map { String($0) }
        directories += [
            "/etc/terminfo", "/lib/terminfo", "/usr/share/terminfo", "/usr/lib/terminfo",
        ]
        let subfolders = [String(term.prefix(1)), String(first, radix: 16)]
        for directory in directories {
            for subfolder in subfolders {
                let path = "\(directory)/\(subfolder)/\(term)"
                if let data = FileManager.default.contents(atPath: path) { return Array(data) }
            }
        }
        return nil
    }
}

extension TrueColorTerminfo {
    /// Returns the compiled entry with RGB colors added, or `nil` if it is invalid or already
    /// supports direct color.
    static func changed(_ entry: [UInt8]) -> [UInt8]? {
        guard var parts = CompiledTerminfo(entry) else { return nil }
        guard parts.setNumber(at: 13, to: colorCount),
            parts.setString(at: 359, to: colorString(base: 38)),
            parts.setString(at: 360, to: colorString(base: 48))
        else { return nil }
        return parts.bytes
    }

    /// Returns a capability that emits `ESC [ 38;5;n m` below 256, and otherwise three RGB
    /// components from 0 to 255.
    private static func colorString(base: Int) -> String {
        let square = levels * levels
        let part = { (position: String) in "%gA\(position)%{17}%*%{2}%/%d" }
        return "\u{1B}[%?%p1%{\(firstNumber)}%<%t\(base);5;%p1%d%e"
            + "%p1%{\(firstNumber)}%-%PA\(base);2;"
            + part("%{\(square)}%/") + ";"
            + part("%{\(levels)}%/%{\(levels)}%m") + ";"
            + part("%{\(levels)}%m") + "%;m"
    }
}

/// A compiled terminfo entry, split into its sections (see `term(5)`).
private struct CompiledTerminfo {
    private let head: [UInt8]
    private var numbers: [UInt8]
    private var offsets: [UInt8]
    private var table: [UInt8]
    private let extended: [UInt8]
    private let numberSize: Int

    init?(_ entry: [UInt8]) {
        guard entry.count >= 12 else { return nil }
        let word = { (index: Int) in Int(entry[2 * index]) | Int(entry[2 * index + 1]) << 8 }
        switch word(0) {
        case 0o432: numberSize = 2
        case 0o1036: numberSize = 4
        default: return nil
        }
        let flagsEnd = 12 + word(1) + word(2)
        let numbersStart = flagsEnd + flagsEnd % 2
        let offsetsStart = numbersStart + word(3) * numberSize
        let tableStart = offsetsStart + word(4) * 2
        let tableEnd = tableStart + word(5)
        guard tableEnd <= entry.count else { return nil }
        head = Array(entry[..<numbersStart])
        numbers = Array(entry[numbersStart..<offsetsStart])
        offsets = Array(entry[offsetsStart..<tableStart])
        table = Array(entry[tableStart..<tableEnd])
        let extendedStart = tableEnd + tableEnd % 2
        extended = extendedStart < entry.count ? Array(entry[extendedStart...]) : []
    }

    /// Sets a numeric capability, or returns false if the entry does not have it.
    mutating func setNumber(at index: Int, to value: Int) -> Bool {
        let start = index * numberSize
        guard start + numberSize <= numbers.count else { return false }
        for byte in 0..<numberSize {
            numbers[start + byte] = UInt8(truncatingIfNeeded: value >> (8 * byte))
        }
        return true
    }

    /// Sets a string capability, or returns false if the entry does not have it.
    mutating func setString(at index: Int, to value: String) -> Bool {
        let start = index * 2
        guard start + 2 <= offsets.count, offsets[start + 1] != 0xFF, table.count < 0x7000
        else { return false }
        offsets[start] = UInt8(truncatingIfNeeded: table.count)
        offsets[start + 1] = UInt8(truncatingIfNeeded: table.count >> 8)
        table += Array(value.utf8) + [0]
        return true
    }

    var bytes: [UInt8] {
        var bytes = head
        bytes[10] = UInt8(truncatingIfNeeded: table.count)
        bytes[11] = UInt8(truncatingIfNeeded: table.count >> 8)
        bytes += numbers + offsets + table
        if bytes.count % 2 == 1, !extended.isEmpty { bytes.append(0) }
        return bytes + extended
    }
}
