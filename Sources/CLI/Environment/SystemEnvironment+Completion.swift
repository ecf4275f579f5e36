import FoundationEssentials
import Procedures

extension SystemEnvironment {
    func options(completing words: [String]) async -> [String] {
        TypedCommand(words).optionsAtPrompt
    }

    func paths(startingWith word: String) -> [String] {
        let directory = word.lastIndex(of: "/").map { String(word[...$0]) } ?? ""
        let prefix = word.dropFirst(directory.count)
        let location = directory.isEmpty ? "./" : directory.expandingHome
        let names = (try? FileManager.default.contentsOfDirectory(atPath: location)) ?? []
        return names.filter { $0.hasPrefix(prefix) && (!$0.hasPrefix(".") || !prefix.isEmpty) }
            .sorted().prefix(200).map { name in
                directory + name
                    + (FileManager.default.fileExists(atPath: location + name + "/.") ? "/" : "")
            }
    }
}
