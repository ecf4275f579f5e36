import Stacks
import Testing

@testable import NodeAccess

struct BuildCheckTests {
    private static let cases: [(ImageResponse, [BuildCheck.LocalCopy], Bool, String)] = [
        (.missing, [.present, .present], true, "available"),
        (.missing, [.absent, .absent], true, "gone"),
        (.missing, [.absent, .present], true, "unknown"),
        (.missing, [.absent, .unknown], true, "unknown"),
        (.unknown("denied"), [.absent], true, "unknown"),
        (.unknown("denied"), [.absent], false, "unknown"),
        (.unknown("no such host"), [.absent], false, "gone"),
        (.unknown("denied"), [.present, .rebuilt], false, "gone"),
    ]

    @Test(arguments: cases)
    func `refuses only a build that is known to be gone`(
        registry: ImageResponse,
        copies: [BuildCheck.LocalCopy],
        isPinned: Bool,
        verdict: String
    ) {
        #expect("\(BuildCheck.verdict(registry, copies, isPinned: isPinned))".hasPrefix(verdict))
    }
}
