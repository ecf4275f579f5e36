import ArgumentParser
import FoundationEssentials

/// `skep man [COMMAND…]`: prints a manual page without requiring it to be installed.
struct ManCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "man",
        abstract: "Print a manual page.",
        discussion: """
            Prints the page in roff format. Pipe it to `man -l -` to read it.

            Examples:
              skep man attach | man -l -
              skep man rollout undo | man -l -
              skep man --write-to /usr/local/share/man/man1
            """
    )

    @Argument(help: "Command to print the page for. (default: skep itself)")
    var command: [String] = []

    @Option(
        help: ArgumentHelp(
            "Write all pages to this directory instead of printing one.",
            valueName: "dir"
        )
    )
    var writeTo: String?

    func run() async throws {
        let pages = try Manual().pages
        if let writeTo {
            for page in pages {
                let path = "\(writeTo)/\(page.name).1"
                try page.text.write(toFile: path, atomically: false, encoding: .utf8)
            }
            return
        }
        let root = try CommandReference()
        let found = command.reduce(Optional(root)) { $0?.child(named: $1) }
        let name = (found?.path ?? ["skep"] + command).joined(separator: "-")
        guard let page = pages.first(where: { $0.name == name }) else {
            throw ValidationError("no such command: \(command.joined(separator: " "))")
        }
        print(page.text, terminator: "")
    }
}

/// `skep completion SHELL`: prints a shell completion script.
struct CompletionsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion",
        abstract: "Print a shell completion script.",
        discussion: """
            For bash, add `source <(skep completion bash)` to ~/.bashrc. For zsh, save the \
            script as _skep in a directory on $fpath. For fish, save it in \
            ~/.config/fish/completions.

            Examples:
              skep completion bash > ~/.local/share/bash-completion/completions/skep
              skep completion zsh > ~/.zfunc/_skep
              skep completion fish > ~/.config/fish/completions/skep.fish
            """,
        aliases: ["completions"]
    )

    @Argument(help: "Shell to generate the script for.")
    var shell: CompletionScript

    func run() async throws { print(shell.text) }
}
