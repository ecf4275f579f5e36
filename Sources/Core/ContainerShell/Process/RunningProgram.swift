import Basics

/// The state of a program that runs over several steps.
indirect enum RunningProgram: Codable, Sendable {
    case sleep
    case text(TextRun)
    /// Waiting for the cluster to return the secret that is open on this channel.
    case filling(ShellChannel)
    case reader(LineReading)
    case ping(PingRun)
    /// An HTTP request in progress.
    case fetch(FetchRun)
    /// Waiting for the cluster's response, which becomes the program's output.
    case asked
    /// The response has arrived and is printed after a short delay.
    case answered(ShellOutput)
    /// The shell lacks this program, and waits for the caller to run it or report it as not found.
    case missing(String)
    case yes([UInt8])
    case top
    /// `timeout`, with its job and deadline.
    case timed(job: Int, until: WallTime, signal: Int)
    case forever

    /// The file or pipe that the program is reading, which must stay open.
    var channel: ShellChannel? {
        switch self {
        case .text(let run): run.channel
        case .filling(let channel): channel
        default: nil
        }
    }
}

/// A running text filter and the files that it has yet to read.
struct TextRun: Codable, Sendable {
    var tool: TextTool
    var sources: [String]
    var channel: ShellChannel?
    var follows = false
    /// The path of a file that is edited in place.
    ///
    /// `kept` collects its new content.
    var target: String?
    var kept: [UInt8] = []
}

struct PingRun: Codable, Sendable {
    var host: String
    var address = ""
    var sent = 0
    private(set) var received = 0
    var most: Int?
    var pause = Duration.seconds(1)
    var isQuiet = false
    /// Set for `getent`, which only resolves the address.
    var isLookUp = false

    init(host: String) { self.host = host }

    mutating func note(_ hasResponded: Bool) {
        sent += 1
        if hasResponded { received += 1 }
    }

    var statistics: ShellOutput {
        let loss = sent == 0 ? 0 : (sent - received) * 100 / sent
        return .out(
            "\n--- \(host) ping statistics ---\n\(sent) packets transmitted, "
                + "\(received) packets received, \(loss)% packet loss\n"
        )
    }
}

struct FetchRun: Codable, Sendable {
    var fetch: ShellFetch
    /// The file to save the response to, or `nil` for stdout.
    var path: String?
    var isQuiet = false
}
