import Basics
import GoTemplate
import SwarmModel
import Testing

@testable import DockerCommands

/// Docker's templates support more value types than GoTemplate, and must match it on the types that
/// both support.
@Suite struct DockerTemplateTests {
    private static let pieces = [
        "{{.A}}", "{{.B}}", "{{.N}}", "{{.M}}", " text ", "{{if .A}}", "{{if eq .N 3}}", "{{else}}",
        "{{end}}", "{{end}}", "{{with .B}}", "{{.}}", "{{$}}", "{{len .A}}", "{{.A | len}}",
        "{{printf `%s-%v|%4d` .A .N 7}}", "{{- ", "{{ ", " -}}", "}}", "{{$x := .A}}", "{{$x}}",
        "{{range .M}}", "{{range $k, $v := .M}}{{$k}}{{$v}}", "{{break}}", "{{continue}}",
        "{{(len .A)}}", "{{/* note */}}", "{{`raw`}}", "{{'c'}}", "{{\"\\n\\\"\"}}", "\"",
        "{{nil}}",
        "{{and .A .B}}", "{{or .Z .B}}", "{{index .M `k`}}", "{{.M.k}}", "{{$x = .N}}", "{{0x1F}}",
        "{{define `d`}}<{{.}}>", "{{template `d` .A}}", "{{not .A}}", "{{slice .A 1}}", "{{-3}}",
        "{{else if .B}}", "\n", "é", "{{html `<` .A}}", "{{true}}", "{{.A.B}}", "{{1.5}}", "{{''}}",
    ]

    private let map = ["k": "v", "l": ""]

    private func ours(_ template: DockerTemplate) -> String? {
        let row = TemplateRow(
            "row",
            ["A": "one two", "B": "", "N": 3, "M": JSONValue(map)]
        )
        return try? template.text(of: .row(row))
    }

    private func theirs(_ template: GoTemplate) -> String? {
        try? template.expand(
            .record(
                .init(
                    "row",
                    [
                        ("A", .string("one two")), ("B", .string("")), ("M", .map(map)),
                        ("N", .int(3)),
                    ]
                )
            )
        )
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `random templates produce the same output as GoTemplate`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var compared = 0
        for _ in 0..<700 {
            let count = 1 + random.next() % 7
            let source = (0..<count).map { _ in
                Self.pieces[Int(random.next() % UInt64(Self.pieces.count))]
            }.joined()
            guard let other = try? GoTemplate(source) else {
                #expect(throws: TemplateError.self) { try DockerTemplate(source) }
                continue
            }
            let text = ours(try DockerTemplate(source))
            #expect(text == theirs(other), "\(source)")
            compared += 1
        }
        #expect(compared > 100)
    }
}
