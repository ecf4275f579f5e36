/// Something that is measured in a fresh process, a few times over.
struct Measurement: Sendable {
    let name: String
    /// How many processes; figures are the medians.
    let runs: Int
    /// Whether it needs the program's binary.
    let needsProgram: Bool
    /// What this machine lacks for it; `nil` if nothing.
    let lack: @Sendable () -> String?
    let body: @Sendable (BenchSubject) throws -> [Figure]

    init(
        _ name: String,
        runs: Int = 3,
        needsProgram: Bool = false,
        lack: @escaping @Sendable () -> String? = { nil },
        body: @escaping @Sendable (BenchSubject) throws -> [Figure]
    ) {
        self.name = name
        self.runs = runs
        self.needsProgram = needsProgram
        self.lack = lack
        self.body = body
    }

    /// All there is, in the order in which it is printed.
    static let all: [Measurement] =
        scheduling + store + raft + wholeCluster + copies + slopes + frames + usage + attaching
        + program + day + server + balancing + reach + local + lessons
}

/// What is measured.
struct BenchSubject: Sendable {
    /// The path of the program.
    var program: String
}

/// Why a part has no figures.
struct Unmeasurable: Error, CustomStringConvertible {
    var description: String
    init(_ description: String) { self.description = description }
}
