import Basics
import ClusterSession
import Reports

/// The progress and results of filtering and searching a log.
///
/// New lines are scanned on arrival. Existing lines are scanned in chunks from newest to oldest, so
/// that a million lines do not block the console.
struct LogScan: Sendable {
    var filter = LogFilter.none
    var search = TextSearch(text: "")
    /// The numbers of the lines that match the filter, in ascending order.
    ///
    /// Unused without a filter.
    fileprivate(set) var kept: [Int] = []
    /// The index in ``LogBuffer/indices`` of the first element of ``kept``.
    fileprivate(set) var firstIndex = 0
    /// The lowest line number that has been filtered so far.
    ///
    /// Scanning proceeds toward older lines.
    fileprivate(set) var filteredTo = 0
    /// The indices in ``LogBuffer/indices`` of the lines that match the search, in ascending order.
    fileprivate(set) var matches: [Int] = []
    /// The lowest index in ``LogBuffer/indices`` that has been searched so far.
    fileprivate var searchedTo = 0

    /// The number of text bytes to scan per chunk.
    static let piece = 1 << 20
    /// The approximate cost of a regular expression relative to a plain text search.
    private static let patternCost = 16

    fileprivate var costs: Int { filter.text.contains("-r") ? Self.patternCost : 1 }
    fileprivate var searchCosts: Int { search.isPattern ? Self.patternCost : 1 }

    /// Removes the results for lines that the buffer has dropped.
    mutating func drop(before number: Int) {
        filteredTo = max(filteredTo, number)
        if let first = kept.first, first < number {
            let gone = kept.prefix { $0 < number }.count
            kept.removeFirst(gone)
            firstIndex += gone
        }
        let lowest = filter.isEmpty ? number : firstIndex
        if let first = matches.first, first < lowest {
            matches.removeFirst(matches.prefix { $0 < lowest }.count)
        }
        searchedTo = max(searchedTo, lowest)
    }
}

extension LogBuffer {
    /// The indices of the displayed lines.
    var indices: Range<Int> {
        scan.filter.isEmpty
            ? numbers : scan.firstIndex..<scan.firstIndex + scan.kept.count
    }

    /// Returns the line number for an index in ``indices``.
    func number(at index: Int) -> Int {
        scan.filter.isEmpty ? index : scan.kept[index - scan.firstIndex]
    }

    /// Returns the line at an index in ``indices``.
    func entry(at index: Int) -> LogEntry { self[number(at: index)] }

    /// The indices in ``indices`` of the lines that match the search, in ascending order.
    var matches: [Int] { scan.matches }

    /// Whether older lines remain to be scanned.
    var isScanning: Bool {
        !scan.filter.isEmpty && scan.filteredTo > dropped
            || !scan.search.isEmpty && scan.searchedTo > indices.lowerBound
    }

    /// The percentage of lines that have been scanned.
    var scannedShare: Int {
        guard count > 0 else { return 100 }
        let left = scan.filter.isEmpty ? 0 : scan.filteredTo - dropped
        let unsearched = scan.search.isEmpty ? 0 : max(0, scan.searchedTo - indices.lowerBound)
        return 100 - min(100, max(left, unsearched) * 100 / count)
    }

    /// Applies a filter, starting with the newest lines.
    mutating func keep(_ filter: LogFilter, names: LogNames) {
        scan.filter = filter
        scan.kept = []
        scan.firstIndex = 0
        scan.filteredTo = endNumber
        find(scan.search, names: names)
    }

    /// Starts a search, beginning with the newest lines.
    mutating func find(_ search: TextSearch, names: LogNames = .none) {
        scan.search = search
        scan.matches = []
        scan.searchedTo = indices.upperBound
        proceed(names: names)
    }

    /// Scans the next chunk.
    mutating func proceed(names: LogNames) {
        filterOlder(names)
        searchOlder()
    }

    private mutating func filterOlder(_ names: LogNames) {
        guard !scan.filter.isEmpty, scan.filteredTo > dropped else { return }
        var budget = LogScan.piece / scan.costs
        var found: [Int] = []
        var number = scan.filteredTo
        while number > dropped, budget > 0 {
            number -= 1
            let line = self[number].line
            let message = line.plainText
            budget -= message.utf8.count + 32
            if scan.filter.keeps(line, message: message, names: names) { found.append(number) }
        }
        scan.filteredTo = number
        guard !found.isEmpty else { return }
        scan.kept.insert(contentsOf: found.reversed(), at: 0)
        scan.firstIndex -= found.count
    }

    private mutating func searchOlder() {
        guard !scan.search.isEmpty else { return }
        var budget = LogScan.piece / scan.searchCosts
        var found: [Int] = []
        let lowest = indices.lowerBound
        var index = scan.searchedTo
        while index > lowest, budget > 0 {
            index -= 1
            let message = entry(at: index).line.plainText
            budget -= message.utf8.count + 32
            if scan.search.isFound(in: message) { found.append(index) }
        }
        scan.searchedTo = index
        if !found.isEmpty { scan.matches.insert(contentsOf: found.reversed(), at: 0) }
    }

    /// Filters and searches newly appended lines.
    mutating func takeNew(from first: Int, _ names: LogNames) {
        guard !scan.filter.isEmpty || !scan.search.isEmpty else {
            // No filter or search is active. A later scan starts at the end.
            scan.filteredTo = endNumber
            scan.searchedTo = endNumber
            return
        }
        for number in first..<max(first, endNumber) {
            let line = self[number].line
            let message = line.plainText
            var index = number
            if !scan.filter.isEmpty {
                guard scan.filter.keeps(line, message: message, names: names) else { continue }
                index = scan.firstIndex + scan.kept.count
                scan.kept.append(number)
            }
            if !scan.search.isEmpty, scan.search.isFound(in: message) { scan.matches.append(index) }
        }
    }
}
