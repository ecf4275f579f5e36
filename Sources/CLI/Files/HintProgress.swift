/// Records whether the user has completed all of the console's tips for new users.
enum HintProgress {
    private static var file: StateFile? { StateFile("hints-followed") }

    static var isSet: Bool { file?.exists == true }

    /// If the write fails, the tips are shown again.
    static func remember() { try? file?.write("") }
}
