/// The commands of docker and kubectl that skep runs under another name, in a shell and at the prompt.
package enum DockerSpelling {
    private static let aliases = [
        ["service", "ls"]: ["services"], ["service", "list"]: ["services"],
        ["service", "ps"]: ["ps"],
        ["node", "ls"]: ["nodes"], ["node", "list"]: ["nodes"],
        ["stack", "ls"]: ["services", "--stacks"], ["stack", "list"]: ["services", "--stacks"],
        ["stack", "ps"]: ["ps"],
    ]

    package static func resolved(_ words: [String]) -> [String] {
        let name = Array(words.prefix(2))
        let arguments = words.dropFirst(2)
        let unwatched = arguments.filter { !["--watch", "--watch=true", "-w"].contains($0) }
        if name == ["rollout", "status"], unwatched.count < arguments.count {
            return ["wait"] + unwatched
        }
        return (aliases[name] ?? name) + arguments
    }
}
