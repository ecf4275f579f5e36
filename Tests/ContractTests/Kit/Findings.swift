/// The differences found in one run of a script.
struct Findings: Equatable {
    var all: [Finding] = []
    /// The reason that the run ended early.
    var stop: Stop?

    /// Whether the run finished without differences.
    var isClean: Bool { all.isEmpty && stop == nil }

    /// A reason to end a run early that does not count as a failure of skep.
    enum Stop: Equatable, CustomStringConvertible {
        case muchDiffers
        case timeIsUp(message: Int, steps: Int)
        /// The real machines failed to start or were lost.
        case noRealMachines(String)

        var description: String {
            switch self {
            case .muchDiffers: "stopped after too many differences"
            case .timeIsUp(let reported, let steps):
                "SKIPPED: reached the time limit after \(reported) of \(steps) steps"
            case .noRealMachines(let why): "SKIPPED: the real machines are unavailable: \(why)"
            }
        }
    }

    struct Finding: Equatable {
        var location: Location
        /// A readable description of the location and both outputs.
        var text: String
    }

    /// Identifies a finding across runs of the same script, regardless of the output.
    enum Location: Hashable {
        /// The command on this line of the script.
        case line(Int)
        /// A known difference that did not occur.
        case row(String)
        /// skep's machines failed to start, or a command could not be run.
        case machines
    }

    /// Compares this run with the first run.
    ///
    /// An aborted run does not clear any difference that the other run found.
    ///
    /// - Returns: The differences found in both runs, as seen in the second, and those found in
    ///   only one.
    func weighed(against first: Findings) -> (repeated: [Finding], single: [Finding]) {
        let before = Set(first.all.map(\.location))
        let now = Set(all.map(\.location))
        if now.contains(.machines) {
            return (first.all.filter { !now.contains($0.location) } + all, [])
        }
        return (
            all.filter { before.contains($0.location) || before.contains(.machines) },
            first.all.filter { !now.contains($0.location) }
                + all.filter { !before.contains($0.location) && !before.contains(.machines) }
        )
    }
}
