import Testing

@testable import Curses

@Suite struct ScreenErrorTests {
    @Test(
        arguments: [
            (.termNotSet, ["TERM is not set", "export TERM="]),
            (.termUnknown("vt999"), ["\"vt999\"", "terminfo", "export TERM="]),
            (.termTooSimple("dumb"), ["\"dumb\"", "cursor", "export TERM="]),
            (.noTerminal(stream: "standard input"), ["standard input", "not a terminal"]),
            (.noTerminfo, ["ncurses-base"]),
        ] as [(ScreenError, [String])]
    )
    func `an error describes the problem and the fix`(error: ScreenError, message: [String]) {
        for word in message { #expect(error.description.contains(word), "\(error)") }
    }
}
