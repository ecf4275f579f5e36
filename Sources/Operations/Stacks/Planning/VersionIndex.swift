import SwarmModel

/// Finds the rotated versions of many secrets or configs without scanning all objects for each.
struct VersionIndex<Object> {
    private let groups: [Substring: [Object]]
    private let name: (Object) -> String

    init(_ objects: [Object], name: @escaping (Object) -> String) {
        groups = Dictionary(grouping: objects) { Self.group(of: name($0)) }
        self.name = name
    }

    /// Returns the named object, if it exists, and its later versions, oldest first.
    func versions(of desired: String) -> [Object] {
        RotatedName.versions(of: desired, in: groups[Self.group(of: desired)] ?? [], name)
    }

    private static func group(of name: String) -> Substring {
        guard let mark = name.ranges(of: "-v").last, Int(name[mark.upperBound...]) != nil else {
            return name[...]
        }
        return name[..<mark.lowerBound]
    }
}
