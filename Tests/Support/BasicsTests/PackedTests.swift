import Basics
import Testing

private struct Inner: Codable, Hashable {
    var name: String
    var numbers: [Int32]
    var ratio: Float?
}

private enum Choice: Codable, Hashable {
    case nothing
    case number(Int)
    case pair(left: String, right: Inner)
}

private struct Outer: Codable, Hashable {
    var flag: Bool
    var small: Int8
    var big: UInt64
    var low: Int64
    var double: Double
    var texts: [String: String]
    var ids: [TaskID: Int]
    var set: Set<String>
    var bytes: [UInt8]
    var optionals: [Int?]
    var choices: [Choice]
    var absent: String?
    var shared: [Shared<Inner>]
}

private func sample(seed: UInt64) -> Outer {
    var random = SeededGenerator(seed: seed)
    func number() -> Int { Int(random.next() % 1_000) }
    let inner = (0..<5).map { Inner(name: "n\($0)", numbers: [Int32($0), -7], ratio: 0.1) }
    return Outer(
        flag: number() % 2 == 0,
        small: -128,
        big: .max - UInt64(number()),
        low: .min,
        double: Double(number()) / 7,
        texts: Dictionary(
            uniqueKeysWithValues: (0..<20).map { ("key \($0)", "värde \(number())") }
        ),
        ids: Dictionary(uniqueKeysWithValues: (0..<20).map { (TaskID(using: &random), $0 * 100) }),
        set: Set((0..<20).map { "element \($0)" }),
        bytes: (0..<300).map { UInt8(truncatingIfNeeded: $0) },
        optionals: [1, nil, 64, -1],
        choices: [.nothing, .number(number()), .pair(left: "l", right: inner[0])],
        absent: nil,
        shared: (0..<50).map { Shared(inner[$0 % 5]) }
    )
}

@Suite struct PackedTests {
    @Test func `keeps shared values apart that are equal but encode differently`() throws {
        struct Annotated: Hashable, Codable {
            let note: String
            static func == (_: Self, _: Self) -> Bool { true }
            func hash(into _: inout Hasher) {}
        }
        let bytes = try BinaryCoder.encode(["a", "b", "a"].map { Shared(Annotated(note: $0)) })
        let restored = try BinaryCoder.decode([Shared<Annotated>].self, from: bytes)
        #expect(restored.map(\.value.note) == ["a", "b", "a"])
        #expect(restored[0] === restored[2])
    }

    @Test(arguments: UInt64(1)...20)
    func `a value survives a round trip`(seed: UInt64) throws {
        let value = sample(seed: seed)
        let bytes = try BinaryCoder.encode(value)
        #expect(try BinaryCoder.decode(Outer.self, from: bytes) == value)
    }

    @Test func `equal values encode to equal bytes regardless of insertion order`() throws {
        let value = sample(seed: 3)
        var other = value
        other.texts = [:]
        for key in value.texts.keys.sorted().reversed() { other.texts[key] = value.texts[key] }
        other.ids = Dictionary(uniqueKeysWithValues: value.ids.sorted { $0.key > $1.key })
        other.set = Set(value.set.sorted().reversed())
        #expect(try BinaryCoder.encode(other) == BinaryCoder.encode(value))
    }

    @Test func `the encoding is stable across processes and versions`() throws {
        // A format change must increment the version in the header.
        let bytes = try BinaryCoder.encode(Inner(name: "n", numbers: [1, -2], ratio: 0.5))
        let expected: [UInt8] =
            [0x73, 0x6B, 0x65, 0x70, 1]  // "skep", version 1
            + [4, 4, 0x6E, 0x61, 0x6D, 0x65, 1, 0x6E]  // 4 strings: "name", "n",
            + [7, 0x6E, 0x75, 0x6D, 0x62, 0x65, 0x72, 0x73]  // "numbers",
            + [5, 0x72, 0x61, 0x74, 0x69, 0x6F]  // "ratio"
            + [0]  // no shared values
            + [11, 17, 0, 0, 0, 0x80, 0x81]  // map: "name": "n",
            + [0x82, 10, 3, 0, 0, 0, 0x41, 3, 3]  // "numbers": [1, -2],
            + [0x83, 6, 0, 0, 0, 0x3F]  // "ratio": 0.5
        #expect(bytes == expected)
    }

    @Test func `stores a shared value once and restores the sharing on decode`() throws {
        let value = sample(seed: 1)
        let decoded = try BinaryCoder.decode(Outer.self, from: BinaryCoder.encode(value))
        #expect(Set(decoded.shared.map { ObjectIdentifier($0) }).count == 5)
        var one = value
        one.shared = [value.shared[0]]
        var many = value
        many.shared = Array(repeating: value.shared[0], count: 1_000)
        let growth = try BinaryCoder.encode(many).count - BinaryCoder.encode(one).count
        #expect(growth == 999 * 2)
    }

    @Test func `tolerates added and removed fields`() throws {
        struct Old: Codable {
            var name: String
            var gone: [Int]
        }
        struct New: Codable, Equatable {
            var added: Int?
            var name: String
        }
        let bytes = try BinaryCoder.encode(Old(name: "a", gone: [1, 2]))
        #expect(try BinaryCoder.decode(New.self, from: bytes) == New(added: nil, name: "a"))
    }

