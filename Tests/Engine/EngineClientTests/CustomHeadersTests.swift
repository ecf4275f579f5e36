import Basics
import SwarmModel
import Testing

@testable import EngineClient

struct CustomHeadersTests {
    private func headers(_ variable: String) throws -> [String: String] {
        try CustomHeaders.read(
            environment: ["DOCKER_CUSTOM_HEADERS": variable],
            config: ["HttpHeaders": ["X-Key": "a", "User-Agent": "b"]]
        )
    }

    @Test func `the variable replaces the headers of the file`() throws {
        #expect(try headers("") == ["x-key": "a"])
        #expect(try headers(#"A=1,"b=2,3", a=4=5"#) == ["a": "4=5", "b": "2,3"])
    }

    @Test(arguments: ["a", "=1", "a b=1", "a=1\r\nb: 2", "\"a=1"])
    func `an invalid header is an error`(variable: String) {
        #expect(throws: AttachError.self) { try headers(variable) }
    }
}
