package import SwarmModel

extension ImageMessages {
    /// Returns an image as it was written, without its tag and digest.
    package static func repository(_ image: String) -> String {
        let name = image.prefix { $0 != "@" }
        guard let colon = name.lastIndex(of: ":"), !name[colon...].contains("/") else {
            return String(name)
        }
        return String(name[..<colon])
    }
}