    @Test func `supports manually nested containers`() throws {
        struct ByHand: Encodable {
            enum Keys: String, CodingKey { case list, map, after, parent }
            func encode(to encoder: any Encoder) throws {
                var fields = encoder.container(keyedBy: Keys.self)
                var list = fields.nestedUnkeyedContainer(forKey: .list)
                var inner = list.nestedUnkeyedContainer()
                try inner.encode(1)
                try list.encode(2)
                var map = fields.nestedContainer(keyedBy: Keys.self, forKey: .map)
                try map.encodeNil(forKey: .after)
                _ = fields.superEncoder(forKey: .parent)
                try fields.encode(true, forKey: .after)
                var again = encoder.container(keyedBy: Keys.self)
                try again.encode("x", forKey: .list)
            }
        }
        #expect(
            try OrderedJSON.compact(ByHand())
                == #"{"list":[[1],2],"map":{"after":null},"parent":null,"after":true,"list":"x"}"#
        )
    }

    @Test func `a value can be decoded as another type after a failed attempt`() throws {
        struct Either: Codable, Equatable {
            var texts: [String] = []
            init(from decoder: any Decoder) throws {
                let single = try decoder.singleValueContainer()
                if let number = try? single.decode(Int.self) {
                    texts = ["number \(number)"]
                } else {
                    texts = [try single.decode(String.self)]
                }
            }
        }
        let bytes = try BinaryCoder.encode([Choice.nothing])
        #expect(throws: DecodingError.self) { try BinaryCoder.decode([Either].self, from: bytes) }
        let texts = try BinaryCoder.decode([Either].self, from: BinaryCoder.encode(["a"]))
        #expect(texts.map(\.texts) == [["a"]])
    }

    @Test(arguments: UInt64(1)...4)
    func `corrupt bytes either decode or throw a decoding error`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let whole = try BinaryCoder.encode(sample(seed: 1))
        for _ in 0..<150 {
            var bytes = whole
            let position = Int(random.next() % UInt64(bytes.count))
            switch random.next() % 3 {
            case 0: bytes[position] = UInt8(truncatingIfNeeded: random.next())
            case 1: bytes.remove(at: position)
            default: bytes.removeLast(position)
            }
            do {
                _ = try BinaryCoder.decode(Outer.self, from: bytes)
            } catch {
                #expect(error is DecodingError)
            }
        }
    }

    @Test func `rejects data that is not in the binary format`() {
        for bytes in [[], [1, 2, 3], Array("skep".utf8), Array("skep".utf8) + [9, 0, 0, 0]] {
            #expect(throws: DecodingError.self) { try BinaryCoder.decode(Int.self, from: bytes) }
        }
    }
}

@Suite struct JSONTextTests {
    private struct Row: Encodable {
        var zebra: String
        var apple: [String: Int]
        var nothing: [Int] = []
        var ratio: Float = 0.25
        var whole = 2.0
        var parent: Inner?
    }

    @Test func `keeps field order and sorts dictionary keys`() throws {
        let row = Row(zebra: "a/b", apple: ["b": 2, "a": 1])
        #expect(
            try OrderedJSON.compact(row)
                == #"{"zebra":"a/b","apple":{"a":1,"b":2},"nothing":[],"ratio":0.25,"whole":2}"#
        )
        #expect(
            try OrderedJSON.indented(row) == """
                {
                    "zebra": "a/b",
                    "apple": {
                        "a": 1,
                        "b": 2
                    },
                    "nothing": [],
                    "ratio": 0.25,
                    "whole": 2
                }
                """
        )
    }

    @Test func `escapes strings the way Go does`() throws {
        let text = "\"\\\n\r\t\u{1}\u{1F}é日<&>\u{7F}"
        #expect(try OrderedJSON.compact([text]) == #"["\"\\\n\r\t\u0001\u001fé日<&>"# + "\u{7F}\"]")
    }

    private struct Holder: Encodable {
        var before = 1
        let shared: Shared<[String]>
        var after = "x"
    }

    @Test func `batch encoding matches individual encoding, with or without shared values`() throws
    {
        let shared = Shared(["a", "b\""])
        let holders = [shared, Shared([]), shared].map { Holder(shared: $0) }
        let texts = try OrderedJSON.pieces(holders).map { String(decoding: $0, as: UTF8.self) }
        #expect(texts == (try holders.map { try OrderedJSON.compact($0) }))
        #expect(texts[2] == #"{"before":1,"shared":["a","b\""],"after":"x"}"#)
        #expect(
            try OrderedJSON.indented([shared]) == """
                [
                    [
                        "a",
                        "b\\""
                    ]
                ]
                """
        )
    }

    @Test func `rejects infinite numbers and NaN`() {
        #expect(throws: EncodingError.self) { try OrderedJSON.compact([Double.infinity]) }
        #expect(throws: EncodingError.self) { try OrderedJSON.pieces([1, Double.infinity]) }
        #expect(throws: EncodingError.self) { try OrderedJSON.compact([Float.nan]) }
    }
}
