import ArgumentParser
import Basics
import Foundation
import JourneyKit
import TerminalKit

/// Plays journeys, which are scripted console sessions, and records the screen for the
/// documentation.
@main
struct JourneyCasts: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "skep-casts",
        abstract: "Play journey scripts against skep and record them as asciicasts."
    )

    @Option(help: "Path of the skep binary.")
    var binary = ".build/release/skep"

    @Option(help: ArgumentHelp("Output directory for the recordings.", valueName: "dir"))
    var output = ".build/casts"

    @Option(help: "Maximum length of a recorded pause, in seconds.")
    var idle = 2.0

    @Flag(help: "Write an SVG screenshot of each caption, in one image, instead of a recording.")
    var svg = false

    @Argument(help: "Journey scripts (*.journey).")
    var scripts: [String]

    func run() throws {
        try FileManager.default.createDirectory(atPath: output, withIntermediateDirectories: true)
        let program = URL(fileURLWithPath: binary).standardized.path
        let template = try DemoTemplate(binary: program)
        for script in scripts {
            let text = try TextFile.text(of: Array(Data(contentsOf: URL(filePath: script))))
            let journey = try JourneyReader.read(text)
            if journey.needsDocker, JourneyStage.docker == nil {
                print("\(script): skipped because the docker command is not installed")
                continue
            }
            let name = URL(fileURLWithPath: script).deletingPathExtension().lastPathComponent
            let stage = try JourneyStage(binary: program) { try template.copy(to: $0) }
            let (recorder, screenshot) = (
                CastRecorder(title: journey.title, idle: idle), Screenshot()
            )
            do {
                try JourneyPlayer(journey, on: stage, watcher: svg ? screenshot : recorder).play()
            } catch {
                throw ValidationError("\(script): \(error)")
            }
            let path = "\(output)/\(name).\(svg ? "svg" : "cast")"
            try (svg ? screenshot.svg : recorder.text).write(
                toFile: path,
                atomically: true,
                encoding: .utf8
            )
            print("\(path): \(journey.title)")
        }
    }
}
