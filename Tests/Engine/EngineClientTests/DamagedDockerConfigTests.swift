import EngineClient
import Foundation
import ProgramKit
import Testing

@Suite struct DamagedDockerConfigTests {
    @Test func `a truncated config file does not select the default context`() throws {
        let directory = try ScratchDirectory("config")
        let path = directory.path + "/config.json"
        let contexts = DockerContexts(environment: ["DOCKER_CONFIG": directory.path])
        try #"{"currentContext": "pro"#.write(toFile: path, atomically: true, encoding: .utf8)
        let error = #expect(throws: AttachError.self) {
            try contexts.target(host: nil, context: nil)
        }
        #expect(error?.description.contains("\(path): the file is not valid JSON") == true)
        try "\n".write(toFile: path, atomically: true, encoding: .utf8)
        #expect(try contexts.target(host: nil, context: nil).name == "default")
        withExtendedLifetime(directory) {}
    }
}
