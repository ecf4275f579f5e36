/// Masks the values that always differ between two engines: IDs, times, sizes and addresses.
///
/// The remaining output must match line by line.
enum Normalizer {
    /// - Parameters:
    ///   - text: The command's output.
    ///   - command: The command, which determines how the output is compared.
    /// - Returns: The lines to compare.
    static func lines(_ text: String, for command: ContractScript.Command) -> [String] {
        var lines = text.replacing("\r", with: "").split(
            separator: "\n",
            omittingEmptySubsequences: false
        )
        .map { line(String($0)) }
        while lines.last?.isEmpty == true { lines.removeLast() }
        if command.showsProgress { lines = settled(lines) }
        return command.isSorted ? lines.filter { !$0.isEmpty }.sorted() : lines
    }

    /// Returns a line with placeholders for the values that always differ.
    static func line(_ text: String) -> String {
        var line = text
        masks(&line)
        // Column widths depend on their content.
        let indentation = line.prefix { $0 == " " || $0 == "\t" }
        var rest = String(line.dropFirst(indentation.count))
        rest.replace(/\s{2,}/, with: "  ")
        while rest.last?.isWhitespace == true { rest.removeLast() }
        return rest.isEmpty ? "" : indentation + rest
    }

    private static var time: Regex<Substring> {
        /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)/
    }
    private static var longTime: Regex<Substring> {
        /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)? \+0000 (?:UTC|utc)/
    }
    private static var clock: Regex<Substring> {
        /\b\d\d:\d\d[.:]\d\d\b/
    }
    private static var age: Regex<Substring> {
        /\b(?:[Ll]ess than a|[Aa]bout an?|\d+) (?:second|minute|hour)s?(?: ago)?\b/
    }
    private static var mac: Regex<Substring> {
        /\b[0-9a-f]{2}(?::[0-9a-f]{2}){5}\b/
    }
    private static var hash: Regex<Substring> {
        /\b(?:sha256:)?[0-9a-f]{64}\b/
    }
    private static var id: Regex<Substring> {
        /\b[0-9a-z]{25}\b/
    }
    private static var short: Regex<Substring> {
        /\b[0-9a-z]{12}\b/
    }

    private static func masks(_ line: inout String) {
        line.replace(/\u{1B}\[[0-9;]*[A-Za-z]/, with: "")
        line.replace(/SWMTKN-1-[0-9a-z]+-[0-9a-z]+/, with: "<token>")
        line.replace(/SWMKEY-1-[0-9A-Za-z+\/]+/, with: "<unlock key>")
        line.replace(/"(TrustRoot|CertIssuerSubject|CertIssuerPublicKey)": ".*"/) {
            "\"\($0.1)\": \"<certificate>\""
        }
        line.replace(mac.wordBoundaryKind(.simple), with: "<mac>")
        times(&line)
        line.replace(hash.wordBoundaryKind(.simple), with: "<hash>")
        line.replace(id.wordBoundaryKind(.simple)) { isMixed($0.0) ? "<id>" : String($0.0) }
        line.replace(short.wordBoundaryKind(.simple)) { isMixed($0.0) ? "<short>" : String($0.0) }
        // In positions that can only hold an ID, also mask IDs that have no digit.
        line.replace(/^[0-9a-z]{12}(?=\s|$)/, with: "<short>")
        line.replace(/\.[a-z]{12}@/, with: ".<short>@")
        line.replace(/"ID":"[0-9a-z]{12}"/, with: #""ID":"<short>""#)
        line.replace(/\b192\.168\.\d+\.\d+\b/, with: "<address>")
        line.replace(/\b10\.(\d+)\.(\d+)\.\d+\b/) { "10.\($0.1).\($0.2).<n>" }
        line.replace(/"(time|timeNano)":\d+/) { "\"\($0.1)\":<n>" }
        line.replace(/"(Index|PID|Pid)": ?\d+/) { "\"\($0.1)\": <n>" }
        line.replace(/vxlanid_list": "\d+"/, with: "vxlanid_list\": \"<n>\"")
    }

    private static func times(_ line: inout String) {
        line.replace(time, with: "<time>")
        line.replace(longTime, with: "<time>")
        line.replace(clock, with: "<clock>")
        line.replace(age, with: "<age>")
    }

    /// IDs contain both digits and letters, unlike words and numbers.
    private static func isMixed(_ word: Substring) -> Bool {
        word.contains(where: \.isNumber) && word.contains(where: \.isLetter)
    }

    /// Reduces a progress display to its final state: the overall progress, the tasks and the
    /// result.
    ///
    /// The number of redraws and the order in which tasks advance depend on timing.
    static func settled(_ lines: [String]) -> [String] {
        var kept: [String] = []
        var overall: String?
        var tasks: [String: String] = [:]
        var verdict: String?
        for line in lines {
            if line == "job progress: waiting for tasks" {
                // A client prints this only if it polls before the first task exists.
                continue
            } else if line.hasPrefix("overall progress:") || line.hasPrefix("job progress:") {
                overall = line
            } else if line.hasPrefix("active tasks:") {
                continue
            } else if let match = line.firstMatch(of: /^(\d+[\/]\d+|<short>|<id>):\s?/) {
                tasks[String(match.1)] = line
            } else if line.hasPrefix("verify:") {
                // The next service has its own progress display.
                verdict =
                    line.hasPrefix("verify: Waiting") ? "verify: Waiting" : "verify: converged"
            } else if !kept.contains(line) || line.isEmpty {
                kept.append(line)
            }
        }
        if let overall { kept.append(overall) }
        // Without a terminal, the display prints only a task's first state, not its final state.
        kept += tasks.keys.sorted()
        if let verdict { kept.append(verdict) }
        return kept
    }
}
