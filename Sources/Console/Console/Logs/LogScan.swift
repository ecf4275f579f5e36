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

    /// Returns whether the line at an index in ``indices`` is the first line of an error.
    func isError(at index: Int) -> Bool {
        let number = number(at: index)
        return records.level(of: number).isAtLeast(.error) && records.startsRecord(number)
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

    /// Returns whether the filter keeps a line, and the cost of finding that out.
    ///
    /// `verdicts` has the results for records of several lines, so that each is tested once.
    private func test(_ number: Int, _ verdicts: inout [Int: Bool], _ names: LogNames) -> (
        isKept: Bool, cost: Int
    ) {
        let first = records.first(of: number)
        if let verdict = verdicts[first] { return (verdict, 1) }
        let lines = records.lines(ofRecordWith: number).map { self[$0].line }
        var record = SearchedRecord(
            lines[0],
            rest: Array(lines.dropFirst()),
            level: records.level(of: number)
        )
        let isKept = scan.filter.keeps(&record, names: names)
        if lines.count > 1 { verdicts[first] = isKept }
        return (isKept, record.cost)
    }

    /// Returns whether the search matches a line, and the cost of finding that out.
    private func search(_ number: Int) -> (isFound: Bool, cost: Int) {
        var record = SearchedRecord(self[number].line, level: nil)
        return (record.contains(anyOf: [scan.search]), record.cost)
    }

    private mutating func filterOlder(_ names: LogNames) {
        guard !scan.filter.isEmpty, scan.filteredTo > dropped else { return }
        var budget = LogScan.piece / scan.costs
        var found: [Int] = []
        var verdicts: [Int: Bool] = [:]
        var number = scan.filteredTo
        while number > dropped, budget > 0 {
            number -= 1
            let (isKept, cost) = test(number, &verdicts, names)
            budget -= cost
            if isKept { found.append(number) }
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
            let (isFound, cost) = search(number(at: index))
            budget -= cost
            if isFound { found.append(index) }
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
        let new = first..<max(first, endNumber)
        var verdicts: [Int: Bool] = [:]
        for number
            in (scan.filter.isEmpty ? first : reopenRecords(continuedIn: new))..<new.upperBound
        {
            var index = number
            if !scan.filter.isEmpty {
                guard test(number, &verdicts, names).isKept else { continue }
                index = scan.firstIndex + scan.kept.count
                scan.kept.append(number)
            }
            if !scan.search.isEmpty, search(number).isFound { scan.matches.append(index) }
        }
    }

    /// Discards the results from the first record that new lines continue, which can change them.
    ///
    /// - Parameter new: the numbers of the new lines.
    /// - Returns: the number of the line at which to resume.
    private mutating func reopenRecords(continuedIn new: Range<Int>) -> Int {
        let first = new.prefix(LogClassifier.longestRecord).map(records.first).min()
        let start = min(new.lowerBound, max(first ?? new.lowerBound, scan.filteredTo))
        scan.kept.removeSubrange(scan.kept.partitioningIndex { $0 >= start }...)
        let end = indices.upperBound
        scan.matches.removeSubrange(scan.matches.partitioningIndex { $0 >= end }...)
        scan.searchedTo = min(scan.searchedTo, end)
        return start
    }
}
