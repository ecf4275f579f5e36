// Made by stacks/embed.sh.

/// The files in stacks/.
enum StackTexts {
    /// By their paths.
    static let all = [
        demo,
        imagegallery,
        numbers,
        timecheck,
        todolist,
    ].reduce(into: [String: String]()) { $0.merge($1) { one, _ in one } }
}
