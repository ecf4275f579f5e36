import Basics

/// The structure of a stored value: the paths of all its fields at any depth, without their values.
struct FieldOutline: Hashable, Codable {
    private struct Name: CodingKey {
        let stringValue: String
        let intValue: Int? = nil
        init?(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    private(set) var paths: Set<String> = []

    init(from decoder: any Decoder) throws {
        if let fields = try? decoder.container(keyedBy: Name.self) {
            for name in fields.allKeys {
                let inner = try fields.decode(FieldOutline.self, forKey: name)
                paths.insert(name.stringValue)
                paths.formUnion(inner.paths.map { "\(name.stringValue).\($0)" })
            }
        } else if var items = try? decoder.unkeyedContainer() {
            while !items.isAtEnd { paths.formUnion(try items.decode(FieldOutline.self).paths) }
        } else if let value = try? decoder.singleValueContainer(),
            let shared = try? value.decode(Shared<FieldOutline>.self)
        {
            paths = shared.value.paths
        }
    }

    /// Never called, but required by ``Shared``.
    func encode(to encoder: any Encoder) throws {}
}
