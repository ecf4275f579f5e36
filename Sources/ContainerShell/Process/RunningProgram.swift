import Basics

/// A program that takes its time.
indirect enum RunningProgram: Codable, Sendable {
    case sleep
    case text(TextRun)
    /// Reads what a sealed file holds, for whoever reads the channel.
    case filling(ShellChannel)
    case reader(LineReading)
    case ping(PingRun)
    /// A request on its way.
    case fetch(FetchRun)
    /// What the cluster answers is what it prints.
    case asked
    /// It has its answer, which is shown in a moment.
    case answered(ShellOutput)
    /// The image is asked whether it has such a program.
    case missing(String)
    case yes([UInt8])
    case top
    /// `timeout`: a job, and until when it may run.
    case timed(job: Int, until: WallTime, signal: Int)
    case forever

    /// What it has open.
    var channel: ShellChannel? {
        switch self {
        case .text(let run): run.channel
        case .filling(let channel): channel
        default: nil
        }
    }
}

/// A program for text, with the files that it still has to read.
struct TextRun: Codable, Sendable {
    var tool: TextTool
    var sources: [String]
    var channel: ShellChannel?
    var follows = false
    /// The path of a file that is written anew, and what is to be in it.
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
    /// `getent` wants the address only.
    var isLookUp = false

    init(host: String) { self.host = host }

    mutating func note(_ hasAnswered: Bool) {
        sent += 1
        if hasAnswered { received += 1 }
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
    /// Where the page goes; `nil` = to the output.
    var path: String?
    var isQuiet = false
}
