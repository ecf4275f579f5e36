import Testing

/// Minimized inputs that crashed a parser under `make fuzz-parsers`, and variants of them.
struct FindingTests {
    @Test(arguments: [
        (FuzzedParser.theme, "[é", false),
        (.theme, "[[ =]]", false),
        (.theme, "[\n", false),
        (.theme, "a = [1, }", false),
        (.theme, "a = [2026-01-01 0 ]", false),
        (.theme, "base = 'dark'\npalette = {1-a = 'red'}", true),
        (.theme, "n=1678-01-01T:", false),
        (.theme, "a = [\u{2028}]", false),
        (.theme, "base = 'dark'\n[ slots ] # é\nok = {attrs = [\n'bold']}\n", true),
        (.regex, "a{-1}b\na", true),
        (.template, "{{/*/ }}{{}} */}}", true),
        (.template, "{{99999999999999999999}}", true),
    ])
    func `is accepted or rejected`(parser: FuzzedParser, input: String, isValid: Bool) {
        #expect(parser.read(Array(input.utf8)) == isValid)
    }
}
